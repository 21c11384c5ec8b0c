/** Compares a replication map with the hosts of a cluster that is open only because its seeds are host names. */

import { msg } from '../../format/message-template.ts'
import type { Keyspace } from '../../model/cluster/cluster.ts'
import { areSeedsNamedAfterFolders } from '../../model/cluster/further-nodes.ts'
import { listUnmatchedDatacenters } from '../../model/cluster/map-datacenters.ts'
import { getPreparation } from '../../model/cluster/prepared-cluster.ts'
import { keyspaceDatacenterEntities } from '../../model/entity.ts'
import { knownValue } from '../../source/fact.ts'
import type { Violation } from '../rule.ts'

export function* checkUnseenDatacenters(keyspace: Keyspace): Generator<Violation> {
  const { cluster, replication } = keyspace
  if (!cluster || getPreparation(cluster).hasAssumedNodes || replication.kind !== 'network-topology') return
  if (cluster.nodesWithoutDatacenter.length > 0 || !areSeedsNamedAfterFolders(cluster)) return

  // A near miss has its own finding.
  const typos = listUnmatchedDatacenters(cluster).filter(({ kind }) => kind !== 'alias')
  const known = new Set([...cluster.datacenters, ...typos].map(({ name }) => name))

  for (const { datacenter, rf } of replication.factors) {
    const name = datacenter.value
    if (known.has(name) || !knownValue(rf)?.total) continue
    yield {
      span: datacenter.span,
      effect: 'informs',
      headline: `No host in your files is in datacenter "${name}"`,
      detail: msg`Every seed has the name of a host's folder, so the cluster may have no datacenter but ${cluster.datacenters}. Cassandra 4.0 and later reject a datacenter without nodes.`,
      help: `If ${name} has nodes, list them in foretell.yaml. Otherwise, correct or remove the name`,
      entities: [keyspace, ...keyspaceDatacenterEntities(keyspace, name)],
    }
  }
}
