/** Says how the files differ from saved output that may be old. */

import { getDatacenterRf, type RingReplication } from '../../analysis/ring/cluster-topology.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import { getRingReplication } from '../../model/client/workload.ts'
import type { Cluster, Keyspace, OutputDifference } from '../../model/cluster/cluster.ts'
import { listDisputes } from '../../model/observed/differences.ts'
import { knownValue } from '../../source/fact.ts'
import { formatReplication } from '../scenario/replication-option.ts'
import { nameSavedFile } from '../scenario/saved-state.ts'

const nameFile = ({ span }: OutputDifference): string => nameSavedFile(span.file.path)

/** A clause such as `status.txt does not match your files`. */
export const describeMismatch = (differences: readonly OutputDifference[]): string =>
  msg`${unique(differences.map(nameFile))} [does|do] not match your files`

/** Describes differences of one kind in a sentence. Only nodes come in groups. */
export function describeDifference(...alike: readonly OutputDifference[]): string {
  const first = alike[0]!
  const file = nameFile(first)
  const nodes = alike.flatMap(difference => ('node' in difference ? difference.node : []))

  switch (first.kind) {
    case 'only-in-files':
      return msg`[Node|Nodes] ${nodes} [is|are] only in your files.`
    case 'only-in-output':
      return msg`[Node|Nodes] ${nodes} [is|are] only in ${file}.`
    case 'moved':
      return msg`Node ${first.node} has the address ${knownValue(first.node.addresses.effectiveBroadcast)} in your files, and ${first.node.observed!.address} in ${file}.`
    case 'count': {
      const { datacenter, declared, members } = first.count
      return msg`${datacenter === undefined ? 'The cluster' : `Datacenter ${datacenter}`} has ${declared.length} [node|nodes] in your files, and ${members.length} in ${file}.`
    }
    case 'replication': {
      const [declared, saved] = contrastMaps(first.keyspace, first.saved)
      return msg`Keyspace ${first.keyspace} has ${declared} in your files, and ${saved} in ${file}.`
    }
    case 'absent-keyspace':
      return msg`Keyspace ${first.keyspace} is only in your files.`
  }
}

/** Lists the datacenters in which two maps by datacenter differ. */
export function listDifferingDatacenters(...keyspaces: readonly [Keyspace, Keyspace]): readonly string[] {
  const [a, b] = keyspaces.map(getRingReplication)
  if (a?.kind !== 'networkTopology' || b?.kind !== 'networkTopology') return []
  const names = unique([...a.rfByDatacenter.keys(), ...b.rfByDatacenter.keys()])
  return names.filter(name => getDatacenterRf(a, name) !== getDatacenterRf(b, name))
}

function contrastMaps(...keyspaces: readonly [Keyspace, Keyspace]): readonly string[] {
  const names = listDifferingDatacenters(...keyspaces)
  const describe = (replication: RingReplication): string => {
    if (names.length === 0) return formatReplication(replication)
    const factors = names.map(name => [getDatacenterRf(replication, name), name] as const)
    return formatList(factors.map(([rf, name]) => `${rf === 0 ? 'no replicas' : `RF ${rf}`} in ${name}`))
  }
  return keyspaces.map(keyspace => describe(getRingReplication(keyspace)!))
}

const maxSentences = 2

/** Gives the first differences in sentences, and counts the others. */
export function summarizeDifferences(differences: readonly OutputDifference[]): string {
  const isGrouped = ({ kind }: OutputDifference): boolean => kind === 'only-in-files' || kind === 'only-in-output'
  const groups = [...groupBy(differences, other => (isGrouped(other) ? other.kind : other)).values()]
  const omitted = groups.slice(maxSentences).flat().length
  return joinSentences(
    ...groups.slice(0, maxSentences).map(group => describeDifference(...group)),
    omitted > 0 && msg`There [is|are] ${omitted} more [difference|differences].`,
  )
}

export const saveAgainHelp = 'Save the output again. If it still differs, deploy or correct your files.'

/** The warning above an answer that follows found output. */
export function warnOfDisputes(cluster: Cluster): string | undefined {
  const disputes = listDisputes(cluster)
  if (disputes.length === 0) return undefined
  return joinSentences(
    `This answer follows the saved output, but ${describeMismatch(disputes)}.`,
    summarizeDifferences(disputes),
    'If the cluster has changed, save the output again.',
  )
}
