/** Reads which storage a pod's container mounts where, and the fields of a StatefulSet that cannot be updated. */

import { joinPath } from '../../source/source-file.ts'
import type { Located } from '../../source/span.ts'
import type { YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import type { Container } from '../image/container.ts'
import { createContainerFacts } from '../image/container-facts.ts'
import type { ContainerFacts, MountedVolume, StatefulSetFacts } from '../runtime-facts.ts'
import { type FlatField, flattenManifestFields, locateFields } from './flatten-fields.ts'
import type { KubernetesObject } from './objects.ts'
import type { PodInstance } from './pod-variables.ts'
import { parseKubernetesQuantity } from './quantities.ts'
import { findManifestField, readKubernetesListField, readManifestString } from './resource-fields.ts'

export function readPodContainerFacts(pod: PodInstance, container: YamlNode, declared: Container): ContainerFacts {
  const volumes = readKubernetesListField(container, 'volumeMounts').flatMap(mount => readMount(pod, mount) ?? [])
  const isRolledOut = readManifestString(pod.object.root, 'spec', 'updateStrategy', 'type')?.value !== 'OnDelete'
  const facts = {
    ...createContainerFacts(declared, volumes),
    definition: isRolledOut && pod.object.kind !== 'Pod' ? locateFields(pod.template) : undefined,
  }
  return pod.object.kind === 'StatefulSet' ? { ...facts, statefulSet: readStatefulSet(pod.object) } : facts
}

function readMount(pod: PodInstance, mount: YamlNode): MountedVolume | undefined {
  const [name, target] = [readManifestString(mount, 'name'), readManifestString(mount, 'mountPath')]
  if (!name || !target) return undefined
  const subPath = readManifestString(mount, 'subPath') ?? readManifestString(mount, 'subPathExpr')
  const { spans, ...source } = resolveSource(pod, name)
  return {
    ...source,
    target: joinPath('', target.value),
    ...(subPath ? { subPath: subPath.value } : {}),
    spans: [name.span, target.span, ...(subPath ? [subPath.span] : []), ...spans],
  }
}

type VolumeSource = Pick<MountedVolume, 'kind' | 'name' | 'claimedBytes' | 'spans'>

/** Finds the storage behind a volume name. A claim template takes precedence over a volume of the same name. */
function resolveSource({ object, template, name: podName }: PodInstance, name: Located<string>): VolumeSource {
  for (const item of readKubernetesListField(object.root, 'spec', 'volumeClaimTemplates')) {
    const claimName = readManifestString(item, 'metadata', 'name')
    if (claimName?.value !== name.value) continue
    const size = readManifestString(item, 'spec', 'resources', 'requests', 'storage')
    const claimedBytes = size && parseKubernetesQuantity(size.value)
    return { kind: 'claim', name: `${name.value}-${podName}`, claimedBytes, spans: [claimName.span, object.name.span] }
  }
  const volume = readKubernetesListField(template, 'spec', 'volumes').find(
    item => readManifestString(item, 'name')?.value === name.value,
  )
  if (volume?.kind !== 'mapping') return { kind: 'other', name: name.value, spans: [name.span] }
  const claim = readManifestString(volume, 'persistentVolumeClaim', 'claimName')
  if (claim) return { kind: 'claim', name: claim.value, spans: [claim.span] }
  const hostPath = readManifestString(volume, 'hostPath', 'path')
  if (hostPath) return { kind: 'host-path', name: joinPath('', hostPath.value), spans: [hostPath.span] }
  const source = volume.entries.find(({ key }) => key.text !== 'name')
  // A volume without a source is an emptyDir.
  const type = source?.key.text ?? 'emptyDir'
  const spans = [source?.span ?? volume.span] as const
  if (type === 'emptyDir') return { kind: 'ephemeral', name: 'an emptyDir volume', spans }
  if (type === 'ephemeral') return { kind: 'ephemeral', name: 'an ephemeral volume', spans }
  return { kind: 'other', name: type, spans }
}

function readStatefulSet({ root, name, namespace }: KubernetesObject): StatefulSetFacts {
  const fields = ['serviceName', 'selector', 'podManagementPolicy', 'volumeClaimTemplates'].flatMap(key =>
    flattenManifestFields(findManifestField(root, 'spec', key), key),
  )
  return {
    name,
    namespace,
    sizeSpan: findManifestField(root, 'spec', 'replicas')?.span,
    immutableFields: new Map(fields.filter(field => !isServerDefault(field))),
    claimPolicy: new Map(
      flattenManifestFields(findManifestField(root, 'spec', 'persistentVolumeClaimRetentionPolicy')),
    ),
  }
}

/** The values that the API server fills in, by the last key of their path. Writing them out changes nothing. */
const serverDefaults: ReadonlyMap<string, string> = new Map([
  ['podManagementPolicy', 'OrderedReady'],
  ['volumeMode', 'Filesystem'],
  ['apiVersion', 'v1'],
  ['kind', 'PersistentVolumeClaim'],
  ['phase', 'Pending'],
])

function isServerDefault([path, { value }]: FlatField): boolean {
  return serverDefaults.get(path.slice(path.lastIndexOf('.') + 1)) === value
}
