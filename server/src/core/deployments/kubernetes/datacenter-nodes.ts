/** The pods of a datacenter of cass-operator as nodes, with all that they start with. */
import { parseRelease } from '../../catalog/release.ts'
import type { RenderedFile } from '../../source/rendered-file.ts'
import { joinPath } from '../../source/source-file.ts'
import type { DeployedNode, DeploymentFault } from '../deployment.ts'
import { sizeFaults } from './cass-operator.ts'
import { type Datacenter, type Pod, podService, podsOf, seedServices } from './datacenter.ts'
import { beginsWithImage, datacenterYaml, isOverwritten } from './datacenter-files.ts'
import { optionFilesOf, rackdcFile } from './option-files.ts'

/** `seedNames`: every name by which nodes of the cluster ask for its seeds. */
export function datacenterNodes(datacenter: Datacenter, seedNames: readonly string[]): readonly DeployedNode[] {
  const { objectName, serverVersion, file, isStopped } = datacenter
  const { span } = objectName
  const folder = joinPath(file.path, datacenter.namespace ?? '')
  const yaml = datacenterYaml(datacenter)
  const options = optionFilesOf(datacenter.options, span)
  const release = serverVersion && parseRelease(serverVersion.value) ? { release: serverVersion } : {}
  const faults = [...datacenter.faults, ...sizeFaults(datacenter), ...overwrittenSettings(datacenter)]
  return podsOf(datacenter).map((pod, at) => {
    const named = (one: RenderedFile): RenderedFile => ({ ...one, path: `${folder}/${pod.name}/${one.path}` })
    const script = options.find(({ path }) => path === 'cassandra-env.sh')
    return {
      name: pod.name,
      span,
      ...release,
      cassandraYaml: named(pod.hasComputedTokens ? withTokens(yaml) : yaml),
      rackdc: named(rackdcFile(datacenter.datacenterName, pod.rack, span)),
      jvmOptions: options.filter(one => one !== script).map(named),
      ...(script ? { environmentScript: named(script) } : {}),
      hostNames: hostNames(datacenter, pod, seedNames),
      ...(datacenter.isPublished ? {} : { clientsFrom: 'network' }),
      isStopped,
      settingsHome: { kind: 'field', name: datacenter.settingsField },
      ...(at === 0 && faults.length > 0 ? { faults } : {}),
    }
  })
}

/** Names of the cluster's own namespace; those of pods are complete by the service that has them. */
function hostNames(datacenter: Datacenter, { name, isSeed }: Pod, seedNames: readonly string[]): readonly string[] {
  const own = [name, `${name}.${podService(datacenter)}`]
  return isSeed ? [...own, ...seedNames] : own
}

/** All names that lead to seeds of these datacenters; one that is also told of others leads further than is known. */
export function seedNamesOf(datacenters: readonly Datacenter[]): readonly string[] {
  const names = datacenters.flatMap(datacenter => {
    const [own, additional] = seedServices(datacenter)
    return datacenter.hasOtherSeeds ? [own] : [own, additional]
  })
  return [...new Set(names)]
}

function withTokens(yaml: RenderedFile): RenderedFile {
  const text = 'initial_token: ${worked out by the operator}\n'
  const pieces = yaml.pieces.map(piece => ({ ...piece, end: piece.end + text.length }))
  const first = { end: text.length, from: [yaml.declaration], kind: 'shipped' } as const
  return { ...yaml, text: text + yaml.text, pieces: [first, ...pieces] }
}

/** Written as the operator sets it anyway. */
function isSetAlike(name: string, value: string, { clusterName }: Datacenter): boolean {
  if (name === 'cluster_name') return value === clusterName.value
  return name === 'endpoint_snitch' && value.endsWith('GossipingPropertyFileSnitch')
}

/** Only the newer builder is known to set them in every case. */
function overwrittenSettings(datacenter: Datacenter): readonly DeploymentFault[] {
  const { settings } = datacenter
  if (!settings || !beginsWithImage(datacenter)) return []
  return settings.entries
    .filter(({ key }) => key.span.file.path !== '' && isOverwritten(key.text, settings))
    .filter(({ key, value }) => value?.kind !== 'scalar' || !isSetAlike(key.text, value.text, datacenter))
    .map(({ key }) => ({ kind: 'setting-overwritten', at: key.span, setting: key.text }))
}
