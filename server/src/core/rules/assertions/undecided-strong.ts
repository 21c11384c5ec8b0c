/** The findings for workloads whose `strong` cannot be decided. */
import { checkEntityExists } from '../../assertions/assertion-result.ts'
import { describeClient } from '../../model/client/client.ts'
import { getWorkloads } from '../../model/client/workload.ts'
import { workloadEntity } from '../../model/entity.ts'
import type { ProjectSubject } from '../../model/project-subject.ts'
import type { WorkloadConfig } from '../../project-config/project-config.ts'
import { findStrongReadGap, type StrongReadGap } from '../../simulation/verdict/stale-reads.ts'
import type { Violation } from '../rule.ts'

export function* checkStrongReads({ config, clusters }: ProjectSubject): Generator<Violation> {
  for (const entry of config.workloads.filter(({ strong }) => strong)) {
    const keyspaces = clusters.flatMap(cluster => cluster.keyspaces.filter(({ name }) => name === entry.keyspace))
    // assertions/names-nothing reports a keyspace that is certain not to exist.
    const mayExist = clusters.some(cluster => checkEntityExists(cluster, 'keyspace', entry.keyspace) !== 'no')
    if (clusters.length === 0) yield report(entry, ['these files contain no node', 'Add the files of the nodes'])
    else if (keyspaces.length === 0 && mayExist) yield report(entry, describeGap({ kind: 'replication' }))
    for (const keyspace of keyspaces) {
      const [gap] = getWorkloads(keyspace)
        .filter(workload => workload.config?.span === entry.span)
        .flatMap(workload => findStrongReadGap(workload) ?? [])
      if (gap)
        yield { ...report(entry, describeGap(gap)), entities: [keyspace], relatedEntities: [workloadEntity(keyspace)] }
    }
  }
}

type GapText = readonly [reason: string, help: string]

const report = ({ keyspace, strong, spans }: WorkloadConfig, [reason, help]: GapText): Violation => ({
  span: spans.get('strong')!,
  headline: `"strong: ${strong}" cannot be checked for keyspace ${keyspace}`,
  detail: `It is undecided because ${reason}.`,
  help,
})

function describeGap(gap: StrongReadGap): GapText {
  switch (gap.kind) {
    case 'replication':
      return ['the replication of the keyspace is unknown', 'Add a `CREATE KEYSPACE` with its replication factors']
    case 'read-level':
      return ['no file states the level of these reads', 'Set `read` and `write` in this workload']
    case 'write-level':
      return ['the level of some or all writes is unknown', 'Give each writer of the keyspace a workload with `write`']
    case 'commit-level':
      return ['the commit level of lightweight transactions is unknown', 'Set `write` in each workload with `serial`']
    case 'datacenter':
      return ['the datacenter of the clients is unknown', 'Set `clients` to datacenters of this cluster']
    case 'client':
      return [
        `${describeClient(gap.client)} uses ${gap.level}, and the files do not show for which requests`,
        `Make sure that ${describeClient(gap.client)} does not use ${gap.level} for this data`,
      ]
  }
}
