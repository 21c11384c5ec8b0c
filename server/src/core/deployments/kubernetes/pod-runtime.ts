/** Reads how Kubernetes runs a pod: its DNS names, and whether it waits for the pod before it. */

import { findYamlEntry, type YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import type { PodFacts } from '../runtime-facts.ts'
import type { KubernetesObject } from './objects.ts'
import { isBeside, selects } from './pod-host-names.ts'
import {
  findManifestField,
  findManifestMapping,
  readKubernetesListField,
  readManifestBoolean,
  readManifestString,
} from './resource-fields.ts'
import type { KubernetesWorkloadNode } from './workloads.ts'

export function readPodFacts(pod: KubernetesWorkloadNode, services: readonly KubernetesObject[]): PodFacts {
  const { object, template, service } = pod
  const spec = findManifestMapping(template, 'spec')
  const dnsPolicy = readManifestString(spec, 'dnsPolicy')?.value
  const usesHostDns = readManifestBoolean(spec, 'hostNetwork') === true && dnsPolicy !== 'ClusterFirstWithHostNet'
  return {
    workloadKind: object.kind,
    workloadName: object.name.value,
    namespace: object.namespace,
    governingService: service,
    isKustomized: object.overlays !== undefined,
    services: services
      .filter(candidate => isBeside(candidate, object))
      .map(candidate => ({
        name: candidate.name,
        isHeadless: readManifestString(candidate.root, 'spec', 'clusterIP')?.value === 'None',
        selectsPod: findManifestField(candidate.root, 'spec', 'selector') ? selects(candidate, template) : undefined,
      })),
    hostDnsSpan: usesHostDns ? findYamlEntry(spec, 'hostNetwork')?.span : undefined,
    hasCustomDns: ['dnsConfig', 'hostAliases'].some(key => findManifestField(spec, key)),
    startOrder: readStartOrder(pod),
  }
}

function readStartOrder({ object, template }: KubernetesWorkloadNode): PodFacts['startOrder'] {
  const { root, kind, name } = object
  // An init container may wait for the other pods.
  if (readKubernetesListField(template, 'spec', 'initContainers').length > 0) return undefined
  if (kind !== 'StatefulSet') return { value: 'unordered', span: name.span }
  const policy = readManifestString(root, 'spec', 'podManagementPolicy')
  if (policy && policy.value !== 'OrderedReady')
    return policy.value === 'Parallel' ? { value: 'parallel', span: policy.span } : undefined
  const delaysReadiness = (container: YamlNode) =>
    [['readinessProbe'], ['startupProbe'], ['lifecycle', 'postStart']].some(path =>
      findManifestField(container, ...path),
    )
  const waits =
    readKubernetesListField(template, 'spec', 'containers').some(delaysReadiness) ||
    findManifestField(root, 'spec', 'minReadySeconds') ||
    findManifestField(template, 'spec', 'readinessGates')
  return waits ? undefined : { value: 'without-probe', span: name.span }
}
