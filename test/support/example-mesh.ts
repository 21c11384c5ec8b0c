/** Builds WireGuard files with made-up keys, for the `#- mesh` directive of fixtures and for tests that vary them. */

/** Key pairs that are not in use anywhere. Each private key spells out that it is an example. */
export const exampleKeys = [
  { private: 'foretellExampleKeyOfDb1///////////////////A=', public: 'aAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=' },
  { private: 'foretellExampleKeyOfDb2///////////////////A=', public: 'kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=' },
  { private: 'foretellExampleKeyOfDb3///////////////////A=', public: '3sfEzNh60T7smAGHBfZCZ2in/L/rCgo3XfmbrjWZSRI=' },
  { private: 'foretellExampleKeyOfDb4///////////////////A=', public: '4gLGmnTYpf3XUb8B/0qhSARByaYM8k0XbHnJtXQTFxk=' },
] as const

/**
 * A hook command that sets the key of an interface without PrivateKey, so that no file reveals which host owns which
 * public key.
 */
export const setKeyHook = 'wg set %i private-key /etc/wireguard/private.key'

/**
 * Values that replace the default lines, by key. `undefined` removes the line. A value may be followed by a mark line.
 */
export type LineOverrides = Readonly<Record<string, string | undefined>>

function formatLines(settings: LineOverrides): string {
  return Object.entries(settings)
    .filter(([, value]) => value !== undefined)
    .map(([key, value]) => `${key} = ${value}\n`)
    .join('')
}

/**
 * Returns the `[Interface]` section of host `n` (1 to 4), whose tunnel address is 10.20.1.1n/24 and underlay address is
 * 192.0.2.n.
 */
export function exampleInterface(n: number, overrides: LineOverrides = {}): string {
  return `[Interface]\n${formatLines({ PrivateKey: exampleKeys[n - 1]!.private, Address: `10.20.1.1${n}/24`, ListenPort: '51820', MTU: '1420', ...overrides })}`
}

/** Returns a fixture with a single wg0.conf that consists of the given sections. */
export function exampleFile(...sections: readonly string[]): string {
  return ['#- wg0.conf', ...sections].join('\n')
}

/** Returns a `[Peer]` section for host `n`. */
export function examplePeer(n: number, overrides: LineOverrides = {}): string {
  return `[Peer]\n${formatLines({ PublicKey: exampleKeys[n - 1]!.public, AllowedIPs: `10.20.1.1${n}/32`, Endpoint: `192.0.2.${n}:51820`, PersistentKeepalive: '25', ...overrides })}`
}

/**
 * Returns the configuration file of host `n`, with a `[Peer]` section for every other host. A peer that `overrides`
 * maps to `undefined` is omitted.
 */
export function exampleHostConfig(
  n: number,
  hostCount: number,
  overrides: {
    readonly interface?: LineOverrides
    readonly peers?: Readonly<Record<number, LineOverrides | undefined>>
  } = {},
): string {
  const peers = Array.from({ length: hostCount }, (_, i) => i + 1).filter(peer => peer !== n)
  const peerSections = peers.flatMap(peer =>
    overrides.peers && peer in overrides.peers && !overrides.peers[peer]
      ? []
      : [examplePeer(peer, overrides.peers?.[peer])],
  )
  return [exampleInterface(n, overrides.interface), ...peerSections].join('\n')
}

type HostOverrides = Parameters<typeof exampleHostConfig>[2]

/**
 * Returns a fixture with a mesh of hosts in `dbN/wg0.conf`. With `withCluster`, the hosts are also the nodes of a
 * healthy single-datacenter cluster.
 */
export function exampleMesh(
  hostCount: number,
  overrides: Readonly<Record<number, HostOverrides>> = {},
  withCluster = false,
): string {
  const files = Array.from(
    { length: hostCount },
    (_, i) =>
      `#- ${withCluster ? 'dc1/' : ''}db${i + 1}/wg0.conf\n${exampleHostConfig(i + 1, hostCount, overrides[i + 1])}`,
  )
  return `${withCluster ? `#- cluster: 1x${hostCount}\n` : ''}${files.join('')}`
}
