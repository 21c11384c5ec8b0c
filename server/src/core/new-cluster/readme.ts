/** The README of a new cluster: what to replace, how to start it for the first time, and what to do next. */

import { isSince } from '../catalog/cassandra-version.ts'
import { formatCqlIdentifier } from '../catalog/cql-keywords.ts'
import { code, joinSentences, msg, numberedList } from '../format/message-template.ts'
import { formatList } from '../format/text-format.ts'
import { formatIpPrefix } from '../ip/ip-network.ts'
import type { Cluster } from '../model/cluster/cluster.ts'
import { authKeyspaceName } from '../model/keyspace/logins.ts'
import type { NewNode } from '../plans/new-node-files.ts'
import { defaultListenPort } from '../plans/new-tunnels.ts'
import { nodetoolCommands } from '../plans/operator-commands.ts'
import { renderMarkdownTable } from '../reports/document.ts'
import { listCmsReplicationFactors } from '../rules/shared/upgrade-requirements.ts'
import { dataFolder } from './cassandra-files.ts'
import { type ClusterDesign, getGatewayName } from './design.ts'

/** Seeds come first, and then one node of each rack before a rack gets its second, as token allocation requires. */
function listStartOrder({ sites }: ClusterDesign): readonly NewNode[] {
  const seeds = sites.flatMap(site => site.seeds)
  return [...seeds, ...sites.flatMap(({ nodes }) => nodes.filter(node => !seeds.includes(node)))]
}

/** `weaknesses` are the failures that the cluster does not survive. */
export function formatReadme(design: ClusterDesign, cluster: Cluster, weaknesses: readonly string[]): string {
  const formatBullets = (items: readonly (string | false)[]) =>
    items.flatMap(item => (item ? `* ${item}` : [])).join('\n')
  return `${[
    `# Cluster ${design.cluster}`,
    `These files configure Apache Cassandra ${design.version}. Each folder in \`hosts\` belongs to one host. Run \`foretell check\` after every edit.`,
    formatHostTable(design),
    ...(weaknesses.length > 0 ? ['## What this design does not survive', formatBullets(weaknesses)] : []),
    '## What to replace',
    formatBullets(listReplacements(design)),
    '## First start',
    numberedList(...listFirstSteps(design, cluster).filter(step => step !== false)),
    '## Next steps',
    formatBullets(listNextSteps(design)),
  ].join('\n\n')}\n`
}

function formatHostTable({ sites, tunnelHosts }: ClusterDesign): string {
  const findTunnel = (host: string) => tunnelHosts.find(({ name }) => name === host)
  const columns = ['Host', 'Datacenter', 'Rack', 'Address', ...(tunnelHosts.length > 0 ? ['Endpoint'] : [])]
  const rows = sites.flatMap(({ name: site, nodes }) => {
    const gateway = findTunnel(getGatewayName(site))
    return [...nodes, ...(gateway ? [{ ...gateway, rack: '' }] : [])].map(({ name, rack, address }) =>
      [name, site, rack, address, findTunnel(name)?.endpoint ?? ''].slice(0, columns.length),
    )
  })
  return renderMarkdownTable(columns, rows)
}

function listReplacements({ network, tunnelHosts }: ClusterDesign): readonly (string | false)[] {
  const examples = tunnelHosts.filter(host => host.isEndpointExample).map(({ name }) => name)
  return [
    examples.length > 0 &&
      joinSentences(
        msg`The [endpoint|endpoints] of ${examples} [is an example|are examples].`,
        'In each `Endpoint` line, put the address at which the other hosts reach that host.',
      ),
    network === 'mesh'
      ? 'The addresses of the nodes exist only inside the tunnels. Change them if one of your networks already uses them.'
      : 'Each node must have the address in the table. Otherwise, change `listen_address`, `rpc_address` and the seed lists.',
    'The racks must fail independently. Put the hosts of each rack in their own availability zone, or on their own power and switch.',
    network !== 'none' && 'If the network between the hosts has an MTU below 1500, lower each `MTU` by the difference.',
    `The data goes to ${code(dataFolder)}.`,
  ]
}

function listFirstSteps(design: ClusterDesign, cluster: Cluster): readonly (string | false)[] {
  const { network, sites, series } = design
  const order = listStartOrder(design)
  const keyspace = formatCqlIdentifier(design.keyspace)
  const cmsFactors = listCmsReplicationFactors(cluster)
  const describeRoutes = ({ name }: (typeof sites)[number]) => {
    const others = sites.filter(site => site.name !== name).map(({ subnet }) => formatIpPrefix(subnet))
    return `In ${name}, route ${formatList(others, others.length)} through ${getGatewayName(name)}.`
  }
  return [
    'Synchronize the clocks of all nodes and clients, for example with chrony. The write with the latest timestamp wins.',
    network !== 'none' &&
      joinSentences(
        `On each ${network === 'mesh' ? 'node' : 'gateway'}, copy its \`wg0.conf\` and \`wg0.key\` to \`/etc/wireguard\`, with mode 0600.`,
        `Open UDP port ${defaultListenPort}, and run \`systemctl enable --now wg-quick@wg0\`.`,
        'Git ignores the keys, so back them up separately.',
      ),
    network === 'gateways' &&
      joinSentences(
        "Give each gateway an address in its datacenter's subnet, and let its firewall forward packets to and from `wg0`.",
        'Then add permanent routes on the nodes or their router.',
        ...sites.map(describeRoutes),
      ),
    'Make sure that every node can reach TCP port 7000 of every other, and that no other host can. Until the passwords are set, open port 9042 only to yourself.',
    joinSentences(
      'On each node, copy its `cassandra.yaml` and `cassandra-rackdc.properties` to the configuration folder of Cassandra.',
      'Delete `cassandra-topology.properties` there, if it exists.',
      'The node must have no data yet. Some packages start Cassandra when they are installed, which creates data under another cluster name.',
    ),
    joinSentences(
      `Start the nodes one at a time, in this order: ${order.map(({ name }) => name).join(', ')}.`,
      `Before you start the next, wait until ${code(nodetoolCommands.status)} shows the node as \`UN\`.`,
    ),
    isSince(series, '6.0') &&
      `Run ${code(`nodetool cms reconfigure ${cmsFactors.join(' ')}`)}. Until then, one node holds the cluster metadata.`,
    joinSentences(
      `Run ${code(`cqlsh ${order[0]!.address} -u cassandra -f schema.cql`)}. The default password is \`cassandra\`.`,
      `Then run ${code(nodetoolCommands.repair(authKeyspaceName))} on each node, one at a time. Logins can fail until you do.`,
    ),
    joinSentences(
      "Create your own superuser with `CREATE ROLE admin WITH SUPERUSER = true AND LOGIN = true AND PASSWORD = '…'`.",
      'Log in as `admin`, and disable the default one with `ALTER ROLE cassandra WITH LOGIN = false AND SUPERUSER = false`.',
    ),
    joinSentences(
      "Create a role for the application with `CREATE ROLE app WITH LOGIN = true AND PASSWORD = '…'`,",
      `${code(`GRANT SELECT ON KEYSPACE ${keyspace} TO app`)} and ${code(`GRANT MODIFY ON KEYSPACE ${keyspace} TO app`)}.`,
    ),
  ]
}

function listNextSteps({ network, sites }: ClusterDesign): readonly (string | false)[] {
  return [
    joinSentences(
      'Configure each client with LOCAL_QUORUM and its local datacenter.',
      sites.length > 1 &&
        'Drivers do not fail over to another datacenter by default, so plan that switch. After it, reads may miss the latest writes.',
      network === 'mesh' && 'A client must be a peer of the mesh: `foretell plan add-site` adds its host.',
    ),
    'Schedule `nodetool repair -full -pr` on every node once a week, at different times. Without repairs, deleted rows can come back after 10 days.',
    joinSentences(
      {
        mesh: 'Only WireGuard encrypts the traffic.',
        gateways: 'WireGuard encrypts only the traffic between the gateways.',
        none: 'No traffic is encrypted.',
      }[network],
      'To enable TLS, follow `foretell plan internode-encryption --to all` and `foretell plan client-encryption --to on`.',
    ),
  ]
}
