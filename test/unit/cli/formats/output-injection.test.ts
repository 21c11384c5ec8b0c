/**
 * Tests that names from an untrusted repository cannot inject a workflow command, a link or an extra line into any
 * output.
 */
import { expect, test } from 'vitest'
import {
  encodePathAsUri,
  escapeControlCharacters,
  escapeMarkdownText,
  formatCodeSpan,
} from '../../../../server/src/core/format/escape.ts'
import { parseFixture } from '../../../support/fixture.ts'
import { share } from '../../../support/test-size.ts'
import { runCommand } from '../run-command.ts'

const maliciousNames = [
  '::error file=x::pwned',
  'x ::stop-commands::x ::error::y',
  'a ##[error]pwned',
  '[click me](http://evil.example)',
  '![x](http://evil.example/x.png)',
  '@octocat',
  '<img src=x>',
  '`code`',
]
const yaml = `cluster_name: prod
num_tokens: 16
listen_address: 10.0.0.1
endpoint_snitch: GossipingPropertyFileSnitch
seed_provider:
    - class_name: org.apache.cassandra.locator.SimpleSeedProvider
      parameters: [{ seeds: '10.0.0.9' }]
`
// Hosts with one address are copies, whose cluster is not checked against its keyspaces until they are finished.
const ofHost = (host: number) => `${yaml.replace('10.0.0.1', `10.0.0.${host}`)}nothing: 1\n`
const formatCreateKeyspace = (name: string) =>
  `CREATE KEYSPACE "${name}" WITH replication = {'class': 'NetworkTopologyStrategy', '${name}': 3};\n`
const files = new Map([
  ['db1/cassandra.yaml', yaml],
  ['db1/cassandra-rackdc.properties', 'dc=dc1\nrack=r1\n'],
  ['schema.cql', maliciousNames.map(formatCreateKeyspace).join('')],
  ['x\n::error file=x::pwned/cassandra.yaml', ofHost(2)],
  ['x\n::error file=x::pwned/cassandra-rackdc.properties', 'dc=##[error]dc\nrack=::error::r1\n'],
  ['\u001b]0;title\u0007/cassandra.yaml', ofHost(3)],
  ['a#b?c/cassandra.yaml', ofHost(4)],
  ['tick`@octocat`/cassandra.yaml', ofHost(5)],
])
/**
 * Returns the lines that the GitHub Actions runner would treat as commands. The runner ignores whitespace before `::`
 * and accepts the older `##[` syntax anywhere in a line.
 */
const listWorkflowCommands = (text: string) =>
  text.split(/[\n\r]/).filter(line => /^\s*::/.test(line) || line.includes('##['))

const check = (format: string, columns = 80) =>
  runCommand(['check', '--format', format, '--fail-on', 'never', '.'], files, { columns })

const commands = [
  ['check', '--fail-on', 'never', '.'],
  ...['concise', 'json', 'sarif', 'gitlab', 'junit', 'markdown'].map(format => ['check', '--format', format, '.']),
  ['nodes', '.'],
  ['nodes', '--format', 'json', '.'],
  ['simulate', '--lose', 'node:db1', '.'],
  ['simulate', '--lose', 'node:db1', '--format', 'markdown', '.'],
  ['resilience', '.'],
  ['resilience', '--format', 'json', '.'],
  ['plan', 'upgrade', '--to', '6.0', '.'],
  ['plan', 'change-seeds', '--format', 'markdown', '.'],
  ['init', '.'],
  ['check', '::error::x'],
  ['check', 'x\n::error::x'],
  ['simulate', '--lose', 'node:x\n::error::x', '.'],
]

test.each(share(commands))('prints no workflow command for %s %s %s %s', async (...argv) => {
  for (const columns of [40, 57, 80]) {
    const { output, errorOutput } = await runCommand(argv, files, { columns })
    expect(`${output}${errorOutput}`.length).toBeGreaterThan(10)
    expect(listWorkflowCommands(output + errorOutput)).toEqual([])
  }
})

test('github prints only the workflow commands for findings', async () => {
  const { output } = await check('github')
  const lines = output.trimEnd().split('\n')
  expect(lines.length).toBeGreaterThan(5)
  for (const line of lines) expect(line).toMatch(/^::(?:error|warning|notice) file=[^,:]+,line=\d+/)
  expect(output).not.toMatch(/##\[|[\u0000-\u0009\u000b-\u001f]/)
})

const revisions = new Map([
  ['old/db1/cassandra.yaml', yaml],
  ...[...files].map(([path, text]) => [`new/${path}`, text] as const),
])
const diff = (format: string, columns = 80) =>
  runCommand(['diff', '--base', 'old', '--format', format, 'new'], revisions, { columns })

test.each(share(['pretty', 'json', 'markdown', 'sarif']))(
  'diff prints no workflow command in the %s format',
  async format => {
    for (const columns of [40, 57, 80]) {
      const { output } = await diff(format, columns)
      expect(output).toContain('pwned')
      expect(listWorkflowCommands(output)).toEqual([])
    }
  },
)

test('diff prints workflow commands for new findings in the github format', async () => {
  const { output } = await diff('github')
  for (const line of output.trimEnd().split('\n'))
    expect(line).toMatch(/^::(?:error|warning|notice) file=[^,:]+,line=\d+/)
  expect(output).not.toContain('##[')
})

test.each(['pretty', 'concise', 'markdown', 'github'])('%s escapes control characters in paths', async format => {
  const { output } = await check(format)
  expect(output).toMatch(/x(?:\\n|\\\\n)/)
  expect(output).not.toMatch(/[\u0000-\u0009\u000b-\u001f]/)
})

test('markdown does not turn names into links, images or mentions', async () => {
  const { output } = await check('markdown')
  expect(output).toContain('evil')
  const withoutRuleLinks = output.replace(/\[[\w/-]+\]\(https:\/\/[^)]*\)/g, '')
  expect(withoutRuleLinks).not.toMatch(/(?<!\\)\[[^\]]*\]\(|<img|:\/\/evil/)
  expect(withoutRuleLinks.replace(/(`+)[^`].*?[^`]\1(?!`)/g, '')).not.toMatch(/@octocat/)
})

test('sarif percent-encodes paths', async () => {
  const { output } = await check('sarif')
  expect(output).toContain('"uri": "a%23b%3Fc/cassandra.yaml"')
})

test('the escape functions handle control characters, Markdown and URIs', () => {
  expect(escapeControlCharacters('a\n\u001b\u2028b')).toBe('a\\n\\u001b\\u2028b')
  expect(escapeMarkdownText('\\[a](b) | `c` &#64;x <b>')).toBe('\\\\\\[a\\](b) \\| \\`c\\` &amp;#\u200b64;x &lt;b>')
  expect(formatCodeSpan('a.yaml:1')).toBe('`a.yaml:1`')
  expect(formatCodeSpan('a``b|')).toBe('``` a``b\\| ```')
  expect(encodePathAsUri('a b/#?%\ud800')).toBe('a%20b/%23%3F%25%EF%BF%BD')
})

const lineBreakFiles = parseFixture('#- cluster: 1x3\n#- mesh: 3').files.flatMap(({ path, text }) => {
  const oddPath = path.replace('db2', 'db2\nINJECTED x')
  const oddText = text.replace('cluster_name: prod', 'cluster_name: "prod\\nINJECTED y"')
  const edited = path.includes('db2') ? oddText.replace('num_tokens: 16', 'num_tokens: 8') : oddText
  return [[`first/${oddPath}`, oddText] as const, [`new/${oddPath}`, edited] as const]
})

test.each([
  'check new',
  'nodes new',
  'diff new --base first',
  'simulate new --lose node:nobody',
  'replicas new --keyspace shop',
  'plan add-datacenter first --dc dc2 --new db7=10.20.2.11,r1,198.51.100.31',
])('a line break in a name stays text in %s', async command => {
  const schemas = ['first', 'new'].map(
    folder =>
      [
        `${folder}/schema.cql`,
        "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};",
      ] as const,
  )
  const { output, errorOutput } = await runCommand(command.split(' '), [...lineBreakFiles, ...schemas])
  expect(output + errorOutput).toContain('INJECTED')
  expect(output + errorOutput).not.toMatch(/^[\s+]*INJECTED|begins with `INJECTED/m)
})
