/** Reports a consistency level that Cassandra rejects for an operation, regardless of which nodes are up. */

import { memoize } from '../../cache/memoize.ts'
import { isCertainlyBefore } from '../../catalog/cassandra-version.ts'
import type { Cluster, Keyspace } from '../../model/cluster/cluster.ts'
import { workloadEntity } from '../../model/entity.ts'
import { isLevelRejected, type WorkloadOperation } from '../../model/keyspace/workload.ts'
import { getJvmFacts } from '../../model/node/jvm-facts.ts'
import type { Node } from '../../model/node/node.ts'
import { getSetting } from '../../model/node/setting.ts'
import type { WorkloadConfig } from '../../model/project-config/project-config.ts'
import type { Span } from '../../source/span.ts'
import { defineRule } from '../rule.ts'

const operationTexts: {
  readonly [K in WorkloadOperation]: { readonly noun: string; readonly rejectionReason: string }
} = {
  read: { noun: 'reads', rejectionReason: 'ANY exists only for writes' },
  write: { noun: 'plain writes', rejectionReason: 'serial levels are for conditional updates (IF …) and for reads' },
  serial: { noun: 'conditional updates', rejectionReason: 'they take SERIAL or LOCAL_SERIAL' },
}

export default defineRule({
  id: 'consistency/level-refused',
  scope: 'keyspace',
  effects: ['refuses'],
  certainty: 'proven',
  versions: 'all',
  title: 'consistency level that Cassandra rejects',
  rationale:
    'Some levels exist for reads or for writes only, NODE_LOCAL needs a flag at the start of the node, and from 4.1 an operator can forbid levels with a guardrail. Each request at such a level comes back as invalid.',
  remedy: 'Use a level that the operation takes, or allow it on every node that clients talk to.',
  sources: [
    'Cassandra: ConsistencyLevel.validateForRead, validateForWrite',
    'Cassandra: Guardrails.readConsistencyLevels, writeConsistencyLevels',
  ],
  invalid: `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- foretell.yaml
workloads:
  - { keyspace: shop, read: ANY, write: LOCAL_QUORUM, clients: [dc1] }
#                           ^^^ error[consistency/level-refused]: reads
`,
  valid: `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- foretell.yaml
workloads:
  - { keyspace: shop, read: LOCAL_ONE, write: ANY, clients: [dc1] }
`,
  *check(keyspace) {
    const { cluster } = keyspace
    if (!cluster) return
    for (const workload of cluster.config.workloads.filter(candidate => candidate.keyspace === keyspace.name))
      for (const kind of ['read', 'write', 'serial'] as const) {
        const level = workload[kind]
        const rejection = level === undefined ? undefined : findRejection(keyspace, workload, kind, level)
        if (level === undefined || !rejection) continue
        yield {
          span: workload.spans.get(kind) ?? workload.span,
          message: `Cassandra rejects ${operationTexts[kind].noun} of ${keyspace.name} at ${level}: ${rejection.reason}.`,
          related: rejection.span ? [{ span: rejection.span, message: 'forbidden here' }] : [],
          entities: [keyspace],
          relatedEntities: [workloadEntity(keyspace)],
        }
      }
  },
})

function findRejection(
  keyspace: Keyspace,
  workload: WorkloadConfig,
  kind: WorkloadOperation,
  level: string,
): { readonly reason: string; readonly span?: Span | undefined } | undefined {
  if (isLevelRejected(kind, level)) return { reason: operationTexts[kind].rejectionReason }
  if (level === 'NODE_LOCAL') {
    if (isCertainlyBefore(keyspace.version, '4.0')) return { reason: 'NODE_LOCAL exists from 4.0 on' }
    const nodeWithoutFlag = listCoordinators(keyspace, workload).find(node => {
      const facts = getJvmFacts(node)
      return facts.isComplete && facts.properties.get('cassandra.enable_nodelocal_queries')?.value !== 'true'
    })
    return (
      nodeWithoutFlag && {
        reason: `it needs -Dcassandra.enable_nodelocal_queries=true, and ${nodeWithoutFlag.name} starts without`,
      }
    )
  }
  const settingName = kind === 'read' ? 'read_consistency_levels_disallowed' : 'write_consistency_levels_disallowed'
  const guardrail = listLevelGuardrails(keyspace.cluster!).find(
    candidate =>
      candidate.setting === settingName &&
      candidate.levels.includes(level) &&
      listCoordinators(keyspace, workload).includes(candidate.node),
  )
  return guardrail && { reason: `${settingName} of ${guardrail.node.name} forbids it`, span: guardrail.span }
}

interface LevelGuardrail {
  readonly node: Node
  readonly setting: string
  readonly levels: readonly unknown[]
  readonly span: Span | undefined
}

/** Lists the guardrails of the cluster's nodes that disallow at least one consistency level. */
const listLevelGuardrails: (cluster: Cluster) => readonly LevelGuardrail[] = memoize(cluster =>
  cluster.nodes.flatMap(node =>
    ['read_consistency_levels_disallowed', 'write_consistency_levels_disallowed'].flatMap((name): LevelGuardrail[] => {
      const fact = getSetting(node, name)
      return fact.kind === 'known' && Array.isArray(fact.value) && fact.value.length > 0
        ? [{ node, setting: name, levels: fact.value, span: fact.span }]
        : []
    }),
  ),
)

/**
 * Lists the nodes that the clients of a workload connect to, or all nodes if the workload does not list its clients.
 */
function listCoordinators(keyspace: Keyspace, workload: WorkloadConfig): readonly Node[] {
  const datacenters = keyspace.cluster?.datacenters ?? []
  const clientDatacenters =
    workload.clients.length === 0 ? datacenters : datacenters.filter(({ name }) => workload.clients.includes(name))
  return clientDatacenters.flatMap(({ nodes }) => nodes)
}
