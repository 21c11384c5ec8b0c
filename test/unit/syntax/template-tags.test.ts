/** Tests that no parser reads the inside of a template tag, and that each reads on after it. */

import { expect, test } from 'vitest'
import { buildSnapshot, getFindings } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'

const listRules = (text: string): readonly string[] =>
  buildSnapshot(parseFixture(text)).findings.map(({ rule }) => rule)

const files: readonly (readonly [name: string, mistake: string])[] = [
  ['cassandra.yaml', 'num_tokens: 4\nconcurrent_writes: many'],
  ['jvm-server.options', '-Xss1MB'],
  ['cassandra-env.sh', 'JVM_OPTS="$JVM_OPTS -Xss1MB"'],
  ['cassandra-topology.properties', '10.0.0.1=oslo:r1 # first'],
  ['wg0.conf', '[Interface]\nPrivateKey = <key>\nListenPort = 1\nAdress = 10.0.0.1/24'],
]
const tags: readonly (readonly [suffix: string, tag: string])[] = [
  ['erb', "<%\n  size = 4\n  if big\n    size = 8 # it's large\n  end\n-%>"],
  ['erb', '<%# old:\n-Xmx4GB\n%>'],
  ['j2', '{#\nMAX_HEAP_SIZE=4GB\n{% if old %}\n#}'],
  ['j2', '# note {# of\nseveral lines #}'],
  ['j2', '{% set sizes = [\n  4, 8\n] %}'],
  ['tmpl', '{{/* a\nlong note */}}'],
]

test.each(files)('%s', (name, mistake) => {
  for (const [suffix, tag] of tags) {
    const expected = listRules(`#- ${name}.${suffix}\n${mistake}`)
    expect(expected).not.toEqual([])
    expect.soft(listRules(`#- ${name}.${suffix}\n${tag}\n${mistake}`), tag).toEqual(expected)
  }
  expect(listRules(`#- ${name}\n# from {#\n${mistake}\n# to #}`)).toEqual(listRules(`#- ${name}\n${mistake}`))
})

test('a condition may start on a later line of a tag', () =>
  expect(getFindings('jvm', '#- jvm-server.options.erb\n<% a = 1\nif a %>\n-Xmx4G\n<% end %>')).toEqual([]))
