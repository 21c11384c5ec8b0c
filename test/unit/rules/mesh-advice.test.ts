/** The files choose the help for a tunnel that cannot work. */

import { describe, expect, test } from 'vitest'
import { getQuickFixes } from '../../../server/src/core/editor/quick-fix.ts'
import { expandOccurrences, type Finding, formatHelp, listFixes } from '../../../server/src/core/findings/finding.ts'
import type { SourceFile } from '../../../server/src/core/source/source-file.ts'
import { applyEdits } from '../../../server/src/core/source/text-edit.ts'
import { createSnapshot } from '../../model-check/query-foretell.ts'
import { exampleInterface, exampleMesh, examplePeer, type LineOverrides } from '../../support/example-mesh.ts'
import { parseFixture } from '../../support/fixture.ts'
import { wordFinding } from '../../support/worded-finding.ts'
import { runCommand } from '../cli/run-command.ts'

type Files = readonly SourceFile[]

const parse = (text: string): Files => parseFixture(text).files
const listProblems = (files: Files): readonly Finding[] =>
  createSnapshot(files).findings.filter(
    ({ rule, severity }) => /^(?:mesh|reach|wireguard|suppressions)\//.test(rule) && /error|warning/.test(severity),
  )
const summarize = (files: Files): readonly string[] =>
  listProblems(files).map(({ severity, rule }) => `${severity} ${rule}`)
const applyFirstFix = (files: Files): Files => {
  const { edits } = listFixes(listProblems(files)[0]!)[0]!
  return files.map(file => ({ ...file, text: applyEdits(file, edits) }))
}
const run = async (command: string, files: Files): Promise<string> =>
  (
    await runCommand(
      [command],
      files.map(({ path, text }) => [path, text]),
    )
  ).output.replace(/\n +/g, ' ')

describe('two spokes that cannot call each other', () => {
  const passive = { Endpoint: undefined, PersistentKeepalive: undefined }
  const hub = (...peers: readonly number[]): string =>
    `#- db1/wg0.conf\n${exampleInterface(1)}${peers.map(n => examplePeer(n, passive)).join('')}`
  const spoke = (n: number, direct: LineOverrides | undefined, toHub: LineOverrides = {}): string =>
    `#- db${n}/wg0.conf\n${exampleInterface(n, { ListenPort: undefined })}\n` +
    `# db1\n${examplePeer(1, { AllowedIPs: '10.20.1.0/24', ...toHub })}` +
    (direct ? `\n# db${5 - n}\n${examplePeer(5 - n, { ...passive, ...direct })}` : '')
  const star = (a?: LineOverrides, b?: LineOverrides, toHub?: LineOverrides): string =>
    hub(2, 3) + spoke(2, a, toHub) + spoke(3, b, toHub)
  const bare = { AllowedIPs: undefined }

  test.each([
    ['with their addresses', star({}, {}), 'error mesh/endpoint-on-neither-side'],
    ['without AllowedIPs', star(bare, bare), 'warning mesh/endpoint-on-neither-side'],
    ['with AllowedIPs on one side', star(bare, {}), 'error mesh/endpoint-on-neither-side'],
    ['on one side', star({}), 'error mesh/one-sided-peer'],
    ['on one side, without AllowedIPs', star(bare), 'warning mesh/one-sided-peer'],
    ['with a port that nobody has', star({ Endpoint: '192.0.2.3:51820' }, {}), 'error mesh/wrong-endpoint-port'],
    ['with a tunnel address to call', star({ Endpoint: '10.20.1.13:51820' }, {}), 'error mesh/unusable-endpoint'],
  ])('%s are told to use the hub', async (_, text, expected) => {
    const files = parse(text)
    expect(new Set(summarize(files))).toContain(expected)
    const causes = listProblems(files).filter(({ causedBy }) => !causedBy)
    expect(causes).not.toEqual([])
    for (const { help } of causes.map(wordFinding))
      expect(help).toMatch(/^Delete the .* depends on db1, which must forward/)

    const fixed = applyFirstFix(files)
    expect(fixed).toEqual(parse(star()))
    expect(await run('simulate', fixed)).toMatch(/^OK/m)
  })

  test('get that help without --verbose', async () => {
    expect(await run('check', parse(star({}, {})))).toContain(
      'help: Delete the [Peer] sections that db2 and db3 have for each other',
    )
  })

  test.each([
    ['the hub has no file', spoke(2, {}) + spoke(3, {})],
    ['all traffic goes to the hub', star({}, {}, { AllowedIPs: '0.0.0.0/0' })],
    ['the private keys are withheld', star({}, {}).replace(/PrivateKey.*/g, 'PrivateKey = REDACTED')],
    ['only one file is there', spoke(2, bare)],
  ])('get it if %s', (_, text) => {
    expect(listProblems(parse(text)).map(finding => formatHelp(finding))).toContainEqual(
      expect.stringMatching(/^Delete .* which must forward/),
    )
  })

  test.each([
    ['one spoke routes only the hub to it', hub(2, 3) + spoke(2, {}) + spoke(3, {}, { AllowedIPs: '10.20.1.11/32' })],
    ['the hub does not list one', hub(2) + spoke(2, {}) + spoke(3, {})],
    ['one cannot call the hub either', hub(2, 3) + spoke(2, {}) + spoke(3, {}, { Endpoint: undefined })],
  ])('do not get it if %s', (_, text) => {
    const helps = listProblems(parse(text)).map(finding => formatHelp(finding))
    expect(helps).toContainEqual(expect.stringMatching(/^Add an Endpoint/))
    expect(helps.join()).not.toMatch(/delete/i)
  })

  test('keep the direct tunnel as the first choice if the files show an address to call', () => {
    const text = `#- mesh: 3\n${spoke(2, {})}${spoke(3, {}).replace('MTU', 'ListenPort = 51820\nMTU')}`
    const finding = listProblems(parse(text)).find(({ rule }) => rule === 'mesh/endpoint-on-neither-side')!
    expect(formatHelp(finding)).toMatch(/^Add an Endpoint.*\. Or delete .* must forward/)
    expect(listFixes(finding).map(({ title }) => title.split(' ')[0])).toEqual(['Add', 'Delete'])
  })

  test('are told of a network that the hub does not route', () => {
    const [finding] = listProblems(parse(star({ AllowedIPs: '10.20.1.13/32, 192.168.3.0/24' }, {})))
    expect(formatHelp(finding!)).toContain('and route 192.168.3.0/24 through db1')
    expect(listFixes(finding!)).toEqual([])
  })
})

describe('an Endpoint that leads into the tunnel', () => {
  const client = (AllowedIPs: string, host: string, Address = '10.20.1.11/24'): Files =>
    parse(
      `#- wg0.conf\n${exampleInterface(1, { Address })}${examplePeer(2, { AllowedIPs, Endpoint: `${host}:51820` })}`,
    )

  test.each([
    ['10.20.1.0/24, 192.0.2.2/32', '192.0.2.2', '10.20.1.0/24'],
    ['192.0.2.2, 10.20.1.0/24', '192.0.2.2', '10.20.1.0/24'],
    ['10.20.1.0/24\nAllowedIPs = 192.0.2.2/32', '192.0.2.2', '10.20.1.0/24'],
    ['10.20.1.0/24, 192.0.2.0/29', '192.0.2.2', '10.20.1.0/24, 192.0.2.0/31, 192.0.2.3/32, 192.0.2.4/30'],
    ['10.20.1.0/24, 2001:db8::/127', '[2001:db8::1]', '10.20.1.0/24, 2001:db8::/128'],
  ])('is taken out of %j', (allowed, host, expected) => {
    expect(formatHelp(listProblems(client(allowed, host))[0]!)).toMatch(/^Take that address out of AllowedIPs/)
    expect(applyFirstFix(client(allowed, host))).toEqual(client(expected, host))
    expect(summarize(client(expected, host))).toEqual([])
  })

  test.each([
    ['the only entry', client('192.0.2.2/32', '192.0.2.2'), /^Take .* list the address that the peer has inside/],
    ['in a private network', client('10.20.1.0/24, 192.168.3.0/24', '192.168.3.1'), /^If .* out of AllowedIPs/],
    ['in the tunnel network', client('10.20.1.0/24', '10.20.1.12'), /^Use the address/],
    ['beside a single address', client('10.20.1.12/32', '10.20.1.12', '10.20.1.11/32'), /^Use the address/],
  ])('gets no fix if it is %s', (_, files, help) => {
    const finding = listProblems(files).find(({ rule }) => rule === 'mesh/unusable-endpoint')!
    expect([formatHelp(finding), listFixes(finding)]).toEqual([expect.stringMatching(help), []])
  })
})

describe('a missing [Peer] section', () => {
  const text = exampleMesh(3, { 1: { peers: { 3: undefined } } })
  const rule = 'mesh/one-sided-peer'

  test('is one finding, with a place in both files and one quick fix', () => {
    const [finding, ...others] = listProblems(parse(text))
    expect(others).toEqual([])
    expect(finding!.id).toBe(`${rule} tunnel:db1|db3`)
    expect(finding!.occurrences.map(({ span }) => span.file.path)).toEqual(['db3/wg0.conf', 'db1/wg0.conf'])
    for (const place of expandOccurrences(finding!)) expect(getQuickFixes([place])).toHaveLength(1)
  })

  test.each(['db1', 'db3'])('is suppressed by a comment on %s', host => {
    const header = `#- ${host}/wg0.conf\n`
    expect(summarize(parse(text.replace(header, `${header}# foretell: ignore-file ${rule} on purpose\n`)))).toEqual([])
  })

  test.each([
    { version: 1, findings: [{ rule, file: 'db3/wg0.conf', message: 'db1 does not list db3', count: 1 }] },
    { version: 2, findings: [`${rule} tunnel:db1|db3`] },
  ])('stays hidden by a baseline of version $version', baseline => {
    const config = `#- foretell.yaml\nbaseline: known.json\n#- known.json\n${JSON.stringify(baseline)}\n`
    expect(summarize(parse(text + config))).toEqual([])
  })
})

test.each([
  ['PEER_IP (10.20.1.11/24)', ['wireguard/unfilled-values']],
  ['PEER_IP, 10.20.1.300/24', ['wireguard/unfilled-values', 'wireguard/refused-value']],
])('Address = %s', (Address, rules) => {
  const problems = listProblems(parse(`#- wg0.conf\n${exampleInterface(1, { Address })}`))
  expect(problems.map(({ rule }) => rule)).toEqual(rules)
})
