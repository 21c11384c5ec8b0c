/** Slips whose finding must name the real mistake, and offer what was meant. */

import { expect, test } from 'vitest'
import { isErrorOrWarning, listFixes } from '../../../server/src/core/findings/finding.ts'
import { applyEdits } from '../../../server/src/core/source/text-edit.ts'
import { buildTracedSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'

/** Returns the headline of the only error or warning, and the files after its first fix. */
function fixSlip(healthy: string, from: string, to: string) {
  const fixture = parseFixture(healthy)
  const slipped = fixture.files.find(({ text }) => text.includes(from))!
  const files = fixture.files.map(file => (file === slipped ? { ...file, text: file.text.replace(from, to) } : file))
  const findings = buildTracedSnapshot({ ...fixture, files }).findings.filter(
    finding => isErrorOrWarning(finding) && !finding.causedBy && finding.effect !== 'exposes',
  )
  expect(findings.map(({ severity }) => severity)).toEqual(['error'])

  const edits = listFixes(findings[0]!)[0]?.edits ?? []
  const isRestored = files.every((file, index) => applyEdits(file, edits) === fixture.files[index]!.text)
  return { headline: findings[0]!.headline, isRestored }
}

test('an empty AllowedIPs gets the value that the other hosts have for that peer', () => {
  expect(fixSlip('#- mesh: 4', 'AllowedIPs = 10.20.1.12/32', 'AllowedIPs =').isRestored).toBe(true)
})

const schema = `#- schema.cql
CREATE TYPE shop.address (street text);
CREATE TABLE shop.events (id uuid, at timestamp, PRIMARY KEY (id, at));
`

test.each([
  ['id uuid', 'id uu', 'column id is uu, which is unknown', true],
  ['at timestamp', 'at timestmap', 'column at is timestmap, which is unknown', true],
  ['id uuid', 'id point', 'column id is point, which is unknown', false],
  ['id uuid', 'id address', 'column id is not frozen', false],
])('in a key, %s as "%s" says: %s', (from, to, reason, isRestored) => {
  expect(fixSlip(schema, from, to)).toEqual({ headline: expect.stringContaining(reason), isRestored })
})
