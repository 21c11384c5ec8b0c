/** The pods of a datacenter of cass-operator as nodes, with all that they start with. */
import { parseVersion } from '../../catalog/release.ts'
import type { RenderedFile } from '../../source/rendered-file.ts'
import { joinPath } from '../../source/source-file.ts'
import type { DeployedNode, DeploymentFault } from '../deployment.ts'
import { findSizeFaults } from './cass-operator.ts'
import {
  getAllPodsService,
  getSeedServices,
  listOperatorPods,
  type OperatorDatacenter,
  type OperatorPod,
} from './datacenter.ts'
import { isOverwrittenByBuilder, renderDatacenterYaml, startsFromImageConfig } from './datacenter-files.ts'
import { renderJvmOptionFiles, renderRackdcFile } from './option-files.ts'

/** `seedNames`: every name by which nodes of the cluster ask for its seeds. */
export function buildDatacenterNodes(
  datacenter: OperatorDatacenter,
  seedNames: readonly string[],
): readonly DeployedNode[] {
  const { objectName, serverVersion, file, isStopped } = datacenter
  const { span } = objectName
  const folder = joinPath(file.path, datacenter.namespace ?? '')
  const yaml = renderDatacenterYaml(datacenter)
  const options = renderJvmOptionFiles(datacenter.options, span)
  const versionField = serverVersion && parseVersion(serverVersion.value) ? { version: serverVersion } : {}
  const faults = [...datacenter.faults, ...findSizeFaults(datacenter), ...findOverwrittenSettings(datacenter)]
  return listOperatorPods(datacenter).map((pod, index) => {
    const inPod = (rendered: RenderedFile): RenderedFile => ({
      ...rendered,
      path: `${folder}/${pod.name}/${rendered.path}`,
    })
    const script = options.find(({ path }) => path === 'cassandra-env.sh')
    return {
      name: pod.name,
      span,
      ...versionField,
      cassandraYaml: inPod(pod.hasComputedTokens ? addComputedTokens(yaml) : yaml),
      rackdc: inPod(renderRackdcFile(datacenter.datacenterName, pod.rack, span)),
      jvmOptions: options.filter(optionFile => optionFile !== script).map(inPod),
      ...(script ? { environmentScript: inPod(script) } : {}),
      hostNames: listHostNames(datacenter, pod, seedNames),
      ...(datacenter.isExposed ? {} : { clientScope: 'network' }),
      isStopped,
      settingsLocation: { kind: 'field', name: datacenter.settingsField },
      ...(index === 0 && faults.length > 0 ? { faults } : {}),
    }
  })
}

/** Names of the cluster's own namespace; those of pods are complete by the service that has them. */
function listHostNames(
  datacenter: OperatorDatacenter,
  { name, isSeed }: OperatorPod,
  seedNames: readonly string[],
): readonly string[] {
  const podNames = [name, `${name}.${getAllPodsService(datacenter)}`]
  return isSeed ? [...podNames, ...seedNames] : podNames
}

/** All names that lead to seeds of these datacenters; one that is also told of others leads further than is known. */
export function listSeedServiceNames(datacenters: readonly OperatorDatacenter[]): readonly string[] {
  const names = datacenters.flatMap(datacenter => {
    const [clusterService, additional] = getSeedServices(datacenter)
    return datacenter.hasAdditionalSeeds ? [clusterService] : [clusterService, additional]
  })
  return [...new Set(names)]
}

function addComputedTokens(yaml: RenderedFile): RenderedFile {
  const text = 'initial_token: ${worked out by the operator}\n'
  const segments = yaml.segments.map(segment => ({ ...segment, end: segment.end + text.length }))
  const first = { end: text.length, origins: [yaml.declaration], kind: 'shipped' } as const
  return { ...yaml, text: text + yaml.text, segments: [first, ...segments] }
}

/** Written as the operator sets it anyway. */
function matchesOperatorValue(name: string, value: string, { clusterName }: OperatorDatacenter): boolean {
  if (name === 'cluster_name') return value === clusterName.value
  return name === 'endpoint_snitch' && value.endsWith('GossipingPropertyFileSnitch')
}

/** Only the newer builder is known to set them in every case. */
function findOverwrittenSettings(datacenter: OperatorDatacenter): readonly DeploymentFault[] {
  const { settings } = datacenter
  if (!settings || !startsFromImageConfig(datacenter)) return []
  return settings.entries
    .filter(({ key }) => key.span.file.path !== '' && isOverwrittenByBuilder(key.text, settings))
    .filter(({ key, value }) => value?.kind !== 'scalar' || !matchesOperatorValue(key.text, value.text, datacenter))
    .map(({ key }) => ({ kind: 'setting-overwritten', span: key.span, setting: key.text }))
}
