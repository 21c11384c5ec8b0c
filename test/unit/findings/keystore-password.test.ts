/** A missing keystore password is no cause of the other findings about TLS. */

import { expect, test } from 'vitest'
import { listFixes } from '../../../server/src/core/findings/finding.ts'
import { buildSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'

test('no fix turns TLS off, and the advice about client certificates stands on its own', () => {
  const { findings } = buildSnapshot(
    parseFixture(`#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
client_encryption_options:
  enabled: true
  keystore: /etc/cassandra/node.jks
`),
  )
  const find = (rule: string) => findings.find(finding => finding.rule === rule)!

  expect(listFixes(find('settings/startup-conflict'))).toEqual([])
  expect(find('security/mutual-tls-off').causedBy).toBeUndefined()
})
