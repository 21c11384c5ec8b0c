/**
 * Settings of cassandra.yaml that decide about keyspace statements, as the nodes of a cluster have them; unknown where
 * they differ.
 */

import { memo } from '../../cache/memo.ts'
import { type Fact, known, knownValue, unknown } from '../../source/fact.ts'
import type { Cluster } from '../cluster/cluster.ts'
import type { Node } from '../node/node.ts'
import { booleanSetting, classSetting, numberSetting } from '../node/setting.ts'

export interface KeyspaceSettings {
  /** `default_keyspace_rf`; 1 when nobody sets it. */
  readonly defaultFactor: Fact<number>
  readonly transientReplication: Fact<boolean>
  readonly minimumFactorFail: Fact<number>
  readonly maximumFactorFail: Fact<number>
  readonly simpleStrategyEnabled: Fact<boolean>
  /** A login is required. */
  readonly loginRequired: Fact<boolean>
}

/** The fact where it is the same on all nodes, else unknown. */
function shared<T>(name: string, facts: readonly Fact<T>[]): Fact<T> {
  let agreed: Fact<T> | undefined
  for (const fact of facts) {
    if (fact.kind === 'unknown') return fact
    if (agreed && knownValue(agreed) !== knownValue(fact)) return unknown(`${name} differs between nodes`)
    agreed ??= fact
  }
  return agreed ?? unknown('no node is known')
}

export const keyspaceSettingsOfNode: (node: Node) => KeyspaceSettings = memo(node => ({
  defaultFactor: numberSetting(node, 'default_keyspace_rf', 1),
  transientReplication: booleanSetting(node, 'transient_replication_enabled', false),
  minimumFactorFail: numberSetting(node, 'minimum_replication_factor_fail_threshold', -1),
  maximumFactorFail: numberSetting(node, 'maximum_replication_factor_fail_threshold', -1),
  simpleStrategyEnabled: booleanSetting(node, 'simplestrategy_enabled', true),
  loginRequired: loginRequiredBy(classSetting(node, 'authenticator')),
}))

/** Alone, a statement is taken to run where default_keyspace_rf is 1, as it is shipped. */
const withoutCluster: KeyspaceSettings = { ...allUnknown('no cluster is known'), defaultFactor: known(1) }

/** Remembered by cluster: every keyspace asks. */
const settingsOfCluster = memo((cluster: Cluster) => readSettings(cluster))

export function keyspaceSettings(cluster: Cluster | undefined): KeyspaceSettings {
  return cluster ? settingsOfCluster(cluster) : withoutCluster
}

function readSettings(cluster: Cluster): KeyspaceSettings {
  const without = cluster.nodes.find(node => !node.yaml?.root)
  if (without) return allUnknown(`no cassandra.yaml of ${without.name} is here`)
  const own = cluster.nodes.map(keyspaceSettingsOfNode)
  return {
    defaultFactor: shared(
      'default_keyspace_rf',
      own.map(each => each.defaultFactor),
    ),
    transientReplication: shared(
      'transient_replication_enabled',
      own.map(each => each.transientReplication),
    ),
    minimumFactorFail: shared(
      'minimum_replication_factor_fail_threshold',
      own.map(each => each.minimumFactorFail),
    ),
    maximumFactorFail: shared(
      'maximum_replication_factor_fail_threshold',
      own.map(each => each.maximumFactorFail),
    ),
    simpleStrategyEnabled: shared(
      'simplestrategy_enabled',
      own.map(each => each.simpleStrategyEnabled),
    ),
    loginRequired: shared(
      'authenticator',
      own.map(each => each.loginRequired),
    ),
  }
}

function allUnknown(why: string): KeyspaceSettings {
  const fact = unknown(why)
  return {
    defaultFactor: fact,
    transientReplication: fact,
    minimumFactorFail: fact,
    maximumFactorFail: fact,
    simpleStrategyEnabled: fact,
    loginRequired: fact,
  }
}

function loginRequiredBy(authenticator: Fact<string>): Fact<boolean> {
  return authenticator.kind === 'known' ? known(!/AllowAllAuthenticator$/.test(authenticator.value)) : authenticator
}
