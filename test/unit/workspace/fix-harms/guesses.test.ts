/** Which fixes are guesses, which need a person's choice even in a cluster that has never run. */

import { expect, test } from 'vitest'
import { listFixes } from '../../../../server/src/core/findings/finding.ts'
import type { Files } from '../../../scenarios/mending/first-draft.ts'
import { addSetting, checkDraft, writeSmallDraft } from '../../../support/small-draft.ts'

const withOptions = (text: string): Files =>
  writeSmallDraft([], { 'dc1/db2/jvm-server.options': text, 'foretell.yaml': 'cassandra: "5.0"\n' })

test.each<[string, string, Files, string | undefined]>([
  [
    'a setting that may be intended',
    'disk/auto-snapshot-off',
    writeSmallDraft([addSetting('db1', 'auto_snapshot: false')]),
    'guess',
  ],
  [
    'a value with one reading',
    'settings/wrong-unit',
    writeSmallDraft([addSetting('db1', 'read_request_timeout: 5000')]),
    undefined,
  ],
  [
    'an option that only the assumed collector rejects',
    'jvm/startup-refused',
    withOptions('-Xms8G\n-Xmx8G\n-Xmn800M\n'),
    'guess',
  ],
  [
    'a heap that is too large for any collector',
    'jvm/compressed-oops-lost',
    withOptions('-Xms32G\n-Xmx32G\n'),
    undefined,
  ],
])('the fix of %s', (_, rule, files, caution) => {
  const fixes = checkDraft(files).findings.flatMap(finding => (finding.rule === rule ? listFixes(finding) : []))
  expect(fixes.map(fix => fix.caution)).toEqual([caution])
})
