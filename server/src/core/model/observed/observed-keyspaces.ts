/** Converts the keyspaces of saved output into keyspaces of the model. */

import { findSystemKeyspace, replicatedSystemKeyspaces } from '../../catalog/cql-replication.ts'
import { absent, type Fact, known, unknown } from '../../source/fact.ts'
import type { Located } from '../../source/span.ts'
import { isInternalKeyspace } from '../../syntax/cql/schema-dump.ts'
import type { KeyspaceRecord } from '../../syntax/saved-output/saved-output.ts'
import type { CqlReplication, CqlReplicationFactor } from '../../validation/cql/replication.ts'
import type { Cluster, Keyspace } from '../cluster/cluster.ts'
import { gatherKeyspaces } from '../keyspace/gather-keyspaces.ts'
import { noContents } from '../keyspace/keyspace-contents.ts'
import type { SelectedKeyspaces } from '../keyspace/scripted-operations.ts'
import { toKeyspaceName } from '../names.ts'

/** Lists the observed keyspaces whose replication an operator controls. */
export const listObservedKeyspaces = (cluster: Cluster): readonly Keyspace[] =>
  toKeyspaces(cluster.observed?.keyspaces ?? [], cluster, cluster.version)

/** Lists the keyspaces that belong to no cluster: those of schema files, and any others that saved output lists. */
export function listStandaloneKeyspaces(
  schemas: Cluster['schemas'],
  records: readonly KeyspaceRecord[],
  version: Cluster['version'],
  selected: SelectedKeyspaces,
): readonly Keyspace[] {
  const declared = gatherKeyspaces(schemas, undefined, version, { selected })
  const others = records.filter(({ name }) => !declared.some(keyspace => keyspace.name === name.value))
  return [...declared, ...toKeyspaces(others, undefined, version)]
}

function toKeyspaces(
  records: readonly KeyspaceRecord[],
  cluster: Cluster | undefined,
  version: Cluster['version'],
): readonly Keyspace[] {
  return records
    .filter(({ name }) => !isInternalKeyspace(name.value) || replicatedSystemKeyspaces.includes(name.value))
    .map(record => ({
      kind: 'keyspace',
      name: toKeyspaceName(record.name.value),
      nameSpan: record.name.span,
      statement: record.span,
      replication: toReplication(record),
      durableWrites:
        record.durableWrites === undefined
          ? unknown('the saved output does not show it')
          : known(record.durableWrites, record.span),
      ...noContents,
      scripts: [],
      isSystem: findSystemKeyspace(record.name.value, version.series) !== undefined,
      isObserved: true,
      statements: [],
      refusedDrops: [],
      cluster,
      version,
    }))
}

function toReplication({ strategy, options, span }: KeyspaceRecord): CqlReplication {
  const defaultFactor = options.find(({ key }) => key.value === 'replication_factor')
  switch (strategy.value) {
    case 'SimpleStrategy':
      return { kind: 'simple', rf: defaultFactor ? parseFactor(defaultFactor.value) : absent, span }
    case 'NetworkTopologyStrategy': {
      const factors = options
        .filter(option => option !== defaultFactor)
        .map(({ key, value }) => ({ datacenter: key, rf: parseFactor(value) }))
      return { kind: 'network-topology', factors, otherDatacenters: absent, span }
    }
    case 'LocalStrategy':
      return { kind: 'local', span }
    default:
      return { kind: 'unrecognised', className: strategy.value, span }
  }
}

function parseFactor({ value, span }: Located<string>): Fact<CqlReplicationFactor> {
  const match = /^(\d{1,9})(?:\/(\d{1,9}))?$/.exec(value)
  return match
    ? known({ total: Number(match[1]), transient: Number(match[2] ?? 0) }, span)
    : unknown('its replication factor is not a number', span)
}
