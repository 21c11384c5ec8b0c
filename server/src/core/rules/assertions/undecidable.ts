/** Promises that nobody can judge from these files. */
import { isLocal } from '../../analysis/requests/consistency-level.ts'
import { judgeAssertion } from '../../assertions/promise-kept.ts'
import { existsIn, type NamedThing, namedIn } from '../../assertions/things-of-a-promise.ts'
import { say, sentences } from '../../format/say.ts'
import { list } from '../../format/words.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { workloadsOf } from '../../model/keyspace/workload.ts'
import { parseAssertion, type ReadablePromise } from '../../model/project-config/assertion.ts'
import { useOf } from '../../model/thing.ts'
import { type Report, rule } from '../rule.ts'

export default rule({
  id: 'assertions/undecidable',
  scope: 'foretell',
  effects: ['informs'],
  certainty: 'proven',
  releases: 'all',
  title: 'promise that cannot be judged',
  why: 'Whether the promise holds depends on something that these files do not say: tokens, a node that is not here, the datacenter of the clients. It is neither kept nor broken as far as can be seen.',
  remedy: 'Add the missing fact: the file of the node, its tokens, or the datacenter of the clients in foretell.yaml.',
  sources: ['Foretell: facts that are not known'],
  bad: `
#- cluster: 1x6
#- dc1/db4/cassandra-rackdc.properties
dc=dc1
rack=r1
#- dc1/db5/cassandra-rackdc.properties
dc=dc1
rack=r2
#- dc1/db6/cassandra-rackdc.properties
dc=dc1
rack=r2
#- dc1/db3/cassandra-rackdc.properties
dc=dc1
rack=r1
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3};
#- foretell.yaml
assertions:
  - shop QUORUM survives any 1 rack
#   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ info[assertions/undecidable]: tokens
`,
  good: `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- foretell.yaml
assertions:
  - shop LOCAL_QUORUM survives any 1 rack
`,
  *check({ declared, clusters }) {
    for (const { value, span } of declared.assertions) {
      const promise = parseAssertion({ value, span })
      if (promise.kind === 'unreadable') continue
      const judged = clusters.map(cluster => ({ cluster, verdict: judgeAssertion(cluster, promise) }))
      const missing = judged.flatMap(({ cluster, verdict }) =>
        verdict.kind === 'undecidable' ? [{ cluster, why: verdict.missing }] : [],
      )
      const nowhere = judged.every(({ verdict }) => verdict.kind === 'elsewhere')
        ? whyNowhere(clusters, promise)
        : undefined
      if (nowhere !== undefined) missing.push({ cluster: clusters[0]!, why: nowhere })
      for (const { cluster, why } of missing)
        yield { at: span, message: `Cannot tell whether "${value}" is kept: ${why}.`, about: [cluster] }
    }
    for (const cluster of clusters) yield* clientsMissing(cluster)
  },
})

/** Why a promise is about none of the clusters; undefined where assertions/names-nothing says it. */
function whyNowhere(clusters: readonly Cluster[], promise: ReadablePromise): string | undefined {
  const things = namedIn(promise)
  const found = (thing: NamedThing) => clusters.map(cluster => existsIn(cluster, thing.unit, thing.name))
  if (clusters.length === 0 || things.some(thing => found(thing).every(exists => exists === 'no'))) return undefined
  const missing = things.find(thing => !found(thing).includes('yes'))
  if (missing) return `no ${missing.unit} "${missing.name}" is in these files`
  return `no cluster has all of ${list(things.map(({ name }) => name))}`
}

/** Workloads at a local level that do not say where their clients are. */
function* clientsMissing({ keyspaces, datacenters }: Cluster): Generator<Report> {
  if (datacenters.length < 2) return
  for (const keyspace of keyspaces)
    for (const { declared, clients, uses, levelsAssumed } of workloadsOf(keyspace)) {
      const local = uses.find(({ level }) => isLocal(level))
      if (!declared || clients.length > 0 || !local) continue
      const level = `${local.level}${levelsAssumed ? ' (assumed)' : ''}`
      yield {
        at: local.span ?? declared.places.get('keyspace') ?? declared.span,
        message: sentences(
          `Cannot tell what ${keyspace.name} survives at ${level}: the workload does not say where its clients are.`,
          say`Add clients: [${datacenters[0]!.name}].`,
        ),
        about: [keyspace],
        concerns: [useOf(keyspace)],
      }
    }
}
