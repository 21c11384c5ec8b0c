/**
 * What a deployment declares about a node besides its configuration files: its image, its volumes and its operator
 * resource. These facts decide whether an edit can be applied at all, and whether the node keeps its data.
 */
import type { SourceFile } from '../source/source-file.ts'
import type { Located, Span } from '../source/span.ts'
import type { YamlMapping } from '../syntax/yaml/yaml-tree.ts'

export interface ContainerFacts {
  /** The image reference as written. */
  readonly image: Located<string>
  /** The tag is missing or names no version, and the publisher moves it to each new major version. */
  readonly hasFloatingTag: boolean
  /** The folder in which the image keeps `data`, `commitlog` and `hints`, unless cassandra.yaml names other folders. */
  readonly storageFolder: string
  readonly volumes: readonly MountedVolume[]
  /** The container may have more volumes than `volumes`, such as those of `volumes_from`. */
  readonly mayHaveMoreVolumes?: boolean
  /** The scalars by their dotted paths, if an edit of any of them recreates the container. */
  readonly definition?: ReadonlyMap<string, Span> | undefined
  readonly statefulSet?: StatefulSetFacts
  readonly composeService?: ComposeServiceFacts
}

/** What a container's rendered cassandra-env.sh and option files do not show. */
export interface ContainerJvmFacts {
  /** An entrypoint, a script, a file or a variable that was not read may set the heap or the garbage collector. */
  readonly hasUnreadInput: boolean
  /** A JVM_OPTS or JVM_EXTRA_OPTS that concerns the heap, but was not read because it has quotes. */
  readonly unreadVariable: Span | undefined
  /** The names of the option files that come from the image. */
  readonly imageFiles: readonly string[]
  /** A file of the workspace replaces the image's cassandra-env.sh. */
  readonly hasOwnScript: boolean
  /** The image has the tag `latest`, or none. */
  readonly isLatest: boolean
}

/** What follows from a container's image, variables and start command. */
export interface StartupFacts {
  readonly jvm: ContainerJvmFacts
  /** The directories and `auto_bootstrap` have the image's defaults, even if its other settings are unknown. */
  readonly hasImageDefaults: boolean
  /** The image or a script may keep the data somewhere other than `storageFolder`. */
  readonly hasUnknownStorage: boolean
  /** A script may wait for other nodes before it starts Cassandra. */
  readonly mayWait: boolean
  /** Set for the Bitnami image, if its variables are known. */
  readonly login: LoginFacts | undefined
}

export interface LoginFacts {
  /** The container creates the user, or sets its password, on its first start. */
  readonly isPasswordSeeder: boolean
  /** The names of the variables that ask for a login other than the default. */
  readonly variables: readonly Located<string>[]
}

export interface ComposeServiceFacts {
  readonly name: string
  /** The value of `network_mode: host`. */
  readonly hostNetworkSpan: Span | undefined
  /** The service's networks, if all of them are bridges that only its project uses. */
  readonly bridgeNetworks: readonly string[] | undefined
  /** The container may resolve names that neither Docker nor the host knows. */
  readonly hasCustomDns: boolean
  /** The container ports under `ports`. */
  readonly publishedPorts: readonly number[]
  /** The container port behind each fixed port of the host. */
  readonly containerPortsByHostPort: ReadonlyMap<number, number>
  /** The service has a profile or runs in a swarm, so it may start at another time or on another host. */
  readonly mayStartSeparately: boolean
  readonly restartsOnFailure: boolean
  readonly dependencies: readonly ServiceDependency[]
  /** The value of `depends_on`. */
  readonly dependenciesSpan: Span | undefined
}

export interface ServiceDependency {
  readonly service: string
  /** Otherwise, Compose only waits until the container has been started. */
  readonly waitsUntilReady: boolean
  /** No service has that name, which is a typo of this one. */
  readonly intended?: string
}

/** How a pod of a plain manifest is named and started. */
export interface PodFacts {
  readonly workloadKind: string
  readonly workloadName: string
  readonly namespace: string | undefined
  /** The Service under which each pod has its own DNS name. */
  readonly governingService: string | undefined
  /** The pod is part of a Kustomize build, which may have added a prefix or suffix to its name. */
  readonly isKustomized: boolean
  /** The Services in the pod's namespace that may refer to it. */
  readonly services: readonly ServiceFacts[]
  /** The entry `hostNetwork: true`, if it makes the pod use the DNS server of its host. */
  readonly hostDnsSpan: Span | undefined
  /** The pod may resolve names that the cluster's DNS does not know. */
  readonly hasCustomDns: boolean
  /** Why the pods of the workload start together. Undefined if each may wait for the one before it. */
  readonly startOrder: Located<'parallel' | 'unordered' | 'without-probe'> | undefined
}

/** The permission for the pods of an operator's rack to run on one Kubernetes worker. */
export interface WorkerSharing {
  /** The name of the field that allows it, at its value. */
  readonly setting: Located<string>
  /** Equal for the racks of a datacenter that are confined to the same workers. */
  readonly pool: string
}

/** A PodDisruptionBudget. The nodes that it selects share the object. */
export interface DisruptionBudget {
  readonly name: string
  /** How many of the selected pods may be evicted at once while all are ready. */
  readonly evictions: number
  /** The value of `minAvailable` or `maxUnavailable`. */
  readonly span: Span
}

export interface ServiceFacts {
  readonly name: Located<string>
  readonly isHeadless: boolean
  /** Undefined for a Service without a selector, whose endpoints are maintained separately. */
  readonly selectsPod: boolean | undefined
}

export interface MountedVolume {
  /** The absolute path in the container, without a trailing slash. */
  readonly target: string
  /**
   * - `volume`: a named Docker volume.
   * - `host-path`: a folder of the host.
   * - `claim`: a PersistentVolumeClaim, by its own name or from a claim template.
   * - `ephemeral`: storage that is deleted with the container or pod, such as an anonymous volume, tmpfs or emptyDir.
   * - `other`: any other Kubernetes volume source.
   */
  readonly kind: 'volume' | 'host-path' | 'claim' | 'ephemeral' | 'other'
  /** The name of the volume or claim, or the path on the host. For an ephemeral volume, its type. */
  readonly name: string
  /**
   * The name of a Compose project that states none, which Compose puts before `name`. It is that of the project's
   * folder, or empty at the root, where it depends on the checkout.
   */
  readonly defaultProject?: string
  /** The size that a claim template requests. */
  readonly claimedBytes?: number | undefined
  /** The folder within the volume that is mounted. */
  readonly subPath?: string
  /** The mount, followed by the other declarations that determine which storage it refers to. */
  readonly spans: readonly [Span, ...Span[]]
}

export interface ManifestField extends Located<string> {
  /** Set for a storage size, so that `1Ti` equals `1024Gi`. */
  readonly bytes?: number
}

/** The scalars of a manifest by their dotted paths, such as `resources.requests.storage`. */
export type ManifestFields = ReadonlyMap<string, ManifestField>

export interface StatefulSetFacts {
  readonly name: Located<string>
  readonly namespace: string | undefined
  /** The value of `replicas`. */
  readonly sizeSpan: Span | undefined
  /** The fields of `spec` that the API server does not allow to change. */
  readonly immutableFields: ManifestFields
  /** The fields of `persistentVolumeClaimRetentionPolicy`. */
  readonly claimPolicy: ManifestFields
}

/** The timing of a probe, with the defaults of Kubernetes filled in. */
export interface ProbeTiming {
  readonly initialDelaySeconds: Located<number>
  readonly periodSeconds: Located<number>
  readonly timeoutSeconds: Located<number>
  readonly failureThreshold: Located<number>
}

export interface LivenessProbe {
  readonly timing: ProbeTiming
  /** The startup probe, which suspends the liveness probe until it has succeeded once. */
  readonly startup: ProbeTiming | undefined
  /** `tool` is nodetool or cqlsh. An operator's `http` endpoint answers before Cassandra has started. */
  readonly check: 'tool' | 'http' | 'other'
}

/** One datacenter of a K8ssandraCluster, or one CassandraDatacenter. All its nodes share the object. */
export interface OperatorFacts {
  readonly kind: 'K8ssandraCluster' | 'CassandraDatacenter'
  /** The `metadata.name` of the resource. */
  readonly name: Located<string>
  readonly namespace: Located<string> | undefined
  /** The namespace that the resource is applied in, which an overlay may set. */
  readonly appliedNamespace: string | undefined
  /** The name of the CassandraDatacenter object, which K8ssandra creates for each of its datacenters. */
  readonly objectName: Located<string>
  /** The name of the datacenter in Cassandra. */
  readonly datacenter: string
  readonly size: Located<number>
  /** In order. Empty if the operator uses its single default rack. */
  readonly racks: readonly Located<string>[]
  /** The key of the list of racks. */
  readonly racksSpan: Span | undefined
  /** The fields that a webhook does not allow to change, other than racks, storage and `num_tokens`. */
  readonly immutableFields: ManifestFields
  /** The fields of `cassandraDataVolumeClaimSpec`. */
  readonly dataClaim: ManifestFields
  /** The annotations of the CassandraDatacenter object. */
  readonly annotations: ManifestFields
  /** The value of `stopped`. */
  readonly stoppedSpan: Span | undefined
  /** The value of `spec.auth` in a K8ssandraCluster. */
  readonly authSpan: Span | undefined
  /** How many pods of a rack an update may restart at once, as written: a number or a percentage. */
  readonly maxUnavailable: string | undefined
  /** The RF by keyspace that the annotation `k8ssandra.io/dc-replication` requests for this datacenter. */
  readonly requestedReplication: Located<ReadonlyMap<string, number>> | undefined
}

/** The Helm release that a pod belongs to. */
export interface HelmFacts {
  /** The object that the chart creates for the nodes, with only the fields that decide how it is restarted. */
  readonly workload: {
    readonly kind: string
    readonly group: string
    readonly name: Located<string>
    readonly namespace: string | undefined
    readonly root: YamlMapping
    readonly file: SourceFile
  }
  /** The release name that the names of the pods are derived from, if no file sets it. */
  readonly assumedName: string | undefined
}
