/**
 * What a compose file, a manifest, an operator's resource or an inventory declares: nodes with the files that they will
 * start with. Readers of each form answer with these; whoever goes on from here does not ask which form it was.
 */
import type { GenerationalCache } from '../cache/generational-cache.ts'
import type { RenderedFile } from '../source/rendered-file.ts'
import type { SourceFile } from '../source/source-file.ts'
import type { Located, Span } from '../source/span.ts'

export type DeploymentKind =
  | 'compose'
  | 'kubernetes'
  | 'k8ssandra'
  | 'cass-operator'
  | 'casskop'
  | 'instaclustr'
  | 'ansible'
  | 'image'
  | 'shell'
  | 'source'

/** Where a setting of cassandra.yaml is written that nobody has written yet. */
export type SettingsLocation =
  /** The file that is mounted, or the template. */
  | { readonly kind: 'file'; readonly path: string }
  /** Nowhere yet: a file has to be mounted. Some settings have variables. */
  | { readonly kind: 'mount'; readonly variables: ReadonlySet<string> }
  /** A variable that begins so, with the setting's name in capitals. */
  | { readonly kind: 'variable'; readonly prefix: string; readonly variables: ReadonlySet<string> }
  /** A field of the resource. */
  | { readonly kind: 'field'; readonly name: string }

export interface DeployedNode {
  /** Service (`-N` with replicas), pod, or host of the inventory. */
  readonly name: string
  /** Where it is declared; findings about the node as a whole belong there. */
  readonly span: Span
  /** `4.1`, or with its patch `4.1.8`; missing where nothing says it for certain. */
  readonly version?: Located<string>
  /**
   * What it starts with: rendered, or a file of the workspace as it is. What only the machine knows stands there as a
   * placeholder (`${address of the container}`), which every parser takes for unknown.
   */
  readonly cassandraYaml?: SourceFile
  /** cassandra-rackdc.properties. */
  readonly rackdc?: SourceFile
  /** cassandra-topology.properties. */
  readonly topology?: SourceFile
  /** jvm*.options, by their own names at the end of their paths. */
  readonly jvmOptions?: readonly SourceFile[]
  /** cassandra-env.sh. */
  readonly environmentScript?: SourceFile
  readonly wireguard?: readonly SourceFile[]
  /** Literal addresses that others may name it by, beside those of its files. */
  readonly addresses?: readonly string[]
  /** Names that others reach it by, in lower case: service, alias, pod by DNS. Several nodes may share one. */
  readonly hostNames?: readonly string[]
  /** Groups of hosts that it is in, where they are listed. */
  readonly groups?: readonly Located<string>[]
  /** Nodes with an equal text here run on one machine, and talk to each other inside of it. */
  readonly machine?: string
  /** Who reaches its port for clients, where its addresses do not tell: a network of pods or hosts, or one machine. */
  readonly clientScope?: 'network' | 'machine'
  /** Nobody here knows what its image makes of its variables: they are taken to mean what their names say. */
  readonly isAssumed?: boolean
  readonly settingsLocation?: SettingsLocation
  /** Declared, but not running: an operator's `stopped`. */
  readonly isStopped?: boolean
  readonly faults?: readonly DeploymentFault[]
}

/** What is wrong with the declaration itself, whatever Cassandra makes of the result. Rules find the words. */
export type DeploymentFault =
  /** An entry point writes the value without quotes: another value arrives, or nothing that can be read. */
  | {
      readonly kind: 'value-mangled'
      readonly span: Span
      readonly variable: string
      readonly actualValue: string | undefined
    }
  /** The entry point has to write into a file that is mounted read-only. */
  | {
      readonly kind: 'read-only-mount'
      readonly span: Span
      readonly target: string
      /** It cannot be mounted otherwise. */
      readonly isAlwaysReadOnly: boolean
    }
  /** The image knows no such variable; `instead` is its name for the same. */
  | {
      readonly kind: 'variable-without-effect'
      readonly span: Span
      readonly variable: string
      readonly alternative: string | undefined
    }
  /**
   * The command goes past the entry point: no variable has an effect. `missing`: the path that it calls is not there.
   */
  | {
      readonly kind: 'entry-point-bypassed'
      readonly span: Span
      readonly missingPath: string | undefined
      readonly variables: readonly string[]
    }
  | { readonly kind: 'fewer-nodes-than-racks'; readonly span: Span; readonly nodes: number; readonly racks: number }
  /** The operator refuses a section of a resource that is for other releases, or for another server. */
  | {
      readonly kind: 'section-refused'
      readonly span: Span
      readonly section: string
      readonly version: Located<string>
      readonly alternative: string | undefined
    }
  /** A name that the operator refuses: no label of Kubernetes, or one with a hyphen, by which it tells names apart. */
  | {
      readonly kind: 'name-refused'
      readonly span: Span
      readonly name: string
      readonly allowed: 'label' | 'without-hyphen'
    }
  /** Said for one datacenter, and taken for nothing said: what is said for the whole cluster stays. */
  | {
      readonly kind: 'override-ignored'
      readonly span: Span
      readonly setting: string
      readonly clusterValue: Located<string>
    }
  /** The operator sets this setting by itself, whatever is written for it. */
  | { readonly kind: 'setting-overwritten'; readonly span: Span; readonly setting: string }
  /** Two cluster names come to one name of Kubernetes objects, and share their seeds. */
  | {
      readonly kind: 'names-collide'
      readonly span: Span
      readonly otherName: Located<string>
      readonly sharedName: string
    }

/** Something that is declared beside the nodes, and is none. */
export interface NonNode {
  readonly name: string
  readonly span: Span
  /** In a few words: `runs only cqlsh`. */
  readonly reason: string
}

export interface Deployment {
  readonly kind: DeploymentKind
  /**
   * Deployments that may be one cluster: a compose project's folder, an inventory, an operator's cluster. Nodes of
   * different scopes are never one cluster because of an equal name of a service or host.
   */
  readonly scope: string
  readonly nodes: readonly DeployedNode[]
  readonly nonNodes: readonly NonNode[]
  /** CQL that runs on its nodes and stands inside other files. */
  readonly schemas: readonly RenderedFile[]
  /**
   * Paths of files that its nodes are made from, or that only serve it: mounted, copied into the image, templates. None
   * of them is a node by itself.
   */
  readonly usedPaths: ReadonlySet<string>
  /** Datacenters of the same cluster that are named here, and declared somewhere else. */
  readonly otherDatacenters?: readonly string[]
  /** Seeds are named that are none of its nodes: the cluster may be larger than what is declared. */
  readonly mayHaveOtherNodes?: boolean
  /** Its reader gave up, and it stands for all that this one would have found. */
  readonly readError?: { readonly error: unknown; readonly span: Span }
}

/** What readers look at: the files that one foretell.yaml speaks of, or none. */
export interface DeploymentSources {
  readonly byPath: ReadonlyMap<string, SourceFile>
  /** Paths below a folder, or of all files for the empty one, in path order. */
  readonly listPaths: (folder: string) => readonly string[]
  /** Keeps the results for each project, resource or host while its inputs are unchanged. */
  readonly cache: GenerationalCache
}
