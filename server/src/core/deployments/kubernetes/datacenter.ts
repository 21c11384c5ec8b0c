/**
 * A datacenter as cass-operator is told of it, by a resource of its own or by k8ssandra-operator: how many pods, in
 * which racks, by which names, and which of them are seeds.
 */

import type { SourceFile } from '../../source/source-file.ts'
import type { Located, Span } from '../../source/span.ts'
import type { YamlMapping } from '../../syntax/yaml/yaml-tree.ts'
import type { DeploymentFault } from '../deployment.ts'
import { toDnsLabel, toDnsSubdomain } from './object-names.ts'
import type { JvmOptionLine } from './option-lines.ts'

export interface OperatorDatacenter {
  readonly file: SourceFile
  /** `metadata.name`, which names the objects of Kubernetes. */
  readonly objectName: Located<string>
  readonly namespace: string | undefined
  readonly clusterName: Located<string>
  /** As Cassandra knows it. */
  readonly datacenterName: Located<string>
  readonly size: Located<number>
  /** Empty for the one that the operator names itself. */
  readonly racks: readonly Located<string>[]
  readonly serverVersion: Located<string> | undefined
  /** An annotation asks for the builder of newer releases. */
  readonly hasNewBuilder: boolean
  readonly isStopped: boolean
  /** Keys of cassandra.yaml, with what another operator adds; undefined where a secret holds them. */
  readonly settings: YamlMapping | undefined
  /** The field that holds them. */
  readonly settingsField: string
  /** Keys of cassandra.yaml that somebody is typing. */
  readonly incompleteKeys: readonly Span[]
  readonly options: readonly JvmOptionLine[]
  /** Addresses of others are given: seeds are not only those that are declared here. */
  readonly hasAdditionalSeeds: boolean
  /** Clients reach the pods through the machines that they run on, not only from the network of pods. */
  readonly isExposed: boolean
  /** How many pods get tokens that the operator works out, the racks in turn. */
  readonly computedTokenPods: number
  readonly faults: readonly DeploymentFault[]
}

export interface OperatorPod {
  readonly name: string
  readonly rack: Located<string>
  readonly isSeed: boolean
  readonly hasComputedTokens: boolean
}

/** The operator's own, where a resource names none. */
const defaultRackName = 'default'
const targetSeedCount = 3
/** No datacenter is larger; a slip of the finger must not make a million nodes. */
const maxPods = 2000

export function listOperatorRacks({ racks, objectName }: OperatorDatacenter): readonly Located<string>[] {
  return racks.length > 0 ? racks : [{ value: defaultRackName, span: objectName.span }]
}

/** Racks get equally many, the first ones one more; seeds are spread the same way. */
export function listOperatorPods(datacenter: OperatorDatacenter): readonly OperatorPod[] {
  const racks = listOperatorRacks(datacenter)
  const size = Math.min(datacenter.size.value, maxPods)
  const seedCount = size < targetSeedCount ? size : Math.max(targetSeedCount, racks.length)
  return racks.flatMap((rack, rackIndex) => {
    const statefulSet = `${getClusterLabel(datacenter)}-${toDnsLabel(datacenter.objectName.value)}-${toDnsSubdomain(rack.value)}-sts`
    const rackSeedCount = computeShare(seedCount, racks.length, rackIndex)
    return Array.from({ length: computeShare(size, racks.length, rackIndex) }, (_, ordinal) => ({
      name: `${statefulSet}-${ordinal}`,
      rack,
      isSeed: ordinal < rackSeedCount,
      hasComputedTokens: ordinal * racks.length + rackIndex < datacenter.computedTokenPods,
    }))
  })
}

function computeShare(total: number, rackCount: number, rackIndex: number): number {
  return Math.floor(total / rackCount) + (rackIndex < total % rackCount ? 1 : 0)
}

export function getClusterLabel({ clusterName }: OperatorDatacenter): string {
  return toDnsLabel(clusterName.value)
}

/** What nodes ask for seeds: those of the cluster's own namespace, and those that this datacenter is told of. */
export function getSeedServices(datacenter: OperatorDatacenter): readonly [string, string] {
  const cluster = getClusterLabel(datacenter)
  return [`${cluster}-seed-service`, `${cluster}-${toDnsLabel(datacenter.objectName.value)}-additional-seed-service`]
}

/** The service whose names lead to single pods. */
export function getAllPodsService(datacenter: OperatorDatacenter): string {
  return `${getClusterLabel(datacenter)}-${toDnsLabel(datacenter.objectName.value)}-all-pods-service`
}
