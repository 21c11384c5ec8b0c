/** Builds WireGuard files with made-up keys, for the `#- mesh` directive of fixtures and for tests that vary them. */

/** Key pairs that nobody uses; the private halves spell out that they are examples. */
export const exampleKeys = [
  { private: 'foretellExampleKeyOfDb1///////////////////A=', public: 'aAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=' },
  { private: 'foretellExampleKeyOfDb2///////////////////A=', public: 'kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=' },
  { private: 'foretellExampleKeyOfDb3///////////////////A=', public: '3sfEzNh60T7smAGHBfZCZ2in/L/rCgo3XfmbrjWZSRI=' },
  { private: 'foretellExampleKeyOfDb4///////////////////A=', public: '4gLGmnTYpf3XUb8B/0qhSARByaYM8k0XbHnJtXQTFxk=' },
] as const

/** A hook that sets the key of an interface without PrivateKey: no file tells whose public key is whose. */
export const setKeyHook = 'wg set %i private-key /etc/wireguard/private.key'

/**
 * Lines that take the place of others by their key; `undefined` takes a line away. A value may go on with a mark line.
 */
export type LineOverrides = Readonly<Record<string, string | undefined>>

function formatLines(settings: LineOverrides): string {
  return Object.entries(settings)
    .filter(([, value]) => value !== undefined)
    .map(([key, value]) => `${key} = ${value}\n`)
    .join('')
}

/** `[Interface]` of host `n` (1 to 4): 10.20.1.1n/24 inside, 192.0.2.n outside. */
export function exampleInterface(n: number, overrides: LineOverrides = {}): string {
  return `[Interface]\n${formatLines({ PrivateKey: exampleKeys[n - 1]!.private, Address: `10.20.1.1${n}/24`, ListenPort: '51820', MTU: '1420', ...overrides })}`
}

/** A fixture of one file of these sections. */
export function exampleFile(...sections: readonly string[]): string {
  return ['#- wg0.conf', ...sections].join('\n')
}

/** `[Peer]` for host `n`. */
export function examplePeer(n: number, overrides: LineOverrides = {}): string {
  return `[Peer]\n${formatLines({ PublicKey: exampleKeys[n - 1]!.public, AllowedIPs: `10.20.1.1${n}/32`, Endpoint: `192.0.2.${n}:51820`, PersistentKeepalive: '25', ...overrides })}`
}

/** A file of host `n` whose blocks are those of the others, unless `parts` says otherwise. */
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

/** A mesh of hosts `dbN/wg0.conf`; with `cassandra`, they are the nodes of a healthy cluster of one datacenter. */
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
