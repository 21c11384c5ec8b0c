/** Descriptions of the WireGuard keys in a .netdev file. The wording is original to this project. */

type KeyDescriptions = Readonly<Record<string, string>>

const routeKeys = (scope: string): KeyDescriptions => ({
  RouteTable:
    `Adds routes for the AllowedIPs of ${scope} to this routing table, such as \`main\`. ` +
    'Without this key, systemd-networkd adds no such routes. The key needs systemd 250 or later.',
  RouteMetric: 'Sets the priority of the routes that `RouteTable` adds. A route with a lower number is preferred.',
})

export const netdevKeyDocs: ReadonlyMap<string, KeyDescriptions> = new Map([
  [
    'NetDev',
    {
      Name:
        'Sets the name of the interface. ' +
        'The addresses of the interface come from the .network file that matches this name.',
      Kind: 'Sets the type of the device. Use `wireguard` for a WireGuard interface.',
      MTUBytes: 'Sets the MTU of the interface. The default is 1420, regardless of the MTU of the underlying link.',
      Description: 'Describes the device. The text has no effect.',
    },
  ],
  [
    'WireGuard',
    {
      PrivateKey: 'Sets the private key of this interface. To keep it out of your repository, use `PrivateKeyFile`.',
      PrivateKeyFile:
        'Sets the absolute path of a file with the private key. The user `systemd-network` must be able to read it.',
      ListenPort:
        'Sets the UDP port on which this host receives packets from its peers. ' +
        'If it is not set or is `auto`, the port is random. Peers then have no fixed port to use in their Endpoint.',
      FirewallMark: 'Puts a firewall mark on outgoing encrypted packets, for use in routing rules.',
      ...routeKeys('every peer'),
    },
  ],
  [
    'WireGuardPeer',
    {
      PublicKey: 'Identifies the peer by its public key, which `wg pubkey` prints.',
      PublicKeyFile: 'Sets the absolute path of a file with the public key of the peer.',
      PresharedKey: 'Sets an additional symmetric key, which must be the same on both ends. Prefer `PresharedKeyFile`.',
      PresharedKeyFile: 'Sets the absolute path of a file with the preshared key.',
      AllowedIPs:
        'Routes traffic for these addresses to this peer. The peer may send only from these addresses. ' +
        'Unlike wg-quick, systemd-networkd adds them to a routing table only if `RouteTable` is set.',
      Endpoint:
        'Sets the address or host name of the peer, and its port. At least one end of a tunnel needs an Endpoint.',
      PersistentKeepalive:
        'Sets the interval between keepalive packets, in seconds. Behind NAT or a stateful firewall, use 25.',
      ...routeKeys('this peer'),
    },
  ],
])
