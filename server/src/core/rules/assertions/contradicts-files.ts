import { nameCommand } from '../../format/commands.ts'
import { joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { pluralize } from '../../format/text-format.ts'
import { normalizeIpAddress } from '../../ip/ip-network.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { missingEntity, settingEntity } from '../../model/entity.ts'
import { listStatedConflicts } from '../../model/members/stated-conflicts.ts'
import type { RackFileConflict, StatedConflict } from '../../model/members/stated-outcome.ts'
import type { Node } from '../../model/node/node.ts'
import type { Fact } from '../../source/fact.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import type { Located } from '../../source/span.ts'
import { defineRule, type Violation } from '../rule.ts'

export default defineRule({
  id: 'assertions/contradicts-files',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'value in foretell.yaml that differs from the other files',
  description:
    'Reports nodes, racks, addresses, replication or authentication in foretell.yaml that the other files contradict, ' +
    'and a shared rack file that differs from foretell.yaml or saved output.',
  rationale: joinSentences(
    'Foretell ignores the value in foretell.yaml, because hosts, deployments, scripts and saved output take precedence.',
    'The line in foretell.yaml is probably out of date, or describes another node.',
  ),
  remedy: "Correct the value that is wrong. If the node's file is right, you can remove the line from foretell.yaml.",
  sources: ['Foretell: the files of a node take precedence over foretell.yaml'],
  invalid: `
#- cluster: 1x3
#- foretell.yaml
nodes:
  db3: { rack: r9 }
#              ^^ 💡 warning[assertions/contradicts-files]: r3
`,
  valid: { replace: 'db3: { rack: r9 }', with: 'db3: { rack: r3, memory: 64GiB }' },
  fixed: { replace: 'db3: { rack: r9', with: 'db3: { rack: r3' },
  *checkProject({ config, workspace }) {
    for (const cluster of workspace.clusters.filter(other => other.config.file === config.file))
      for (const conflict of listStatedConflicts(cluster))
        if (conflict.kind !== 'rack-file') yield { span: conflict.span, ...describeConflict(conflict, cluster) }
  },
  *check(cluster) {
    // This one needs no foretell.yaml, because the list may be saved output.
    for (const conflict of listStatedConflicts(cluster))
      if (conflict.kind === 'rack-file') yield describeRackFile(conflict, cluster)

    for (const node of cluster.nodes) {
      const { config, location } = node
      if (config.datacenter) yield* checkProperty(node, 'datacenter', config.datacenter, location.datacenter)
      if (config.rack) yield* checkProperty(node, 'rack', config.rack, location.rack)
      if (config.zone) yield* checkProperty(node, 'zone', config.zone, node.zone)
      const address = config.address && normalizeIpAddress(config.address.value)
      // If the node has WireGuard files, the configured address may be the host's address outside the tunnels.
      if (config.address && address !== undefined && node.wireguard.length === 0) {
        const isNodeAddress = [node.addresses.listen, node.addresses.rpc, node.addresses.broadcastRpc].some(
          fact => fact.kind === 'known' && fact.value === address,
        )
        if (!isNodeAddress)
          yield* checkProperty(
            node,
            'address',
            { ...config.address, value: address },
            node.addresses.effectiveBroadcast,
          )
      }
    }
  },
})

function describeRackFile(conflict: Extract<StatedConflict, RackFileConflict>, cluster: Cluster): Violation {
  const { unit, inFile, inList, datacenter, isSaved, span } = conflict
  const list = isSaved ? 'saved output' : 'foretell.yaml'
  const listed = inList === undefined ? `counts other racks in ${datacenter}` : `has nodes in ${inList}`
  return {
    span: inFile.span,
    headline: `This shared file says ${unit} ${inFile.value}, but ${list} ${listed}`,
    detail: `A node will not start with another ${unit} than it has stored. Simulations follow ${list}.`,
    help: 'Correct what is wrong. If the file is for one host, move it into a folder with that host’s name',
    related: [{ span, message: `the ${unit} in ${list}` }],
    entities: [missingEntity(cluster, unit, inFile.value)],
  }
}

function describeConflict(
  conflict: Exclude<StatedConflict, RackFileConflict>,
  cluster: Cluster,
): Omit<Violation, 'span'> {
  const help = 'Correct what is wrong. Until then, the other files count'
  // A conflict has only a name, which the cluster may lack. `missingEntity` needs no more, so it serves for all.
  const about = (kind: 'node' | 'datacenter' | 'keyspace', name: string) => ({
    entities: [missingEntity(cluster, kind, name)],
    help,
  })

  switch (conflict.kind) {
    case 'nodes':
    case 'racks': {
      const { kind, datacenter, stated, found } = conflict
      return {
        ...about('datacenter', datacenter),
        headline: `Datacenter ${datacenter} has ${pluralize(stated, kind.slice(0, -1))} here, but ${found} in the other files`,
      }
    }
    case 'place':
      return {
        ...about('node', conflict.node),
        headline: `Node ${conflict.node} is in ${conflict.stated} here, but in ${conflict.found} by its files`,
      }
    case 'unlisted':
      return {
        ...about('node', conflict.node),
        headline: `Node ${conflict.node} matches no entry of datacenter ${conflict.datacenter}`,
        help: text`List it in its rack, by the name or address that ${nameCommand('nodes')} shows`,
      }
    case 'snitch':
      return {
        ...about('datacenter', conflict.datacenter),
        headline: 'The nodes use SimpleSnitch, which puts them all in rack1 of datacenter1',
      }
    case 'leftover':
      return {
        ...about('node', conflict.node),
        headline: `The cluster has no node ${conflict.node}, so this entry is ignored`,
        help: text`Remove the entry, or use a name that ${nameCommand('nodes')} lists`,
      }
    case 'replication':
      return {
        ...about('keyspace', conflict.keyspace),
        headline: text`Keyspace ${conflict.keyspace} has another replication in ${resolveOrigin(conflict.source).file}`,
        related: [{ span: conflict.source, message: 'the replication that counts' }],
      }
    case 'keyspace':
      return {
        ...about('keyspace', conflict.keyspace),
        headline: `No other file has keyspace ${conflict.keyspace}`,
        help: conflict.similar
          ? `If you mean "${conflict.similar}", correct the name`
          : 'Remove the entry, or correct the name',
      }
    case 'authentication':
      return {
        help,
        headline: `Authentication is ${conflict.isEnabled ? 'enabled' : 'disabled'} in the settings of the nodes`,
      }
  }
}

function* checkProperty(
  node: Node,
  property: string,
  configured: Located<string>,
  fact: Fact<string>,
): Generator<Violation> {
  if (fact.kind !== 'known' || !fact.span || fact.span.file === configured.span.file || fact.value === configured.value)
    return
  const { span, value } = fact
  yield {
    span: configured.span,
    headline: text`The ${property} of node ${node} is ${configured.value} in foretell.yaml, but ${value} in its files`,
    detail: text`Foretell uses ${value}, from ${span.file}.`,
    help: 'Correct the value that is wrong',
    related: [{ span, message: `${property} of node ${node.name}` }],
    entities: [settingEntity(node, property)],
    relatedEntities: [node],
    fixes: () => [
      {
        title: `Change the ${property} in foretell.yaml to ${value}`,
        safe: false,
        edits: [{ span: configured.span, newText: value }],
      },
    ],
  }
}
