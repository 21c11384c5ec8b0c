import { sumBy } from '../../collections/lists.ts'
import { joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import type { Cluster, Datacenter, Keyspace } from '../../model/cluster/cluster.ts'
import { getReplicationFactors } from '../../model/keyspace/replication-factors.ts'
import { getNodeDatacenter, type Node } from '../../model/node/node.ts'
import { listAutoRepairIntervals } from '../../model/repair/auto-repair.ts'
import { findRepairFailure } from '../../model/repair/job-failures.ts'
import { findJobNodes } from '../../model/repair/job-nodes.ts'
import type { RepairJob } from '../../model/repair/repair-job.ts'
import { selectJobs } from '../../model/repair/repair-schedule.ts'
import { findOutcome } from '../../simulation/assessment/simulated-failure.ts'
import { selectKeyspaceRequests } from '../../simulation/requests/select-requests.ts'
import { createNodeFailure } from '../../simulation/scenario/cluster-projection.ts'
import { asGiven } from '../../simulation/scenario/prepare-cluster.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule, type Violation } from '../rule.ts'

export default defineRule({
  id: 'repair/ranges-left-out',
  scope: 'cluster',
  effects: ['breaks-later', 'informs'],
  certainty: 'proven',
  warnsOfOutage: false,
  appliesTo: 'multi-node',
  title: 'scheduled repairs that leave data out',
  description: joinParagraphs(
    'Reports a schedule that runs on too few nodes, that leaves out a keyspace, or in which `-dc` or `-local` keeps every repair from comparing all datacenters of a keyspace.',
    'It reports nothing if another job may repair the rest, or if foretell.yaml has `repair.interval`. If the hosts of a job are not understood, an info says so.',
  ),
  rationale: joinSentences(
    '`-pr` repairs only the ranges for which a node is the first replica, so it must run on every node of every datacenter.',
    'Without it, a repair covers the ranges of which the node has a replica.',
    'A replica that misses a deletion and is never compared with the others can spread the row again.',
  ),
  remedy: 'Run `nodetool repair -pr` on every node, without `-dc` or `-local`.',
  sources: [
    'Measured: the option parsers of nodetool and of the node in Cassandra 5.0',
    'Apache Cassandra documentation: Repair',
  ],
  invalid: `
#- cluster: 1x3
#- dc1/db1/crontab
0 2 * * 0 nodetool repair -pr
#                  ^^^^^^ warning[repair/ranges-left-out]: db2 and db3
`,
  moreInvalid: [
    `
#- cluster: 1x3
#- crontab
0 2 * * 0 pssh -h hosts.txt nodetool repair -pr
#                                    ^^^^^^ info[repair/ranges-left-out]: which nodes
`,
  ],
  valid: { replace: '#- dc1/db1/crontab', with: '#- crontab' },
  *check(cluster) {
    if (!cluster.repairJobs?.length || cluster.config.repairIntervalMillis) return
    if (listAutoRepairIntervals(cluster).length > 0) return
    const keyspaces = cluster.keyspaces.filter(({ isSystem }) => !isSystem)
    for (const describe of [describeMissingNodes, describeSeparateDatacenters, describeUnclearHosts]) {
      for (const keyspace of keyspaces.length > 0 ? keyspaces : [undefined]) {
        const jobs = selectJobs(cluster, keyspace)
        const violation = jobs.length > 0 && describe(jobs, cluster, keyspace)
        if (!violation) continue
        yield violation
        if (violation.effect === 'breaks-later') return
        break
      }
    }
    yield* checkKeyspacesWithoutJob(cluster, keyspaces)
  },
})

function* checkKeyspacesWithoutJob(cluster: Cluster, keyspaces: readonly Keyspace[]): Generator<Violation> {
  const jobs = selectJobs(cluster)
  // A job that fails has its own finding, and may be the one that was meant.
  if (jobs.length === 0 || jobs.some(({ reaper }) => reaper)) return
  if (cluster.repairJobs!.some(job => findRepairFailure(job, cluster))) return
  const missing = keyspaces.filter(
    keyspace => countReplicas(keyspace) > 1 && selectJobs(cluster, keyspace).length === 0,
  )
  if (missing.length === 0) return
  yield {
    span: jobs[0]!.span,
    effect: 'breaks-later',
    headline: msg`No scheduled repair covers [keyspace|keyspaces] ${missing}`,
    detail: 'Every job names another keyspace. Without repairs, deleted rows can come back.',
    help: 'Also schedule `nodetool repair -pr` on every node, without a keyspace',
  }
}

function countReplicas(keyspace: Keyspace): number {
  const { replication } = keyspace
  if (replication.kind === 'simple') return knownValue(replication.rf)?.total ?? 0
  return sumBy([...(getReplicationFactors(keyspace)?.values() ?? [])], ({ total }) => total)
}

function describeUnclearHosts(jobs: readonly RepairJob[], cluster: Cluster): Violation | false {
  const targets = jobs.map(job => findJobNodes(job, cluster))
  const unclear = jobs.find(({ command }, index) => command && targets[index] === 'unclear')
  if (!unclear || targets.includes(undefined)) return false
  return {
    span: unclear.span,
    effect: 'informs',
    headline: 'Foretell cannot tell on which nodes this repair runs',
    help: 'Check that it reaches every node, and state `repair.interval` in foretell.yaml',
  }
}

function listReplicatingDatacenters({ datacenters }: Cluster, keyspace: Keyspace | undefined): readonly Datacenter[] {
  if (keyspace?.replication.kind === 'simple') return datacenters
  const factors = keyspace && getReplicationFactors(keyspace)
  return datacenters.filter(({ name }) => (factors?.get(name)?.total ?? 0) > 0)
}

function describeMissingNodes(jobs: readonly RepairJob[], cluster: Cluster, keyspace?: Keyspace): Violation | false {
  const targets = jobs.map(job => job.command && findJobNodes(job, cluster))
  if (targets.includes(undefined) || targets.includes('unclear')) return false
  const covered = new Set(targets.flatMap(nodes => (typeof nodes === 'object' ? nodes : [])))
  if (!jobs.every(({ command }) => command?.isPrimaryRange))
    return keyspace !== undefined && !targets.includes('any-one') && describeMissingRanges(jobs[0]!, keyspace, covered)
  const replicating = listReplicatingDatacenters(cluster, keyspace)
  // Without known replication, only a datacenter that runs repairs is certain to need them.
  const expected = cluster.datacenters.filter(
    ({ nodes }) => covered.size === 0 || nodes.some(node => covered.has(node)),
  )
  const nodes = (replicating.length > 0 ? replicating : expected).flatMap(datacenter => datacenter.nodes)
  const missing = nodes.filter(node => !covered.has(node))
  const unnamed = targets.filter(target => target === 'any-one').length
  return (
    missing.length > unnamed && {
      span: jobs[0]!.span,
      effect: 'breaks-later',
      headline:
        unnamed > 0
          ? `This repair with -pr reaches only one of ${nodes.length} nodes in each run`
          : msg`The primary ranges of [node|nodes] ${missing} are never repaired`,
      detail:
        '`-pr` repairs only the ranges for which the node is the first replica. Deleted rows can come back in the others.',
      help: 'Run the repair on every node, at different times',
    }
  )
}

/** A range is left out if none of its replicas runs a repair, which is when a read at ONE fails without the others. */
function describeMissingRanges({ span }: RepairJob, keyspace: Keyspace, covered: ReadonlySet<Node>): Violation | false {
  const cluster = keyspace.cluster!
  const client = getNodeDatacenter([...covered][0]!)
  if (client === undefined || countReplicas(keyspace) < 2) return false
  const [request] = selectKeyspaceRequests(keyspace, {
    levels: ['ONE'],
    operations: ['read'],
    clientDatacenters: [client],
  })
  const failure = createNodeFailure(
    cluster,
    cluster.nodes.filter(node => !covered.has(node)),
  )
  const outcome = request && findOutcome({ basis: asGiven(cluster), failure }, request, client)
  return (
    (outcome?.verdict === 'partial' || outcome?.verdict === 'fails') && {
      span,
      effect: 'breaks-later',
      headline: msg`Part of keyspace ${keyspace} is never repaired, because repairs run only on [node|nodes] ${[...covered]}`,
      detail:
        'A repair covers only the ranges of which its node has a replica. Deleted rows can come back in the others.',
      help: 'Run `nodetool repair -pr` on every node, at different times',
    }
  )
}

function describeSeparateDatacenters(
  jobs: readonly RepairJob[],
  cluster: Cluster,
  keyspace?: Keyspace,
): Violation | false {
  const replicating = listReplicatingDatacenters(cluster, keyspace)
  const isLimited = ({ command }: RepairJob) => {
    const datacenters = command?.datacenters
    return datacenters === 'local' || replicating.some(({ name }) => datacenters?.includes(name) === false)
  }
  return (
    replicating.length > 1 &&
    jobs.every(isLimited) && {
      span: jobs[0]!.span,
      effect: 'breaks-later',
      headline: msg`No repair compares all datacenters of keyspace ${keyspace}`,
      detail: msg`It has replicas in ${replicating}, but every job has \`-dc\` or \`-local\`. A deletion that one datacenter misses is never repaired, so the row can come back.`,
      help: 'Also schedule `nodetool repair -pr` on every node, without `-dc` or `-local`',
    }
  )
}
