/**
 * Datacenters of Instaclustr's operator, which is no longer developed: names beside the `spec`, racks by the alphabet.
 */

import { type RenderedFile, renderedText } from '../../source/rendered-file.ts'
import { joinPath } from '../../source/source-file.ts'
import type { Located } from '../../source/span.ts'
import type { YamlMapping } from '../../syntax/yaml/yaml-tree.ts'
import type { DeployedNode, Deployment } from '../deployment.ts'
import { blockOf, countOf, itemsOf, textOf } from './fields.ts'
import type { KubernetesObject } from './objects.ts'
import { rackdcFile } from './option-files.ts'

const mostNodes = 1000

export function instaclustrDeployment(object: KubernetesObject): Deployment | undefined {
  const { root, name, namespace } = object
  const spec = blockOf(root, 'spec')
  const [cluster, datacenter] = [textOf(root, 'cluster'), textOf(root, 'datacenter')]
  const nodes = countOf(spec, 'nodes')
  if (!cluster || !datacenter || nodes === undefined || nodes === 'unknown') return undefined
  const named = itemsOf(spec, 'racks').flatMap(rack => textOf(rack, 'name') ?? [])
  const racks = named.length > 0 ? named.sort((a, b) => (a.value < b.value ? -1 : 1)) : [unnamedRack(name)]
  const size = Math.min(nodes.value, mostNodes)
  return {
    form: 'instaclustr',
    scope: `${namespace ?? ''}:${cluster.value}`,
    nodes: racks.flatMap((rack, at) => {
      const count = Math.floor(size / racks.length) + (at < size % racks.length ? 1 : 0)
      return Array.from({ length: count }, (_, number) => nodeOf(object, { cluster, datacenter, rack }, number))
    }),
    noNodes: [],
    schemas: [],
    uses: new Set(),
  }
}

function unnamedRack({ span }: Located<string>): Located<string> {
  return { value: 'rack1', span }
}

interface Place {
  readonly cluster: Located<string>
  readonly datacenter: Located<string>
  readonly rack: Located<string>
}

function nodeOf(object: KubernetesObject, place: Place, number: number): DeployedNode {
  const { cluster, datacenter, rack } = place
  const { span } = object.name
  const pod = `cassandra-${cluster.value}-${datacenter.value}-${rack.value}-${number}`
  const named = (one: RenderedFile): RenderedFile => ({
    ...one,
    path: `${joinPath(object.file.path, object.namespace ?? '')}/${pod}/${one.path}`,
  })
  const spec = blockOf(object.root, 'spec')
  const image = textOf(spec, 'cassandraImage')
  const release = image && /cassandra-(\d+\.\d+(?:\.\d+)?)/.exec(image.value)?.[1]
  return {
    name: pod,
    span,
    ...(release === undefined ? {} : { release: { value: release, span: image!.span } }),
    cassandraYaml: named(cassandraYaml(object, cluster, spec)),
    rackdc: named(rackdcFile(datacenter, rack, span)),
    hostNames: [pod],
    clientsFrom: 'network',
  }
}

/** The operator's part; the image and the user's ConfigMap have others. */
function cassandraYaml(
  { name }: KubernetesObject,
  cluster: Located<string>,
  spec: YamlMapping | undefined,
): RenderedFile {
  const text = renderedText()
  const at = name.span
  text.ship("{% include 'what the image has' %}\n", at)
  text.make('cluster_name: ', cluster.span)
  text.copy(cluster.span)
  text.ship('\nseed_provider:\n  - class_name: com.instaclustr.cassandra.k8s.SeedProvider\n', at)
  text.ship('listen_address: ${address of the pod}\nrpc_address: 0.0.0.0\n', at)
  text.ship('endpoint_snitch: GossipingPropertyFileSnitch\n', at)
  const settings = [
    ['authenticator', 'AllowAllAuthenticator'],
    ['authorizer', 'AllowAllAuthorizer'],
  ] as const
  for (const [setting, usual] of settings) {
    const stated = textOf(spec, 'cassandraAuth', setting)
    if (stated) text.make(`${setting}: ${stated.value}\n`, stated.span)
    else text.ship(`${setting}: ${usual}\n`, at)
  }
  return text.finish('cassandra.yaml', at)
}
