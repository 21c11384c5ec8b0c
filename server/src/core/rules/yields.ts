/** To which findings several rules give way, by their reason. */
import type { Supersession } from './rule.ts'

/** Whatever counts nodes or racks of a datacenter, or compares names, is wrong as long as the names are. */
export const locationNameRules: readonly Supersession[] = [
  { rule: 'snitch/simple-in-multi-datacenter', sharing: 'datacenter' },
  { rule: 'snitch/missing-dc-or-rack', sharing: 'datacenter' },
  { rule: 'syntax/properties-trailing-comment', sharing: 'datacenter' },
  { rule: 'syntax/properties-trailing-comment', sharing: 'rack' },
  { rule: 'topology/names-nearly-equal', sharing: 'datacenter' },
  { rule: 'topology/names-nearly-equal', sharing: 'rack' },
]

/** Two ends that do not know each other have no settings in common that could be compared. */
export const unmatchedPeerRules: readonly Supersession[] = [
  { rule: 'mesh/wrong-public-key', sharing: 'tunnel' },
  { rule: 'mesh/one-sided-peer', sharing: 'tunnel' },
]

/** What a peer lost to another one is not missing by itself. */
export const prefixConflictRules: readonly Supersession[] = [
  { rule: 'wireguard/stolen-prefix', sharing: 'peer' },
  { rule: 'wireguard/repeated-peer', sharing: 'peer' },
]

/** A node that announces itself as everybody's own host reaches nobody, whatever else is written. */
export const loopbackRule: Supersession = {
  rule: 'identity/loopback-in-cluster',
  sharing: 'node',
  minSeverity: 'warning',
}

/** A value that Cassandra refuses is not weighed. */
export const outOfRangeRule: Supersession = { rule: 'settings/out-of-range', sharing: 'setting' }

/** A broken promise names the loss by itself. */
export const failedAssertionRule: Supersession = { rule: 'assertions/failed', sharing: 'use' }

/** A difference is not the cause where the value itself, or the node's place in the cluster, is wrong. */
export const driftRootCauseRules: readonly Supersession[] = [
  { rule: '*', sharing: 'setting', minSeverity: 'warning' },
  { rule: 'identity/cluster-name-differs', sharing: 'node' },
  { rule: 'identity/partitioner-differs', sharing: 'node' },
  { rule: 'identity/duplicate-address', sharing: 'node' },
]

/** A setting that stands there misspelt is not missing. */
export const misspelledKeyRule: Supersession = { rule: 'settings/unknown-key', sharing: 'setting' }

/** What the shipped files say is not the cause where the image's entry point never wrote into them. */
export const entrypointBypassedRule: Supersession = { rule: 'deploy/entry-point-bypassed', sharing: 'node' }

/** Told only of an edit: nodes keep the tokens that they have, and what the new ones would come to is nobody's ring. */
export const ignoredEditRule: Supersession = { rule: 'change/ignored-edit', sharing: 'datacenter' }

/** Told only of an edit that brings nodes: they come one after another, and until the last one the ring is uneven. */
export const nodeJoiningRule: Supersession = { rule: 'change/node-joining', sharing: 'datacenter' }
