/** Tests that analysis of malicious or incomplete Ansible inventories and templates always finishes, and quickly. */
import { expect, test } from 'vitest'
import { readDeployments } from './deployment-case.ts'

const repeatCount = 20_000
const nestInLoops = (body: string) =>
  `{% for a in range(9000) %}{% for b in range(9000) %}${body}{% endfor %}{% endfor %}`
const readNodes = (template: string, variables = '', hosts = '[cassandra]\na ansible_host=10.0.0.1\nb\n') =>
  readDeployments([
    { path: 'hosts', text: hosts },
    { path: 'group_vars/all.yml', text: variables },
    { path: 'templates/cassandra.yaml.j2', text: template },
  ]).flatMap(({ nodes }) => nodes)

test.each([
  ['brackets', `{{ ${'('.repeat(repeatCount)} }}`],
  ['sums', `{{ ${'a+'.repeat(repeatCount)}a }}`],
  ['filters', `{{ a${'|upper'.repeat(repeatCount)} }}`],
  ['tags that never close', '{% if x %}{{ '.repeat(repeatCount)],
  ['loops in loops', '{% for a in range(9999) %}{% for b in range(9999) %}{{ a * b }}{% endfor %}{% endfor %}'],
  [
    'texts that double',
    '{% set n = namespace(a="x") %}{% for i in range(60) %}{% set n.a = n.a ~ n.a %}{% endfor %}{{ n.a }}',
  ],
  ['texts that are replaced by longer ones', `{{ "a"${'|replace("a", "aaaa")'.repeat(30)} }}`],
  ['quotes in quotes', `{{ "a b"${'|quote|to_json'.repeat(40)} }}`],
  ['a long text in loops', nestInLoops('# '.repeat(5000))],
  ['work on a long text', `{% set t = "a b" * 300000 %}${nestInLoops('{% set u = t.split() ~ t|reverse %}')}`],
  ['work on a long list', nestInLoops('{% set u = range(9000)|unique|intersect(range(9000)) %}')],
  ['a list that grows', `{% set l = [] %}${nestInLoops('{{ l.append(b) }}')}`],
  ['powers of powers', nestInLoops('{{ (9 ** 1000) ** 4000 }}')],
  ['numbers that grow', '{{ 9 ** 9 ** 9 }}{{ "x" * 1000000000 }}'],
  ['expressions that try every way', `{{ '${'a'.repeat(250)}' is search('a*a*a*b') }}`],
])('%s', (_, template) => {
  expect(readNodes(template)).toHaveLength(2)
})

test.each([
  ['a variable of itself', 'a: "{{ a }}"'],
  ['texts of texts', Array.from({ length: 40 }, (_, i) => `v${i}: "{{ v${i + 1} }}{{ v${i + 1} }}"`).join('\n')],
  [
    'aliases of aliases',
    Array.from({ length: 16 }, (_, i) => `v${16 - i}: &a${i} [${i === 0 ? 'x' : `*a${i - 1}, *a${i - 1}`}]`).join('\n'),
  ],
])('%s', (_, variables) => {
  expect(readNodes('x: {{ a }}{{ v0 }}{{ v1 }}', variables)).toHaveLength(2)
})
