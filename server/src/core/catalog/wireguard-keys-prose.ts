/** Descriptions of the keys in a WireGuard configuration file. The wording is original to this project. */

export interface WireGuardKeyDoc {
  readonly key: string
  readonly section: 'Interface' | 'Peer'
  /** The program that reads the key. */
  readonly tool: 'wg' | 'wg-quick'
  readonly description: string
  /** An example value, or a description of one. */
  readonly example: string
  /** The key can be repeated, and its values accumulate. */
  readonly repeatable?: boolean
}

export const wireguardKeyDocs: readonly WireGuardKeyDoc[] = [
  {
    key: 'PrivateKey',
    section: 'Interface',
    tool: 'wg',
    description:
      'Sets the private key of this interface. ' +
      'To keep it out of your repository, load it with `PostUp = wg set %i private-key FILE`.',
    example: 'the output of `wg genkey`',
  },
  {
    key: 'ListenPort',
    section: 'Interface',
    tool: 'wg',
    description:
      'Sets the UDP port on which this host receives packets from its peers. ' +
      'Without ListenPort, WireGuard picks a random port at every start. ' +
      'Peers then have no fixed port to use in their Endpoint. ' +
      'A number above 65535 silently becomes a different port. For example, 70000 becomes 4464.',
    example: '51820',
  },
  {
    key: 'FwMark',
    section: 'Interface',
    tool: 'wg',
    description:
      'Puts a firewall mark on outgoing encrypted packets, for use in routing rules. ' +
      'The value is `off`, a decimal number or a hexadecimal number (`0x…`).',
    example: 'off',
  },
  {
    key: 'Address',
    section: 'Interface',
    tool: 'wg-quick',
    description:
      'Assigns the tunnel addresses of this host, each with its prefix length. Cassandra binds to one of them. ' +
      'wg-quick passes the addresses to ip(8), the Linux `ip` command. ' +
      'So an invalid address causes an error only when you start the interface.',
    example: '10.20.1.11/24',
    repeatable: true,
  },
  {
    key: 'DNS',
    section: 'Interface',
    tool: 'wg-quick',
    description:
      'Sets the DNS servers and search domains that this host uses when the interface is up. ' +
      'This key needs the resolvconf program. ' +
      'Without resolvconf, wg-quick fails and removes the interface.',
    example: '10.20.0.53',
    repeatable: true,
  },
  {
    key: 'MTU',
    section: 'Interface',
    tool: 'wg-quick',
    description:
      'Sets the maximum size of a packet inside the tunnel. ' +
      'Set it to the path MTU minus 60, or minus 80 if the peers connect over IPv6. ' +
      'The path MTU is the maximum packet size on the network between the peers. ' +
      'wg-quick cannot detect the path MTU. Without this key, it uses the MTU of a local link minus 80.',
    example: '1420',
  },
  {
    key: 'Table',
    section: 'Interface',
    tool: 'wg-quick',
    description:
      'Selects the routing table in which wg-quick adds routes for the AllowedIPs. The value is case-sensitive. ' +
      '`auto` uses the main table, but a default route (`/0`) gets its own table. `off` adds no routes. ' +
      'A number selects the routing table with that ID. ' +
      'If you use a number, add a routing rule for that table yourself.',
    example: 'auto',
  },
  {
    key: 'PreUp',
    section: 'Interface',
    tool: 'wg-quick',
    description:
      'Runs this command as root after the interface is created, but before it is configured. ' +
      'With wireguard-tools older than 1.0.20250521, the interface does not exist yet when the command runs.',
    example: 'a shell command, in which `%i` is the interface name',
    repeatable: true,
  },
  {
    key: 'PostUp',
    section: 'Interface',
    tool: 'wg-quick',
    description:
      'Runs this command as root after the interface is up. If the command fails, wg-quick removes the interface.',
    example: 'wg set %i private-key /etc/wireguard/%i.key',
    repeatable: true,
  },
  {
    key: 'PreDown',
    section: 'Interface',
    tool: 'wg-quick',
    description: 'Runs this command as root before the interface goes down.',
    example: 'a shell command, in which `%i` is the interface name',
    repeatable: true,
  },
  {
    key: 'PostDown',
    section: 'Interface',
    tool: 'wg-quick',
    description: 'Runs this command as root after the interface is removed.',
    example: 'a shell command, in which `%i` is the interface name',
    repeatable: true,
  },
  {
    key: 'SaveConfig',
    section: 'Interface',
    tool: 'wg-quick',
    description:
      'Controls whether wg-quick saves the current state to this file when it takes the interface down. ' +
      'With `true`, the file is overwritten, so your comments and edits will be lost.',
    example: 'false',
  },
  {
    key: 'PublicKey',
    section: 'Peer',
    tool: 'wg',
    description:
      'Identifies the peer by its public key, which is derived from the PrivateKey of that peer. ' +
      'Use each key in only one [Peer] section of a file. ' +
      'If a second section repeats the key, the peer loses the AllowedIPs of the first section.',
    example: 'the output of `wg pubkey`',
  },
  {
    key: 'PresharedKey',
    section: 'Peer',
    tool: 'wg',
    description:
      'Sets an additional secret that this host shares with the peer. The secret must be the same on both sides. ' +
      'If only one side sets it, the handshake will fail.',
    example: 'the output of `wg genpsk`',
  },
  {
    key: 'AllowedIPs',
    section: 'Peer',
    tool: 'wg',
    description:
      'Routes traffic for these addresses to this peer. The peer may send only from these addresses. ' +
      'If an address matches several peers, WireGuard uses the peer with the most specific range. ' +
      'If several peers list exactly the same range, the last of them in the file gets it. ' +
      'An address without a prefix length means /32 (IPv4) or /128 (IPv6).',
    example: '10.20.1.12/32',
    repeatable: true,
  },
  {
    key: 'Endpoint',
    section: 'Peer',
    tool: 'wg',
    description:
      'Sets the address and port at which this host contacts the peer. ' +
      'The port is usually the ListenPort of the peer. ' +
      'At least one side of a tunnel needs an Endpoint. A host name is resolved only once, at startup.',
    example: '192.0.2.2:51820',
  },
  {
    key: 'PersistentKeepalive',
    section: 'Peer',
    tool: 'wg',
    description:
      'Sends a keepalive packet to the peer at this interval, in seconds. These packets keep a NAT mapping open. ' +
      'The value 25 is below the common NAT timeout of 30 seconds. ' +
      'Setting this key also makes a restarted host contact the peer immediately.',
    example: '25',
  },
]
