/** Tests what the notes and the ownership in saved output prove about the known keyspaces. */
import { expect, test } from 'vitest'
import {
  findKeyspaceListProblem,
  isKeyspaceListWhole,
} from '../../../../server/src/core/model/observed/keyspace-evidence.ts'
import { getRunningCluster } from '../../../../server/src/core/model/observed/running-cluster.ts'
import { createWorkspace } from '../../../../server/src/core/workspace/workspace.ts'
import { formatDescribeCluster, formatRing, formatStatus } from '../../../support/saved-outputs.ts'
import { type Files, healthy, save, schema, withOwnership } from '../../cli/commands/running-cluster-files.ts'

const describeSchema = (factors: Readonly<Record<string, number>>) =>
  Object.entries(factors)
    .map(
      ([name, rf]) =>
        `CREATE KEYSPACE ${name} WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': '${rf}'}  AND durable_writes = true;\n\n`,
    )
    .join('')
const selection = ` keyspace_name | replication
---------------+------------
          shop | {'class': 'NetworkTopologyStrategy', 'dc1': '3'}

(1 rows)
`
const mixed = formatStatus(healthy)
const withShare = (share: string) => withOwnership(healthy, share)
const cutSchema = describeSchema({ shop: 3, system_auth: 3, system_traces: 2 })
const described = formatDescribeCluster(healthy, { shop: 'dc1=3' })

test.each<[string, Files, string | undefined, boolean]>([
  ['a script', { 'a.txt': mixed, 'schema.cql': schema(3) }, 'replications-differ', false],
  ['a script beside a ring', { 'a.txt': formatRing(healthy), 'schema.cql': schema(3) }, 'replications-differ', false],
  ['DESCRIBE KEYSPACE', { 'a.txt': mixed + describeSchema({ shop: 3 }) }, 'replications-differ', false],
  ['a query with WHERE', { 'a.txt': mixed + selection }, 'replications-differ', false],
  ['a full schema that may be cut off', { 'a.txt': mixed + cutSchema }, 'replications-differ', false],
  ['two replications', { 'a.txt': mixed + describeSchema({ shop: 3, logs: 1 }) }, undefined, false],
  ['a fitting ownership', { 'a.txt': withShare('50.0%'), 'schema.cql': schema(3) }, undefined, false],
  ['another ownership', { 'a.txt': withShare('33.3%'), 'schema.cql': schema(3) }, 'ownership-contradicts', false],
  ['a whole list in an older file', { 'a.txt': mixed, 'b.txt': described }, 'replications-differ', true],
  ['a whole list in the same file', save(healthy), undefined, true],
  ['no keyspace', { 'a.txt': mixed }, undefined, false],
])('weighs the keyspaces from %s', (_, files, problem, isWhole) => {
  const workspace = createWorkspace()
  workspace.apply({ set: Object.entries(files).map(([path, text]) => ({ path, text })) })
  const cluster = getRunningCluster(workspace.snapshot().clusters[0]!)
  expect([findKeyspaceListProblem(cluster), isKeyspaceListWhole(cluster)]).toEqual([problem, isWhole])
})
