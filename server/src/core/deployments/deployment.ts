/**
 * The common model for what a Compose file, Kubernetes manifest, operator resource or Ansible inventory declares:
 * nodes, and the files that they will start with. Every reader returns these types, so later stages do not depend on
 * the kind of deployment.
 */

import type { GenerationalCache } from '../cache/generational-cache.ts'
import type { Joined } from '../source/basis.ts'
import type { Fact } from '../source/fact.ts'
import type { NotAnalyzed } from '../source/not-analyzed.ts'
import type { RenderedFile } from '../source/rendered-file.ts'
import type { SourceFile } from '../source/source-file.ts'
import type { Located, Span } from '../source/span.ts'
import type { CronEntry } from '../syntax/crontab.ts'
import type { YamlNode } from '../syntax/yaml/yaml-tree.ts'
import type { InitFolder } from './image/container-mount.ts'
import type {
  ContainerFacts,
  DisruptionBudget,
  HelmFacts,
  LivenessProbe,
  OperatorFacts,
  PodFacts,
  StartupFacts,
  WorkerSharing,
} from './runtime-facts.ts'
import type { UnreadableDeploymentFile } from './unreadable/unreadable-file.ts'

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

/** The place where a cassandra.yaml setting that is not set yet should be added. */
export type SettingInsertionTarget =
  /** The mounted file or the template. */
  | { readonly kind: 'file'; readonly path: string }
  /**
   * There is no such place yet, so a file must be mounted. The settings in `variables` have environment variables
   * instead.
   */
  | { readonly kind: 'mount'; readonly variables: ReadonlyMap<string, string> }
  /** An environment variable named `prefix` followed by the setting's name in upper case. */
  | { readonly kind: 'variable'; readonly prefix: string; readonly variables: ReadonlyMap<string, string> }
  /** A field of the operator resource. */
  | { readonly kind: 'field'; readonly name: string }

/** Its basis is undecided if the image is unknown. Each variable is then taken to do what its name suggests. */
export interface DeployedNode extends Joined {
  /** The name of the service (with `-N` for replicas), pod or inventory host. */
  readonly name: string
  /** The declaration of the node. Findings about the node as a whole are reported here. */
  readonly span: Span
  /** The Cassandra version, such as `4.1` or `4.1.8`. Undefined if it is not known for certain. */
  readonly version?: Located<string>
  /**
   * The cassandra.yaml that the node starts with: a rendered file, or an unchanged file of the workspace. A value that
   * is only known at run time appears as a placeholder, such as `${address of the container}`, which every parser
   * treats as unknown.
   */
  readonly cassandraYaml?: SourceFile
  /** The image's version is unknown. A setting that `cassandraYaml` lacks is as in that version's default file. */
  readonly omitsImageDefaults?: boolean
  /** Only the entrypoint edits the official image's cassandra.yaml, which has no protection on in any version. */
  readonly hasOfficialYaml?: boolean
  /** cassandra-rackdc.properties. */
  readonly rackdc?: SourceFile
  /** cassandra-topology.properties. */
  readonly topology?: SourceFile
  /** The jvm*.options files. Each path ends with the file's real name. */
  readonly jvmOptions?: readonly SourceFile[]
  /** cassandra-env.sh. */
  readonly environmentScript?: SourceFile
  readonly wireguard?: readonly SourceFile[]
  /** IP addresses that other nodes may use for this node, in addition to those in its files. */
  readonly addresses?: readonly string[]
  /** Lower-case names that resolve to the node: service name, alias or pod DNS name. Several nodes may share a name. */
  readonly hostNames?: readonly string[]
  /** The inventory groups of the host, with the spans of their declarations. */
  readonly groups?: readonly Located<string>[]
  /** Nodes with the same value run on one machine, and their traffic does not leave it. */
  readonly machine?: string
  /** A Vagrantfile defines the host, or the inventory reaches it as the user `vagrant` or on a forwarded local port. */
  readonly isLocalVm?: boolean
  /**
   * Where clients can connect from, if the node's addresses do not show it: a network of pods or hosts, or one machine.
   */
  readonly clientScope?: 'network' | 'machine'
  readonly settingsLocation?: SettingInsertionTarget
  /** The node is declared but not running, as with an operator's `stopped` field. */
  readonly isStopped?: boolean
  readonly faults?: readonly DeploymentFault[]
  /** Set for a Compose service or a pod of a plain manifest. */
  readonly container?: ContainerFacts
  readonly startup?: StartupFacts
  readonly initFolder?: InitFolder | undefined
  /** Set for a pod of a plain manifest. */
  readonly pod?: PodFacts
  /** Undefined if the pod has none, or if its timing is unknown. */
  readonly livenessProbe?: LivenessProbe | undefined
  /** The memory limit of the container, in bytes. */
  readonly memoryLimit?: Located<number> | undefined
  /** Set for a pod of cass-operator or K8ssandra. */
  readonly operator?: OperatorFacts
  readonly helm?: HelmFacts
  /** Known if the pod's required node affinity and node selector leave exactly one availability zone. */
  readonly zone?: Fact<string>
  readonly disruptionBudget?: DisruptionBudget | undefined
  readonly workerSharing?: WorkerSharing | undefined
}

/**
 * A problem in the declaration itself, regardless of how Cassandra handles the resulting files. Rules supply the
 * messages.
 */
export type DeploymentFault =
  /** The entrypoint writes the value unquoted, so Cassandra reads a different value or cannot parse it. */
  | {
      readonly kind: 'value-mangled'
      readonly span: Span
      readonly variable: string
      readonly actualValue: string | undefined
    }
  /** The entrypoint must write to a file that is mounted read-only. */
  | {
      readonly kind: 'read-only-mount'
      readonly span: Span
      readonly target: string
      /** The source cannot be mounted as writable. */
      readonly isAlwaysReadOnly: boolean
    }
  /** The entrypoint must write to a file that the folder which is mounted at `target` does not have. */
  | { readonly kind: 'hidden-file'; readonly span: Span; readonly target: string; readonly name: string }
  /** The image does not read this variable. `alternative` is the variable that was probably meant. */
  | {
      readonly kind: 'variable-without-effect'
      readonly span: Span
      readonly variable: string
      readonly value: string
      readonly alternative: string | undefined
    }
  /** The entrypoint reads this variable, but does not write it to the mounted file. */
  | {
      readonly kind: 'variable-not-written'
      readonly span: Span
      readonly variable: string
      /** The workspace path of the file. */
      readonly path: string
      /** The start of the line that the entrypoint looks for. Undefined if it never edits a mounted file. */
      readonly missingLine: string | undefined
    }
  /** The operator writes this option for a Java version that the pods do not run. */
  | { readonly kind: 'java-option-ignored'; readonly span: Span; readonly option: string }
  /**
   * The command bypasses the entrypoint, so no variable has an effect. `missingPath` is set if the command calls a path
   * that does not exist.
   */
  | {
      readonly kind: 'entry-point-bypassed'
      readonly span: Span
      readonly missingPath: string | undefined
      readonly variables: readonly string[]
    }
  | { readonly kind: 'fewer-nodes-than-racks'; readonly span: Span; readonly nodes: number; readonly racks: number }
  /** The operator rejects a section of the resource that is meant for other versions or for another server type. */
  | {
      readonly kind: 'section-refused'
      readonly span: Span
      readonly section: string
      readonly version: Located<string>
      readonly alternative: string | undefined
    }
  /** The operator's schema or webhook rejects the value of a field. */
  | {
      readonly kind: 'field-refused'
      readonly span: Span
      readonly field: 'serverVersion' | 'allowMultipleNodesPerWorker' | 'softPodAntiAffinity'
      readonly value: string
    }
  /**
   * The operator rejects the name: it is not a valid Kubernetes label, it contains a hyphen, which the operator uses as
   * a separator, or it is too short or too long.
   */
  | {
      readonly kind: 'name-refused'
      readonly span: Span
      readonly name: string
      readonly allowed: 'label' | 'without-hyphen' | 'longer' | 'shorter'
    }
  /** A datacenter's override is treated as unset, so the cluster-wide value stays in effect. */
  | {
      readonly kind: 'override-ignored'
      readonly span: Span
      readonly setting: string
      readonly clusterValue: Located<string>
    }
  /** The operator overwrites this setting, whatever the resource specifies. */
  | { readonly kind: 'setting-overwritten'; readonly span: Span; readonly setting: string }
  /** Two cluster names map to the same Kubernetes object name, so the clusters share their seeds. */
  | {
      readonly kind: 'names-collide'
      readonly span: Span
      readonly otherName: Located<string>
      readonly sharedName: string
    }

/** A service or workload that is declared alongside the nodes but is not a Cassandra node. */
export interface NonCassandraService {
  readonly name: string
  readonly span: Span
  /** A short phrase, such as `runs only cqlsh`. */
  readonly reason: string
  /** The program of a Cassandra image that it runs. */
  readonly tool?: string | undefined
  /** Set if it is a server of another database: the names that lead to it. */
  readonly hostNames?: readonly string[] | undefined
  readonly replacedServer?: ReplacedServer | undefined
}

/** The command of a container that is set up as a node, but does not start Cassandra. */
export interface ReplacedServer {
  readonly span: Span
  /** Set if the command runs this tool, and certainly nothing that could start the server. */
  readonly tool: string | undefined
  /** Other nodes name the container as a seed, or it has a fixed host port for clients. */
  readonly isExpected: boolean
}

/** A host that gets WireGuard files but is not a Cassandra node. */
export interface DeployedMeshHost extends Pick<DeployedNode, 'name' | 'span' | 'groups'> {
  readonly wireguard: readonly SourceFile[]
}

/** A use of an Ansible variable that is undefined for some hosts. */
export interface UndefinedVariable {
  readonly name: string
  readonly span: Span
  readonly hosts: readonly string[]
  /** Other hosts of the inventory have the variable. */
  readonly isDefinedForOthers: boolean
  /** A variable of all these hosts with a similar name. `keys` are the places where that name is defined. */
  readonly similar?: { readonly name: string; readonly keys: readonly Span[] } | undefined
}

/** A declaration of several equal nodes, whose number a command can change. */
export interface NodeGroup {
  /** `service` for Compose, and otherwise the kind of the Kubernetes object. */
  readonly kind: string
  readonly name: string
  readonly count: Located<number>
  readonly isFromChart?: boolean
}

export interface HostCronEntry extends CronEntry {
  /** Undefined if only a run shows whether the host gets the entry. */
  readonly host: string | undefined
}

/** An Ansible `cron` task, with what it writes to the hosts of an inventory. */
export interface CronTask {
  readonly span: Span
  readonly entries: readonly HostCronEntry[]
}

/** What a Dockerfile does with the configuration files that it copies. */
export interface ImageFacts {
  /** The files that end up where Cassandra reads them. */
  readonly installedPaths: ReadonlySet<string>
  /** The Cassandra version of the base image. */
  readonly version: string | undefined
  /** The entry point of the base image may run. */
  readonly runsEntryPoint: boolean
}

export interface Overlay {
  /** The outermost kustomization. */
  readonly path: string
  /** The paths of all kustomizations, manifests and patches that it consists of. */
  readonly files: readonly string[]
  readonly objects: readonly { readonly root: YamlNode }[]
  /** The built objects that declare nodes. */
  readonly nodeRoots: readonly YamlNode[]
}

export interface Deployment {
  readonly kind: DeploymentKind
  /**
   * Identifies deployments that may form one cluster: a Compose project's folder, an inventory or an operator's
   * cluster. Nodes in different scopes are never merged into one cluster just because a service or host name matches.
   */
  readonly scope: string
  /** The scope is an Ansible inventory, even if none of its hosts is known to be a node. */
  readonly isInventory?: true
  readonly nodes: readonly DeployedNode[]
  readonly nonNodes: readonly NonCassandraService[]
  readonly meshHosts?: readonly DeployedMeshHost[]
  /** CQL that runs on the nodes and is embedded in other files. */
  readonly schemas: readonly RenderedFile[]
  /**
   * The paths of the files that the nodes are built from or that only serve this deployment: mounted files, files
   * copied into the image, and templates. None of them counts as a node by itself.
   */
  readonly usedPaths: ReadonlySet<string>
  /** The templates among them that no known task installs. */
  readonly uninstalledPaths?: readonly string[]
  readonly image?: ImageFacts
  /** All files that the tool merges, such as overrides and `.env`, even if no modeled value comes from them. */
  readonly projectPaths?: readonly string[]
  /** Datacenters of the same cluster that are named here but declared elsewhere. */
  readonly otherDatacenters?: readonly string[]
  /** Some seeds are not among the declared nodes, so the cluster may be larger than the declaration. */
  readonly mayHaveOtherNodes?: boolean
  readonly nodeGroups?: readonly NodeGroup[]
  /** A script or an autoscaler may add nodes to the declared ones. */
  readonly isScaled?: boolean
  /** What the reader skipped although it may affect the nodes. A deployment without nodes may carry only this. */
  readonly notAnalyzed?: readonly NotAnalyzed[]
  readonly cronTasks?: readonly CronTask[]
  /** The Kustomize overlays that build these nodes, and no others. */
  readonly overlays?: readonly Overlay[]
  /** Sentences that say what is assumed about files that cannot be read. */
  readonly assumptions?: readonly string[]
  readonly undefinedVariables?: readonly UndefinedVariable[]
  /** Set if this deployment has no nodes and stands in for those that depend on a file with a syntax error. */
  readonly unreadableFile?: UnreadableDeploymentFile
  /** Set if a reader threw an error. This deployment then stands in for everything that the reader would have found. */
  readonly readError?: { readonly error: unknown; readonly span: Span }
}

/** The input of the deployment readers: the files covered by one foretell.yaml, or those covered by none. */
export interface DeploymentSources {
  readonly byPath: ReadonlyMap<string, SourceFile>
  /** Lists the paths under a folder, sorted. The empty string lists all files. */
  readonly listPaths: (folder: string) => readonly string[]
  /** Keeps the results for each project, resource or host while its inputs are unchanged. */
  readonly cache: GenerationalCache
}
