/** The kinds of things that can fail. Tables and switches over them are exhaustive. */

/** In the order of the scorecard. */
export const failureKinds = ['node', 'rack', 'zone', 'datacenter', 'link', 'gateway', 'tunnel'] as const
export type FailureKind = (typeof failureKinds)[number]

export type ByFailureKind<T> = { readonly [K in FailureKind]: T }

export const mapFailureKinds = <T>(compute: (kind: FailureKind) => T): ByFailureKind<T> =>
  Object.fromEntries(failureKinds.map(kind => [kind, compute(kind)])) as ByFailureKind<T>

/** Tunnels and gateways exist only in a WireGuard mesh. */
export const isMeshKind = (kind: string): kind is 'tunnel' | 'gateway' => kind === 'tunnel' || kind === 'gateway'

/** The name of each kind in a resilience row. Zones and links have no cut sets, and are simulated instead. */
export const cutSetKinds = {
  node: 'nodes',
  rack: 'racks',
  zone: undefined,
  datacenter: 'datacenters',
  link: undefined,
  tunnel: 'tunnels',
  gateway: 'gateways',
} as const satisfies ByFailureKind<string | undefined>
