/**
 * A node: everything its files say about it, with places. A template or a shared file stands for an unknown number of
 * nodes and is not counted.
 */

import { memoize } from '../../cache/memo.ts'
import type { CassandraVersion } from '../../catalog/release.ts'
import { addToGroup } from '../../collections/groups.ts'
import type { DeployedNode, Deployment } from '../../deployments/deployment.ts'
import type { Fact } from '../../source/fact.ts'
import type { SourceFile } from '../../source/source-file.ts'
import type { Located, Span } from '../../source/span.ts'
import type { ParsedEnvironmentScript, ParsedJvmOptions } from '../../syntax/jvm/jvm-options.ts'
import type { ParsedCassandraYaml } from '../../syntax/parsed-file.ts'
import type { ParsedProperties } from '../../syntax/properties/properties.ts'
import type { ParsedWireGuard } from '../../syntax/wireguard/file.ts'
import type { DatacenterName, NodeName, RackName } from '../names.ts'
import type { NodeConfig } from '../project-config/declared.ts'
import type { NodeDraft } from './node-draft.ts'
import type { NodeRole } from './standing.ts'

export interface SeedEntry {
  /** As written between the commas, trimmed; empty for an empty entry. */
  readonly text: string
  readonly host: string
  readonly port: number | undefined
  /** A literal address, normalised (see analysis of addresses); undefined for a host name. */
  readonly address: string | undefined
  /**
   * Set if a space or semicolon takes the place of a comma: the whole text that Cassandra fails to resolve. The model
   * holds the intended seeds, so that the typo causes one finding and does not split the cluster.
   */
  readonly malformedEntry?: string
}

export interface NodeLocation {
  readonly datacenter: Fact<DatacenterName>
  readonly rack: Fact<RackName>
  /** What decided it, for messages. */
  readonly source: 'rackdc' | 'topology' | 'simple-snitch' | 'rack-inferring' | 'foretell' | 'unknown'
}

export interface NodeAddresses {
  /**
   * Normalised literal addresses. `absent`: not set. `unknown`: placeholder, host name, interface, or rewritten by a
   * container's entry point.
   */
  readonly listen: Fact<string>
  readonly broadcast: Fact<string>
  /** broadcast_address, else listen_address. What other nodes dial. */
  readonly effectiveBroadcast: Fact<string>
  readonly rpc: Fact<string>
  readonly broadcastRpc: Fact<string>
}

export interface Node {
  readonly kind: 'node'
  readonly name: NodeName
  /** What declares it; missing where files of its own do. */
  readonly deployed: DeployedNode | undefined
  /** Form and scope of the deployment that it is part of. */
  readonly deployment: Deployment | undefined
  readonly role: NodeRole
  /** It is a node of its own: what its standing says. */
  readonly counted: boolean
  readonly version: CassandraVersion
  /** May be shared by several nodes (the same parsed object). Missing when only rackdc or WireGuard files are there. */
  readonly yaml: ParsedCassandraYaml | undefined
  /** The yaml is another node's too. */
  readonly yamlIsShared: boolean
  readonly rackdc: ParsedProperties | undefined
  readonly topology: ParsedProperties | undefined
  readonly jvmOptions: readonly ParsedJvmOptions[]
  readonly environmentScript: ParsedEnvironmentScript | undefined
  readonly wireguard: readonly ParsedWireGuard[]
  /** Files of the workspace that it is made from. */
  readonly files: readonly SourceFile[]
  readonly location: NodeLocation
  readonly addresses: NodeAddresses
  /** In lowercase, if broadcast_address (or else listen_address) is a host name. */
  readonly broadcastHostName: string | undefined
  /**
   * Addresses that other files may name this node by: cassandra addresses, WireGuard addresses, foretell.yaml;
   * normalised.
   */
  readonly knownAddresses: readonly string[]
  readonly seeds: Fact<readonly Located<SeedEntry>[]>
  readonly clusterName: Fact<string>
  /** Simple class name: `GossipingPropertyFileSnitch`. */
  readonly snitch: Fact<string>
  readonly partitioner: Fact<string>
  /** Effective number of tokens; the release's default when absent. */
  readonly tokenCount: Fact<number>
  /** From initial_token or a token file. */
  readonly tokens: Fact<readonly bigint[]>
  readonly storagePort: Fact<number>
  readonly config: NodeConfig
  /** Where findings about the node as a whole are put: its cluster_name or first key, else its first file's start. */
  readonly span: Span
  /** The gathered files and declarations that the node was built from. */
  readonly draft: NodeDraft
}

/** Paths of the files that it starts with, rendered ones among them. */
export function getNodeFilePaths({
  yaml,
  rackdc,
  topology,
  environmentScript,
  jvmOptions,
  wireguard,
  files,
}: Node): Set<string> {
  const parsedFiles = [yaml, rackdc, topology, environmentScript, ...jvmOptions, ...wireguard]
  return new Set([...files.map(({ path }) => path), ...parsedFiles.flatMap(file => file?.file.path ?? [])])
}

/** Those of some nodes that start with a file, by its path. */
export const indexNodesByFile: (nodes: readonly Node[]) => (path: string) => readonly Node[] = memoize(nodes => {
  const byPath = new Map<string, Node[]>()
  for (const node of nodes) for (const path of getNodeFilePaths(node)) addToGroup(byPath, path, node)
  return path => byPath.get(path) ?? []
})
