/** Where foretell.yaml lets a keyspace have replicas. Rules, fixes, remedies and plans all ask here. */

import { memoize } from '../../cache/memoize.ts'
import { findSystemKeyspace } from '../../catalog/cql-replication.ts'
import { msg } from '../../format/message-template.ts'
import { formatRepair } from '../../format/nodetool-phrases.ts'
import { parseAssertion, type ResidencyAssertion } from '../../project-config/assertion.ts'
import type { ProjectConfig } from '../../project-config/project-config.ts'
import { type Cluster, hasKnownNodes } from '../cluster/cluster.ts'
import { isDevelopmentCluster } from '../cluster/single-node.ts'
import { isDevelopmentKeyspace } from './map-replicas.ts'

/** A keyspace by its name. Without a cluster, it needs the foretell.yaml that applies to its script. */
export interface ResidentKeyspace {
  readonly name: string
  readonly cluster: Cluster | undefined
  readonly config?: ProjectConfig | undefined
}

const listResidencies = memoize(({ assertions }: ProjectConfig): readonly ResidencyAssertion[] =>
  assertions.map(parseAssertion).filter(assertion => assertion.kind === 'stored only in'),
)

export const isAllowedBy = ({ datacenters }: ResidencyAssertion, datacenter: string): boolean =>
  datacenters.some(({ value }) => value === datacenter)

/** Beside the real cluster, a container or a schema for developers holds none of the real data. */
export function coversKeyspace({ keyspace }: ResidencyAssertion, { name, cluster }: ResidentKeyspace): boolean {
  if (keyspace ? keyspace.value !== name : findSystemKeyspace(name, cluster?.version.series ?? '5.0')) return false
  if (!cluster) return true
  return !hasKnownNodes(cluster)
    ? cluster.isOnlyCluster || !cluster.keyspaces.some(other => other.name === name && isDevelopmentKeyspace(other))
    : !isDevelopmentCluster(cluster)
}

function listOwnResidencies(keyspace: ResidentKeyspace): readonly ResidencyAssertion[] {
  const config = keyspace.cluster?.config ?? keyspace.config
  return config ? listResidencies(config).filter(assertion => coversKeyspace(assertion, keyspace)) : []
}

export const hasResidency = (keyspace: ResidentKeyspace): boolean => listOwnResidencies(keyspace).length > 0

export const mayStoreIn = (keyspace: ResidentKeyspace, datacenter: string): boolean =>
  listOwnResidencies(keyspace).every(assertion => isAllowedBy(assertion, datacenter))

type Factors = Iterable<readonly [datacenter: string | undefined, rf: number | undefined]>

export interface ResidencyBreach {
  readonly keyspace: string
  /** The datacenters that must not get the replicas. */
  readonly outside: readonly string[]
  readonly allowed: readonly string[]
}

/** Checks a change of the replication. Replicas that a datacenter already has may stay, so that they can be removed. */
export function findResidencyBreach(
  keyspace: ResidentKeyspace,
  after: Factors,
  before: Factors = [],
): ResidencyBreach | undefined {
  const [first] = listOwnResidencies(keyspace)
  if (!first) return undefined
  const present = new Map(before)
  const outside = [...after].flatMap(([name, rf = 0]) =>
    name !== undefined && rf > (present.get(name) ?? 0) && !mayStoreIn(keyspace, name) ? name : [],
  )
  const allowed = first.datacenters.map(({ value }) => value).filter(name => mayStoreIn(keyspace, name))
  return outside.length > 0 ? { keyspace: keyspace.name, outside, allowed } : undefined
}

/** Checks for replicas in all of these datacenters. */
export const findBreachIn = (keyspace: ResidentKeyspace, datacenters: readonly string[]): ResidencyBreach | undefined =>
  findResidencyBreach(
    keyspace,
    datacenters.map(name => [name, 1]),
  )

/** Returns a clause that can follow "because". */
export const describeResidency = ({ keyspace, allowed, outside }: ResidencyBreach): string =>
  allowed.length > 0
    ? msg`foretell.yaml asserts that keyspace ${keyspace} is stored only in ${allowed}`
    : msg`foretell.yaml keeps keyspace ${keyspace} out of ${outside}`

/** A direct switch to the allowed datacenters would lose the rows that only the others have. */
export const adviseOnSimpleResidency = ({ outside, allowed }: ResidencyBreach): string =>
  msg`If the keyspace is not deployed yet, use NetworkTopologyStrategy with only ${allowed}. Otherwise some rows may be only in ${outside}: suspend the assertion, change the strategy, run ${formatRepair()}, and only then remove ${outside} from the map`
