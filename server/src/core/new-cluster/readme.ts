/** The README of a new cluster: what to replace, how to start it for the first time, and what to do next. */

import { isSince } from '../catalog/cassandra-version.ts'
import { code, joinSentences, numberedList } from '../format/message-template.ts'
import { formatRepair } from '../format/nodetool-phrases.ts'
import type { Cluster } from '../model/cluster/cluster.ts'
import type { Procedure } from '../plans/procedure.ts'
import { addNodeProcedure } from '../plans/procedures/add-node.ts'
import { addSiteProcedure } from '../plans/procedures/add-site.ts'
import { clientEncryptionProcedure } from '../plans/procedures/client-encryption.ts'
import { internodeEncryptionProcedure } from '../plans/procedures/internode-encryption.ts'
import { renderMarkdownTable } from '../reports/document.ts'
import { dataFolder } from './cassandra-files.ts'
import { type ClusterDesign, getGatewayName } from './design.ts'
import { checklistHeading, listFirstStart, stepsHeading } from './first-start.ts'
import { listDropIns, reloadCommand } from './systemd-files.ts'

/** `weaknesses` are the failures that the cluster does not survive. */
export function formatReadme(design: ClusterDesign, cluster: Cluster, weaknesses: readonly string[]): string {
  const formatBullets = (items: readonly (string | false)[]) =>
    items.flatMap(item => (item ? `* ${item}` : [])).join('\n')
  const dropIns = listDropIns(design).map(({ path }) => path)
  const { checklist, steps } = listFirstStart(cluster, dropIns, String)

  return `${[
    `# Cluster ${design.cluster}`,
    `These files configure Apache Cassandra ${design.version}. Each folder in \`hosts\` belongs to one host.`,
    joinSentences(
      'Foretell checks every edit: see the Problems panel in VS Code, or run `foretell check`.',
      'To open a plan that this page names, run *Foretell: Plan a Change* in the Command Palette and select it, or use its command.',
    ),
    formatHostTable(design),
    ...(weaknesses.length > 0 ? ['## What this design does not survive', formatBullets(weaknesses)] : []),
    '## What to replace',
    formatBullets(listReplacements(design)),
    '## First start',
    checklistHeading,
    formatBullets(checklist),
    stepsHeading,
    numberedList(...steps),
    ...(design.network === 'none' ? [] : reloadSection),
    '## Next steps',
    formatBullets(listNextSteps(design)),
  ].join('\n\n')}\n`
}

const reloadSection: readonly string[] = [
  '## Reloading a tunnel',
  joinSentences(
    'After you change the peers in `wg0.conf`, run `systemctl reload wg-quick@wg0`, but only on a host that has the drop-in.',
    'Without it, a reload removes the private key and stops every tunnel of the host. The drop-in runs this command, which also restores a lost key:',
  ),
  `\`\`\`sh\n${reloadCommand}\n\`\`\``,
  'A reload adds no routes, and changes neither `Address` nor `MTU`. The plans have the commands for those.',
]

function formatHostTable({ datacenters, tunnelHosts }: ClusterDesign): string {
  const findTunnel = (host: string) => tunnelHosts.find(({ name }) => name === host)
  // An example would stay in the table when the files get the real endpoint.
  const hasEndpoints = tunnelHosts.length > 0 && !tunnelHosts.some(host => host.isEndpointExample)
  const columns = ['Host', 'Datacenter', 'Rack', 'Address', ...(hasEndpoints ? ['Endpoint'] : [])]
  const rows = datacenters.flatMap(({ name: datacenter, nodes }) => {
    const gateway = findTunnel(getGatewayName(datacenter))
    return [...nodes, ...(gateway ? [{ ...gateway, rack: '' }] : [])].map(({ name, rack, address }) =>
      [name, datacenter, rack, address, findTunnel(name)?.endpoint ?? ''].slice(0, columns.length),
    )
  })
  return renderMarkdownTable(columns, rows)
}

function listReplacements({ network, series }: ClusterDesign): readonly (string | false)[] {
  return [
    joinSentences(
      network === 'mesh'
        ? 'The addresses of the nodes exist only inside the tunnels. None of your networks may use them.'
        : 'Each node must have the address in the table.',
      'To use others, it is easiest to create the cluster again with your subnets.',
      'Or change `listen_address`, `rpc_address` and `seeds` in every `cassandra.yaml`,',
      network === 'mesh' && '`Address` and `AllowedIPs` in every `wg0.conf`,',
      network === 'gateways' && "`AllowedIPs` in each gateway's `wg0.conf`,",
      `and the ${network === 'gateways' ? 'routes and ' : ''}commands on this page.`,
    ),
    network === 'gateways' &&
      joinSentences(
        'The addresses of the gateways exist only inside the tunnels.',
        'If one of your networks uses them, change `Address` and `AllowedIPs` in every `wg0.conf`.',
      ),
    'The racks must fail independently. Put the hosts of each rack in their own availability zone, or on their own power and switch.',
    network !== 'none' &&
      'If the network between the hosts has an MTU below 1500, lower each `MTU` by the difference, and set `underlayMtu` in foretell.yaml.',
    `The data goes to ${code(dataFolder)}.`,
    joinSentences(
      "These files set no heap size, so Cassandra derives one from the host's memory.",
      'If other programs share the host, set `MAX_HEAP_SIZE` in `cassandra-env.sh`, as the comments in that file describe.',
    ),
    isSince(series, '5.0') &&
      joinSentences(
        'For new clusters, Apache also ships `cassandra_latest.yaml`, which enables newer features, such as trie memtables.',
        'To use them, copy their settings into every `cassandra.yaml`. Do not replace the whole file, because that would drop your addresses and seeds.',
      ),
  ]
}

/** The editor lists a plan by its summary, and the command line by its name. */
const describePlan = ({ name, summary }: Procedure, options: string): string =>
  `*${summary}* (${code(`foretell plan ${name} ${options}`)})`

function listNextSteps({ network, datacenters }: ClusterDesign): readonly (string | false)[] {
  return [
    joinSentences(
      'Configure each client with LOCAL_QUORUM and its local datacenter.',
      datacenters.length > 1 &&
        joinSentences(
          'Drivers do not fail over to another datacenter by default, so plan that switch. After it, reads may miss the latest writes.',
          `Switch back only when the hints are delivered. If the outage lasted more than 3 hours, first run ${formatRepair({ on: 'each node that was down' })}.`,
        ),
    ),
    network === 'mesh' &&
      `A client must be a peer of the mesh. For its host, follow ${describePlan(addSiteProcedure, '--dc DATACENTER --new NAME=ADDRESS,,ENDPOINT')}.`,
    `To grow the cluster, follow ${describePlan(addNodeProcedure, `--dc DATACENTER --new NAME=ADDRESS,RACK${network === 'mesh' ? ',ENDPOINT' : ''}`)}.`,
    'Schedule `nodetool repair -full -pr` on every node once a week, at different times. Without repairs, deleted rows can come back after 10 days.',
    joinSentences(
      'Schedule backups, because a wrong DELETE or DROP reaches every replica.',
      'Run `nodetool snapshot -t NAME` on every node, copy the snapshots to another machine, and then free their space with `nodetool clearsnapshot -t NAME`.',
      'Try a restore before you need one.',
    ),
    joinSentences(
      {
        mesh: 'Only WireGuard encrypts the traffic.',
        gateways: 'WireGuard encrypts only the traffic between the gateways.',
        none: 'No traffic is encrypted.',
      }[network],
      `To enable TLS, follow ${describePlan(internodeEncryptionProcedure, '--to all')} and ${describePlan(clientEncryptionProcedure, '--to on')}.`,
    ),
  ]
}
