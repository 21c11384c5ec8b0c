/**
 * Reads the datacenter resources of Instaclustr's discontinued Kubernetes operator. Their names are next to `spec`
 * instead of inside it, and their racks are in alphabetical order.
 */

import { allAspects } from '../../source/not-analyzed.ts'
import { createRenderedFileBuilder, type RenderedFile } from '../../source/rendered-file.ts'
import { joinPath } from '../../source/source-file.ts'
import type { Located } from '../../source/span.ts'
import type { YamlMapping } from '../../syntax/yaml/yaml-tree.ts'
import type { DeployedNode, Deployment } from '../deployment.ts'
import { throwIfTooManyNodes } from '../node-limit.ts'
import {
  createSkippedDeployments,
  hasHiddenNodes,
  listNotAnalyzed,
  skipNodes,
  skipUnknownDefaults,
  skipUnknownKeys,
} from '../skipped-input.ts'
import { instaclustrKeys } from './kubernetes-keys.ts'
import type { KubernetesObject } from './objects.ts'
import { renderRackdcFile } from './option-files.ts'
import { findManifestMapping, readKubernetesListField, readManifestString } from './resource-fields.ts'
import { readOperatorSize } from './skipped-operator-input.ts'

export function readInstaclustrDeployment(object: KubernetesObject): Deployment | undefined {
  const { root, name, namespace } = object
  const spec = findManifestMapping(root, 'spec')
  const [cluster, datacenter] = [readManifestString(root, 'cluster'), readManifestString(root, 'datacenter')]
  if (!cluster || !datacenter)
    return createSkippedDeployments('instaclustr', [skipNodes(name.span, '`cluster` or `datacenter` is not set')])[0]
  const skipped = [...(object.skipped ?? []), ...skipUnknownKeys(spec, instaclustrKeys, 'a CassandraDataCenter')]
  const nodeCount = readOperatorSize(spec, 'nodes', name.span, skipped)
  throwIfTooManyNodes([nodeCount])
  const rackNames = readKubernetesListField(spec, 'racks').flatMap(rack => readManifestString(rack, 'name') ?? [])
  const racks =
    rackNames.length > 0 ? rackNames.sort((a, b) => (a.value < b.value ? -1 : 1)) : [createDefaultRack(name)]
  const size = hasHiddenNodes(skipped) ? 0 : nodeCount.value
  return {
    kind: 'instaclustr',
    scope: `${namespace ?? ''}:${cluster.value}`,
    nodes: racks.flatMap((rack, index) => {
      const count = Math.floor(size / racks.length) + (index < size % racks.length ? 1 : 0)
      return Array.from({ length: count }, (_, ordinal) => buildNode(object, { cluster, datacenter, rack }, ordinal))
    }),
    nonNodes: [],
    schemas: [],
    usedPaths: new Set(),
    notAnalyzed: listNotAnalyzed(
      [...skipped, ...(size > 0 ? [skipUnknownDefaults(name.span, "Instaclustr's operator")] : [])],
      allAspects,
    ),
  }
}

function createDefaultRack({ span }: Located<string>): Located<string> {
  return { value: 'rack1', span }
}

interface NodeLocation {
  readonly cluster: Located<string>
  readonly datacenter: Located<string>
  readonly rack: Located<string>
}

function buildNode(object: KubernetesObject, location: NodeLocation, ordinal: number): DeployedNode {
  const { cluster, datacenter, rack } = location
  const { span } = object.name
  const pod = `cassandra-${cluster.value}-${datacenter.value}-${rack.value}-${ordinal}`
  const inPod = (file: RenderedFile): RenderedFile => ({
    ...file,
    path: `${joinPath(object.file.path, object.namespace ?? '')}/${pod}/${file.path}`,
  })
  const spec = findManifestMapping(object.root, 'spec')
  const image = readManifestString(spec, 'cassandraImage')
  const version = image && /cassandra-(\d+\.\d+(?:\.\d+)?)/.exec(image.value)?.[1]
  return {
    name: pod,
    span,
    ...(version === undefined ? {} : { version: { value: version, span: image!.span } }),
    cassandraYaml: inPod(renderCassandraYaml(object, cluster, spec)),
    rackdc: inPod(renderRackdcFile(datacenter, rack, span)),
    hostNames: [pod],
    clientScope: 'network',
  }
}

/** Renders the operator's part of cassandra.yaml. The image and the user's ConfigMap supply other parts. */
function renderCassandraYaml(
  { name }: KubernetesObject,
  cluster: Located<string>,
  spec: YamlMapping | undefined,
): RenderedFile {
  const builder = createRenderedFileBuilder()
  const span = name.span
  builder.appendDefault("{% include 'what the image has' %}\n", span)
  builder.appendComputed('cluster_name: ', cluster.span)
  builder.appendVerbatim(cluster.span)
  builder.appendDefault('\nseed_provider:\n  - class_name: com.instaclustr.cassandra.k8s.SeedProvider\n', span)
  builder.appendDefault('listen_address: ${address of the pod}\nrpc_address: 0.0.0.0\n', span)
  builder.appendDefault('endpoint_snitch: GossipingPropertyFileSnitch\n', span)
  const settings = [
    ['authenticator', 'AllowAllAuthenticator'],
    ['authorizer', 'AllowAllAuthorizer'],
  ] as const
  for (const [setting, defaultValue] of settings) {
    const explicit = readManifestString(spec, 'cassandraAuth', setting)
    if (explicit) builder.appendComputed(`${setting}: ${explicit.value}\n`, explicit.span)
    else builder.appendDefault(`${setting}: ${defaultValue}\n`, span)
  }
  return builder.build('cassandra.yaml', span)
}
