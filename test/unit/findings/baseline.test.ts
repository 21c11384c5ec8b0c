/** Tests baselines. A baseline lists each finding id once, and findings that would share an id are numbered. */
import { expect, test } from 'vitest'
import type { Finding } from '../../../server/src/core/findings/finding.ts'
import {
  applyBaseline,
  serializeBaseline,
  validateBaseline,
} from '../../../server/src/core/findings/stored/baseline.ts'
import { buildSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'

const withIds = (...ids: readonly string[]) =>
  ids.map(
    id =>
      ({
        id,
        effect: 'breaks-later',
        occurrences: [{}],
        aliases: {
          occurrenceIds: (): readonly string[] => [id],
          formerIds: (): readonly string[] => [],
          matchFormerEntry: (): readonly number[] => [],
        },
      }) as unknown as Finding,
  )
const baselineFile = (text: string) => ({ path: 'known.json', text })
const twoFindings = withIds('seeds/too-few datacenter:prod/dc1', 'seeds/too-few datacenter:prod/dc1 2')

test('writes sorted, unique ids, one per line', () => {
  expect(serializeBaseline(withIds('b/b x:y', 'a/a x:y', 'b/b x:y'))).toBe(
    '{\n  "version": 2,\n  "findings": [\n    "a/a x:y",\n    "b/b x:y"\n  ]\n}\n',
  )
  expect(serializeBaseline([])).toBe('{\n  "version": 2,\n  "findings": []\n}\n')
})

test('hides the listed findings and shows an additional finding of the same kind', () => {
  const baseline = baselineFile(serializeBaseline(twoFindings))
  const threeFindings = [...twoFindings, ...withIds('seeds/too-few datacenter:prod/dc1 3')]
  expect(applyBaseline(threeFindings, baseline)).toEqual({ shown: threeFindings.slice(2), unused: [] })
})

test('reports an unused entry at its line', () => {
  const baseline = baselineFile(serializeBaseline(twoFindings))
  const { shown, unused } = applyBaseline(twoFindings.slice(0, 1), baseline)
  expect(shown).toEqual([])
  expect(unused.map(({ rule, span }) => [rule, baseline.text.slice(span.start, span.end)])).toEqual([
    ['seeds/too-few', '"seeds/too-few datacenter:prod/dc1 2"'],
  ])
})

test('rejects an invalid baseline or another format version, and hides nothing', () => {
  expect(validateBaseline('{"version":3,"findings":[]}')).toBe('it is not a baseline of format version 1 or 2')
  expect(validateBaseline('{')).toBe('it is not valid JSON')
  expect(applyBaseline(twoFindings, baselineFile('{}')).shown).toEqual(twoFindings)
})

test('hides a merged finding only if an older baseline lists all of its parts', () => {
  const fixture = parseFixture(`#- cassandra: 5.0
#- cluster: 1x3
#- dc1/*/cassandra.yaml (patch)
start_rpc: false
rpc_port: 9160
rpc_server_type: sync
`)
  const findings = buildSnapshot(fixture).findings.filter(({ rule }) => rule === 'settings/key-from-another-version')
  expect(findings).toHaveLength(1)
  const parts = withIds(
    ...['start_rpc', 'rpc_port', 'rpc_server_type'].map(
      key => `settings/key-from-another-version setting:prod/*/${key}`,
    ),
  )
  expect(applyBaseline(findings, baselineFile(serializeBaseline(parts)))).toEqual({ shown: [], unused: [] })
  expect(applyBaseline(findings, baselineFile(serializeBaseline(parts.slice(1)))).shown).toHaveLength(1)
})
