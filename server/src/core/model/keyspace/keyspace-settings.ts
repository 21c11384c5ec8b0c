/**
 * The cassandra.yaml settings that affect keyspace statements, combined over the nodes of a cluster. A setting is
 * unknown if the nodes disagree.
 */

import { memoize } from '../../cache/memoize.ts'
import { type Fact, known, knownValue, unknown } from '../../source/fact.ts'
import type { Cluster } from '../cluster/cluster.ts'
import type { Node } from '../node/node.ts'
import { getBooleanSetting, getClassSetting, getNumberSetting } from '../node/setting.ts'

export interface KeyspaceValidationSettings {
  /** `default_keyspace_rf`, which is 1 if not set. */
  readonly defaultRf: Fact<number>
  readonly transientReplication: Fact<boolean>
  readonly minRfGuardrail: Fact<number>
  readonly maxRfGuardrail: Fact<number>
  readonly simpleStrategyEnabled: Fact<boolean>
  /** Whether authentication is enabled. */
  readonly authEnabled: Fact<boolean>
}

/** Returns the fact if it is the same on all nodes, and an unknown fact otherwise. */
function mergeFacts<T>(name: string, facts: readonly Fact<T>[]): Fact<T> {
  let agreed: Fact<T> | undefined
  for (const fact of facts) {
    if (fact.kind === 'unknown') return fact
    if (agreed && knownValue(agreed) !== knownValue(fact)) return unknown(`${name} differs between nodes`)
    agreed ??= fact
  }
  return agreed ?? unknown('no nodes were found')
}

export const getNodeKeyspaceSettings: (node: Node) => KeyspaceValidationSettings = memoize(node => ({
  defaultRf: getNumberSetting(node, 'default_keyspace_rf', 1),
  transientReplication: getBooleanSetting(node, 'transient_replication_enabled', false),
  minRfGuardrail: getNumberSetting(node, 'minimum_replication_factor_fail_threshold', -1),
  maxRfGuardrail: getNumberSetting(node, 'maximum_replication_factor_fail_threshold', -1),
  simpleStrategyEnabled: getBooleanSetting(node, 'simplestrategy_enabled', true),
  authEnabled: isAuthEnabled(getClassSetting(node, 'authenticator')),
}))

/** Without a cluster, `default_keyspace_rf` is assumed to have its default value of 1. */
const standaloneSettings: KeyspaceValidationSettings = {
  ...createUnknownSettings('no cluster was found'),
  defaultRf: known(1),
}

/** Memoized by cluster, because every keyspace needs these settings. */
const getClusterSettings = memoize((cluster: Cluster) => readSettings(cluster))

export function getKeyspaceRelatedSettings(cluster: Cluster | undefined): KeyspaceValidationSettings {
  return cluster ? getClusterSettings(cluster) : standaloneSettings
}

function readSettings(cluster: Cluster): KeyspaceValidationSettings {
  const nodeWithoutYaml = cluster.nodes.find(node => !node.yaml?.root)
  if (nodeWithoutYaml) return createUnknownSettings(`no cassandra.yaml was found for node ${nodeWithoutYaml.name}`)

  const perNode = cluster.nodes.map(getNodeKeyspaceSettings)
  return {
    defaultRf: mergeFacts(
      'default_keyspace_rf',
      perNode.map(settings => settings.defaultRf),
    ),
    transientReplication: mergeFacts(
      'transient_replication_enabled',
      perNode.map(settings => settings.transientReplication),
    ),
    minRfGuardrail: mergeFacts(
      'minimum_replication_factor_fail_threshold',
      perNode.map(settings => settings.minRfGuardrail),
    ),
    maxRfGuardrail: mergeFacts(
      'maximum_replication_factor_fail_threshold',
      perNode.map(settings => settings.maxRfGuardrail),
    ),
    simpleStrategyEnabled: mergeFacts(
      'simplestrategy_enabled',
      perNode.map(settings => settings.simpleStrategyEnabled),
    ),
    authEnabled: mergeFacts(
      'authenticator',
      perNode.map(settings => settings.authEnabled),
    ),
  }
}

function createUnknownSettings(reason: string): KeyspaceValidationSettings {
  const fact = unknown(reason)
  return {
    defaultRf: fact,
    transientReplication: fact,
    minRfGuardrail: fact,
    maxRfGuardrail: fact,
    simpleStrategyEnabled: fact,
    authEnabled: fact,
  }
}

function isAuthEnabled(authenticator: Fact<string>): Fact<boolean> {
  return authenticator.kind === 'known' ? known(!/AllowAllAuthenticator$/.test(authenticator.value)) : authenticator
}
