import { memoize } from '../../cache/memoize.ts'
import { isCertainlyBefore } from '../../catalog/cassandra-version.ts'
import { bulletList, joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { listWorkloadConfigs } from '../../model/client/client-workloads.ts'
import { getWorkloads, isConsistencyLevelRejected, type WorkloadOperation } from '../../model/client/workload.ts'
import type { Cluster, Keyspace } from '../../model/cluster/cluster.ts'
import { workloadEntity } from '../../model/entity.ts'
import { getJvmFacts } from '../../model/node/jvm-facts.ts'
import type { Node } from '../../model/node/node.ts'
import { getSetting } from '../../model/node/setting.ts'
import type { WorkloadConfig } from '../../project-config/project-config.ts'
import type { Span } from '../../source/span.ts'
import { defineRule, type ViolationText } from '../rule.ts'

interface Rejection extends Pick<ViolationText, 'detail' | 'help'> {
  /** The setting that forbids the level. */
  readonly span?: Span | undefined
}

const operationTexts: {
  readonly [K in WorkloadOperation]: {
    readonly noun: string
    readonly beforeLevel: string
    readonly rejection: Rejection
  }
} = {
  read: {
    noun: 'reads',
    beforeLevel: 'at',
    rejection: { detail: 'ANY is only valid for writes.', help: 'Use another consistency level for reads' },
  },
  write: {
    noun: 'writes',
    beforeLevel: 'at',
    rejection: {
      detail: 'Serial levels are only valid for lightweight transactions and reads.',
      help: 'Write at a level such as LOCAL_QUORUM, and set the serial level as the serial consistency',
    },
  },
  serial: {
    noun: 'lightweight transactions',
    beforeLevel: 'because their serial consistency level is',
    rejection: { help: 'Use SERIAL or LOCAL_SERIAL' },
  },
}

export default defineRule({
  id: 'consistency/level-refused',
  scope: 'keyspace',
  effects: ['refuses', 'breaks-later'],
  certainty: 'proven',
  affects: 'nothing',
  title: 'consistency level that Cassandra rejects',
  description: joinParagraphs(
    'Reports a consistency level that Cassandra rejects, such as ANY for reads.',
    'The consistency levels come from your client configuration and from `workloads` in foretell.yaml.',
  ),
  rationale: joinParagraphs(
    'Cassandra rejects a request in these cases:',
    bulletList(
      'The level is not valid for the operation, such as ANY for a read.',
      'The level is NODE_LOCAL, and the node starts without `-Dcassandra.enable_nodelocal_queries=true`.',
      joinSentences(
        'A guardrail in cassandra.yaml forbids the level,',
        'such as `read_consistency_levels_disallowed` (from Cassandra 4.1).',
      ),
    ),
  ),
  remedy: joinSentences(
    'Use a consistency level that is valid for the operation.',
    'If a guardrail blocks the level, you can instead remove the level from',
    '`read_consistency_levels_disallowed` or `write_consistency_levels_disallowed`.',
    'Do this on every node that clients connect to.',
  ),
  errorMessages: [
    'InvalidRequestException',
    'ANY ConsistencyLevel is only supported for writes',
    'You must use conditional updates for serializable writes',
    'Invalid consistency for conditional update. Must be one of SERIAL or LOCAL_SERIAL',
    'NODE_LOCAL consistency level is highly dangerous and should be used only for debugging purposes',
    'Provided values … are not allowed for … (disallowed values are: …)',
  ],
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
  moreInvalid: [
    `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- app/application.yml
spring:
  cassandra:
    contact-points: 10.20.1.11,10.20.1.12
    keyspace-name: shop
    local-datacenter: dc1
    request.serial-consistency: quorum
#                               ^^^^^^ warning[consistency/level-refused]: lightweight transactions
`,
  ],
  valid: { replace: 'ANY, write: LOCAL_QUORUM', with: 'LOCAL_ONE, write: ANY' },
  *check(keyspace) {
    const { cluster } = keyspace
    if (!cluster) return
    const fromClients: readonly WorkloadConfig[] = listWorkloadConfigs(cluster).filter(({ levelsFrom }) => levelsFrom)
    const workloads = [...cluster.config.workloads, ...fromClients]
    for (const workload of workloads.filter(candidate => candidate.keyspace === keyspace.name))
      for (const kind of ['read', 'write', 'serial'] as const) {
        const level = workload[kind]
        const rejection = level === undefined ? undefined : findRejection(keyspace, workload, kind, level)
        if (level === undefined || !rejection) continue
        yield {
          span: workload.spans.get(kind) ?? workload.span,
          // A client may never make this kind of request.
          effect: fromClients.includes(workload) ? 'breaks-later' : 'refuses',
          headline: joinSentences(
            msg`Cassandra will reject ${operationTexts[kind].noun} of keyspace ${keyspace}`,
            msg`${operationTexts[kind].beforeLevel} ${level}`,
          ),
          detail: rejection.detail,
          help: rejection.help,
          related: rejection.span
            ? [{ span: rejection.span, message: 'setting that forbids this consistency level' }]
            : [],
          goal: { keyspace, workload: getWorkloads(keyspace).find(({ config }) => config?.span === workload.span) },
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
): Rejection | undefined {
  if (isConsistencyLevelRejected(kind, level)) return operationTexts[kind].rejection

  if (level === 'NODE_LOCAL') {
    const help = 'Use another consistency level'
    if (isCertainlyBefore(keyspace.version, '4.0')) return { detail: 'NODE_LOCAL needs Cassandra 4.0 or later.', help }
    const nodeWithoutFlag = listCoordinators(keyspace, workload).find(node => {
      const facts = getJvmFacts(node)
      return facts.isComplete && facts.properties.get('cassandra.enable_nodelocal_queries')?.value !== 'true'
    })
    return (
      nodeWithoutFlag && {
        detail: text`NODE_LOCAL needs \`-Dcassandra.enable_nodelocal_queries=true\`, but node ${nodeWithoutFlag} starts without this option.`,
        help,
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
  if (!guardrail) return undefined

  return {
    detail: text`Node ${guardrail.node} lists this level in ${settingName}.`,
    help: msg`Use another consistency level, or remove ${level} from ${settingName}`,
    span: guardrail.span,
  }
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
