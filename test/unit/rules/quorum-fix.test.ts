/** Tests when stale reads across datacenters get a fix to QUORUM. The rule is asked alone, without trying its fix. */

import { expect, test } from 'vitest'
import { formatHelp, listFixes } from '../../../server/src/core/findings/finding.ts'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'
import { parseFixture } from '../../support/fixture.ts'

function findStaleRead(datacenters: readonly string[]) {
  const { files } = parseFixture(`
#- cluster: ${datacenters.length}x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', ${datacenters.map(name => `'${name}': 3`)}};
#- foretell.yaml
workloads:
  - { keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [${datacenters}] }
`)
  const workspace = createWorkspace({ skipsCauses: true })
  workspace.apply({ set: files })
  return workspace.snapshot().findings.find(({ rule }) => rule === 'consistency/read-may-miss-write')!
}

test('with two datacenters there is no fix, and the help says what QUORUM costs', () => {
  const finding = findStaleRead(['dc1', 'dc2'])
  expect(listFixes(finding)).toEqual([])
  expect(formatHelp(finding)).toMatch(/at QUORUM\. Requests at QUORUM can fail while another datacenter is down$/)
})

test('with three datacenters, QUORUM survives the loss of one, and is offered', () => {
  const finding = findStaleRead(['dc1', 'dc2', 'dc3'])
  expect(listFixes(finding)).toMatchObject([{ edits: [{ newText: 'QUORUM' }, { newText: 'QUORUM' }] }])
  expect(formatHelp(finding)).not.toContain('can fail')
})
