/**
 * A datacenter as cass-operator is told of it, by a resource of its own or by k8ssandra-operator: how many pods, in
 * which racks, by which names, and which of them are seeds.
 */

import type { SourceFile } from '../../source/source-file.ts'
import type { Located, Span } from '../../source/span.ts'
import type { YamlMapping } from '../../syntax/yaml/yaml-tree.ts'
import type { DeploymentFault } from '../deployment.ts'
import { labelOf, subdomainOf } from './object-names.ts'
import type { OptionLine } from './option-lines.ts'

export interface Datacenter {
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
  readonly unfinished: readonly Span[]
  readonly options: readonly OptionLine[]
  /** Addresses of others are given: seeds are not only those that are declared here. */
  readonly hasOtherSeeds: boolean
  /** Clients reach the pods through the machines that they run on, not only from the network of pods. */
  readonly isPublished: boolean
  /** How many pods get tokens that the operator works out, the racks in turn. */
  readonly computedTokens: number
  readonly faults: readonly DeploymentFault[]
}

export interface Pod {
  readonly name: string
  readonly rack: Located<string>
  readonly isSeed: boolean
  readonly hasComputedTokens: boolean
}

/** The operator's own, where a resource names none. */
const rackWithoutName = 'default'
const seedsWanted = 3
/** No datacenter is larger; a slip of the finger must not make a million nodes. */
const mostPods = 2000

export function racksOf({ racks, objectName }: Datacenter): readonly Located<string>[] {
  return racks.length > 0 ? racks : [{ value: rackWithoutName, span: objectName.span }]
}

/** Racks get equally many, the first ones one more; seeds are spread the same way. */
export function podsOf(datacenter: Datacenter): readonly Pod[] {
  const racks = racksOf(datacenter)
  const size = Math.min(datacenter.size.value, mostPods)
  const seeds = size < seedsWanted ? size : Math.max(seedsWanted, racks.length)
  return racks.flatMap((rack, at) => {
    const set = `${clusterLabel(datacenter)}-${labelOf(datacenter.objectName.value)}-${subdomainOf(rack.value)}-sts`
    const seedsHere = shareOf(seeds, racks.length, at)
    return Array.from({ length: shareOf(size, racks.length, at) }, (_, number) => ({
      name: `${set}-${number}`,
      rack,
      isSeed: number < seedsHere,
      hasComputedTokens: number * racks.length + at < datacenter.computedTokens,
    }))
  })
}

function shareOf(all: number, racks: number, rack: number): number {
  return Math.floor(all / racks) + (rack < all % racks ? 1 : 0)
}

export function clusterLabel({ clusterName }: Datacenter): string {
  return labelOf(clusterName.value)
}

/** What nodes ask for seeds: those of the cluster's own namespace, and those that this datacenter is told of. */
export function seedServices(datacenter: Datacenter): readonly [string, string] {
  const cluster = clusterLabel(datacenter)
  return [`${cluster}-seed-service`, `${cluster}-${labelOf(datacenter.objectName.value)}-additional-seed-service`]
}

/** The service whose names lead to single pods. */
export function podService(datacenter: Datacenter): string {
  return `${clusterLabel(datacenter)}-${labelOf(datacenter.objectName.value)}-all-pods-service`
}
