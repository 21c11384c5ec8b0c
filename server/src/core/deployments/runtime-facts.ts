/**
 * What a deployment declares about a node besides its configuration files: its image, its volumes and its operator
 * resource. These facts decide whether an edit can be applied at all, and whether the node keeps its data.
 */
import type { Located, Span } from '../source/span.ts'

export interface ContainerFacts {
  /** The image reference as written. */
  readonly image: Located<string>
  /** The tag is missing or names no version, and the publisher moves it to each new major version. */
  readonly hasFloatingTag: boolean
  /** The folder in which the image keeps `data`, `commitlog` and `hints`, unless cassandra.yaml names other folders. */
  readonly storageFolder: string
  readonly volumes: readonly MountedVolume[]
  readonly statefulSet?: StatefulSetFacts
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
  /** Compose prefixes `name` with the project name, which the files do not state. */
  readonly hasUnknownPrefix?: boolean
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
}

/** One datacenter of a K8ssandraCluster, or one CassandraDatacenter. All its nodes share the object. */
export interface OperatorFacts {
  readonly kind: 'K8ssandraCluster' | 'CassandraDatacenter'
  /** The `metadata.name` of the resource. */
  readonly name: Located<string>
  readonly namespace: Located<string> | undefined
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
  /** The value of `spec.auth` in a K8ssandraCluster. */
  readonly authSpan: Span | undefined
  /** The RF by keyspace that the annotation `k8ssandra.io/dc-replication` requests for this datacenter. */
  readonly requestedReplication: Located<ReadonlyMap<string, number>> | undefined
}
