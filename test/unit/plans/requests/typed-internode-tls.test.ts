/** Tests the plan of an edit that turns on TLS between nodes. */
import { expect, test } from 'vitest'
import { analyse } from '../../../../server/src/library/analyse.ts'
import { buildSnapshot } from '../../../support/check.ts'
import { parseFixture } from '../../../support/fixture.ts'
import { planReplacement, reviewFixture } from '../../changes/review-fixture.ts'
import { threeHosts } from '../../changes/workspaces.ts'

const stores = 'keystore: /k.p12, keystore_password: plum, truststore: /t.p12, truststore_password: fig'

function getLastCheck(options: string): string {
  const section = `server_encryption_options: { internode_encryption: all, ${stores}${options} }`
  const { steps } = planReplacement(threeHosts, ['cluster_name', `${section}\ncluster_name`])
  return steps
    .at(-1)!
    .actions.map(({ verify }) => verify)
    .join('\n')
}

test('only a node with `optional: false` is expected to log an encrypted listener', () => {
  const listenerCheck = '"Listening on address" must show "encryption: encrypted"'

  expect(getLastCheck(', optional: false')).toContain(listenerCheck)
  expect(getLastCheck('')).not.toContain(listenerCheck)
  expect(getLastCheck('')).toContain('"successfully connected" lines must show "encryption = encrypted"')
})

const formatSection = (mode: string, options = '') =>
  `server_encryption_options: { internode_encryption: ${mode}, ${stores}${options} }`

const createCluster = (section: string) =>
  `#- cluster: 2x2\n#- foretell.yaml\ncassandra: "4.1"\n#- */*/cassandra.yaml (patch)\n${section}\n`

function planEdit(from: string, to: string) {
  const { files, before } = parseFixture(`${createCluster(from)}#- edit\n#- */*/cassandra.yaml (patch)\n${to}\n`)
  return analyse(files).plan({ base: before! }).steps
}

test.each([
  ['none', 'dc', ', optional: false'],
  ['none', 'rack', ', optional: false'],
  ['rack', 'dc', ''],
])('from %s to %s, the nodes accept both kinds until the last stage', (from, to, options) => {
  const stages = planEdit(formatSection(from, options), formatSection(to, options)).map(({ edits }) => edits[0]!.where)
  expect(stages).toEqual([
    expect.stringMatching(new RegExp(`but with \`internode_encryption: ${from}\`.*\`optional: true\``)),
    'Deploy your files, but with `optional: true` in `server_encryption_options`.',
    expect.stringContaining('Deploy your files as they are'),
  ])
})

test('the first stage alone is one restart that can be undone', () => {
  const steps = planEdit(formatSection('all'), formatSection('all', ', optional: true'))
  expect(steps.map(({ irreversible }) => irreversible)).toEqual([false])
})

test.each([
  ['none', 'dc', '', true],
  ['none', 'dc', ', optional: true', false],
  ['dc', 'rack', '', true],
])('`diff` from %s to %s%s warns: %s', (from, to, options, warns) => {
  const edit = `#- edit\n#- */*/cassandra.yaml (patch)\n${formatSection(to, options)}\n`
  const { findings } = reviewFixture(createCluster(formatSection(from)) + edit)
  expect(findings.includes('warning encryption-at-once')).toBe(warns)
})

test.each([
  ['dc', '', true],
  ['dc', ', optional: true', false],
  ['none', '', false],
])('one datacenter with %s%s is cut off from one without TLS: %s', (mode, options, isCutOff) => {
  const text = `${createCluster(formatSection('none'))}#- dc1/*/cassandra.yaml (patch)\n${formatSection(mode, options)}\n`
  const rules = buildSnapshot(parseFixture(text)).findings.map(({ rule }) => rule)
  expect(rules.includes('security/internode-encryption-differs')).toBe(isCutOff)
})
