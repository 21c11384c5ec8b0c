/** Supersessions that several rules list in `supersededBy`, grouped by root cause. */
import type { Supersession } from '../rule.ts'

/** Node counts, rack counts and name comparisons are unreliable as long as datacenter or rack names are wrong. */
export const supersededByLocationName: readonly Supersession[] = [
  { rule: 'live/false-datacenter', sharing: 'datacenter' },
  { rule: 'snitch/simple-in-multi-datacenter', sharing: 'datacenter' },
  { rule: 'snitch/missing-dc-or-rack', sharing: 'datacenter' },
  { rule: 'syntax/properties-trailing-comment', sharing: 'datacenter' },
  { rule: 'syntax/properties-trailing-comment', sharing: 'rack' },
  { rule: 'topology/names-nearly-equal', sharing: 'datacenter' },
  { rule: 'topology/names-nearly-equal', sharing: 'rack' },
]

/** Two interfaces that do not list each other as peers have no shared settings to compare. */
export const supersededByUnmatchedPeer: readonly Supersession[] = [
  { rule: 'mesh/wrong-public-key', sharing: 'tunnel' },
  { rule: 'mesh/one-sided-peer', sharing: 'tunnel' },
]

/** A broken route names the nodes that are cut off, and its fix also adds the networks behind the peer. */
export const supersededByBrokenRoute: readonly Supersession[] = [
  { rule: 'reach/broken-route', sharing: 'tunnel' },
  { rule: 'change/route-removed', sharing: 'tunnel', minSeverity: 'warning' },
]

/** A prefix that a peer lacks because another peer overrides it is not a separate problem. */
export const supersededByPrefixConflict: readonly Supersession[] = [
  { rule: 'wireguard/stolen-prefix', sharing: 'peer' },
  { rule: 'wireguard/repeated-peer', sharing: 'peer' },
]

/** A node that broadcasts a loopback address is unreachable, regardless of its other settings. */
export const supersededByLoopback: Supersession = {
  rule: 'identity/loopback-in-cluster',
  sharing: 'node',
  minSeverity: 'warning',
}

/** A value that Cassandra rejects needs no further analysis. */
export const supersededByOutOfRange: Supersession = { rule: 'settings/out-of-range', sharing: 'setting' }

/** A malformed address or seed that keeps the node from starting is all that matters about its setting. */
export const supersededByMalformedAddress: Supersession = {
  rule: 'settings/malformed-address',
  sharing: 'setting',
  minSeverity: 'error',
}

/** A failed assertion already names the failure. */
export const supersededByFailedAssertion: Supersession = { rule: 'assertions/failed', sharing: 'use', restates: true }

/**
 * A difference between nodes is not the root cause if the value itself or the node's identity in the cluster is wrong.
 */
export const supersededByDriftRootCause: readonly Supersession[] = [
  { rule: '*', sharing: 'setting', minSeverity: 'warning' },
  { rule: 'identity/cluster-name-differs', sharing: 'node' },
  { rule: 'identity/partitioner-differs', sharing: 'node' },
  { rule: 'identity/duplicate-address', sharing: 'node' },
]

/** A setting that is present but misspelled is not missing. */
export const supersededByMisspelledKey: Supersession = { rule: 'settings/unknown-key', sharing: 'setting' }

/** The values in the default files are not the root cause if the image's entrypoint never wrote to those files. */
export const supersededByEntrypointBypassed: Supersession = { rule: 'deploy/entry-point-bypassed', sharing: 'node' }

/**
 * Applies only when revisions are compared. Nodes keep their existing tokens, so the ring that the new settings
 * describe will never exist.
 */
export const supersededByIgnoredEdit: Supersession = { rule: 'change/ignored-edit', sharing: 'datacenter' }

/**
 * Applies only to an edit that adds nodes. They join one at a time, and the ring is uneven until the last one has
 * joined.
 */
export const supersededByNodeJoining: Supersession = { rule: 'change/node-joining', sharing: 'datacenter' }
