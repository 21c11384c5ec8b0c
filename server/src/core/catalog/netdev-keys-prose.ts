/** Descriptions of the WireGuard keys in a .netdev file. The wording is original to this project. */

type KeyDescriptions = Readonly<Record<string, string>>

const routeKeys = (scope: string): KeyDescriptions => ({
  RouteTable:
    `The routing table that gets a route for each prefix in the AllowedIPs of ${scope}, such as \`main\`. ` +
    'Without it, systemd-networkd adds no such routes. Requires systemd 250.',
  RouteMetric: 'The priority of the routes that `RouteTable` adds. A lower number wins.',
})

export const netdevKeyDocs: ReadonlyMap<string, KeyDescriptions> = new Map([
  [
    'NetDev',
    {
      Name: 'The name of the interface. Its addresses come from a .network file that matches this name.',
      Kind: 'The type of the device, which is `wireguard` for a WireGuard interface.',
      MTUBytes: 'The MTU of the interface. The default is 1420, whatever the MTU of the underlying link.',
      Description: 'A description of the device. It has no effect.',
    },
  ],
  [
    'WireGuard',
    {
      PrivateKey: 'The private key of this interface. To keep it out of your repository, use `PrivateKeyFile`.',
      PrivateKeyFile:
        'The absolute path of a file with the private key. The user `systemd-network` must be able to read it.',
      ListenPort:
        'The UDP port on which this host receives packets from its peers. ' +
        'If it is not set or is `auto`, the port is random, so no peer can use it in an Endpoint.',
      FirewallMark: 'A firewall mark on outgoing encrypted packets, for use in routing rules.',
      ...routeKeys('every peer'),
    },
  ],
  [
    'WireGuardPeer',
    {
      PublicKey: 'The public key of the peer, as printed by `wg pubkey`.',
      PublicKeyFile: 'The absolute path of a file with the public key of the peer.',
      PresharedKey: 'An additional symmetric key, which must be the same on both ends. Prefer `PresharedKeyFile`.',
      PresharedKeyFile: 'The absolute path of a file with the preshared key.',
      AllowedIPs:
        'WireGuard sends traffic for these addresses to this peer. The peer may send only from these addresses. ' +
        'Unlike wg-quick, systemd-networkd adds routes for them only if `RouteTable` is set.',
      Endpoint: 'The address or host name of the peer, and its port. At least one end of a tunnel needs an Endpoint.',
      PersistentKeepalive: 'The interval of keepalive packets in seconds. Behind NAT or a stateful firewall, use 25.',
      ...routeKeys('this peer'),
    },
  ],
])
