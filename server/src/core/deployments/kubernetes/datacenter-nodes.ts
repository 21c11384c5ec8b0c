/** Builds a node, with its rendered files, for each pod of a cass-operator datacenter. */

import { parseCassandraVersion } from '../../catalog/cassandra-version.ts'
import { unique } from '../../collections/lists.ts'
import type { RenderedFile } from '../../source/rendered-file.ts'
import { joinPath } from '../../source/source-file.ts'
import type { DeployedNode, DeploymentFault } from '../deployment.ts'
import { findDatacenterSizeFaults } from './cass-operator.ts'
import { isOverwrittenByConfigBuilder, renderOperatorCassandraYaml, startsFromImageConfig } from './datacenter-files.ts'
import { readOperatorBudget } from './disruption-budgets.ts'
import { readOperatorLivenessProbe } from './liveness-probes.ts'
import { readOperatorMemoryLimit } from './memory-limits.ts'
import {
  getAllPodsServiceName,
  getSeedServices,
  listOperatorPods,
  listOperatorRacks,
  type OperatorDatacenter,
  type OperatorPod,
} from './operator-datacenter.ts'
import { readOperatorFacts } from './operator-facts.ts'
import { renderJvmOptionFiles, renderRackdcFile } from './option-files.ts'
import { readRackZone, readWorkerSharing } from './pod-placement.ts'
import { findRefusedFields } from './refused-fields.ts'
import { readManifestString } from './resource-fields.ts'

/**
 * Builds the nodes of a datacenter. `listSeedHostNames` lists every host name that nodes of the cluster use to look up
 * seeds.
 */
export function buildOperatorDatacenterNodes(
  datacenter: OperatorDatacenter,
  seedNames: readonly string[],
): readonly DeployedNode[] {
  const { objectName, serverVersion, file, isStopped } = datacenter
  const { span } = objectName
  const folder = joinPath(file.path, datacenter.namespace ?? '')
  const yaml = renderOperatorCassandraYaml(datacenter)
  const options = renderJvmOptionFiles(datacenter.options, span)
  const versionField = serverVersion && parseCassandraVersion(serverVersion.value) ? { version: serverVersion } : {}

  const faults = [
    ...datacenter.faults,
    ...findRefusedFields(datacenter),
    ...findDatacenterSizeFaults(datacenter),
    ...findOverwrittenSettings(datacenter),
  ]

  const operatorField = datacenter.resource && {
    operator: readOperatorFacts(datacenter, datacenter.resource),
    memoryLimit: readOperatorMemoryLimit(datacenter.resource.spec),
    livenessProbe: readOperatorLivenessProbe(datacenter.resource.spec, span),
    disruptionBudget: readOperatorBudget(datacenter),
  }
  const placements = new Map(
    listOperatorRacks(datacenter).map(rack => [rack.value, readPlacement(datacenter, rack.value)]),
  )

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
      ...operatorField,
      ...placements.get(pod.rack.value),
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

function readPlacement({ resource }: OperatorDatacenter, name: string): Pick<DeployedNode, 'zone' | 'workerSharing'> {
  if (!resource) return {}
  const rack = resource.racks.find(item => readManifestString(item, 'name')?.value === name)
  return { zone: readRackZone(resource, rack), workerSharing: readWorkerSharing(resource, rack) }
}

/**
 * Lists a pod's host names within the cluster's namespace. A pod's name is qualified by the service that publishes it.
 */
function listHostNames(
  datacenter: OperatorDatacenter,
  { name, isSeed }: OperatorPod,
  seedNames: readonly string[],
): readonly string[] {
  const podNames = [name, `${name}.${getAllPodsServiceName(datacenter)}`]
  return isSeed ? [...podNames, ...seedNames] : podNames
}

/**
 * Lists the service names that resolve to the seeds of these datacenters. A service that also lists external seeds is
 * omitted, because its targets are not all known.
 */
export function listSeedServiceNames(datacenters: readonly OperatorDatacenter[]): readonly string[] {
  const names = datacenters.flatMap(datacenter => {
    const [clusterService, additional] = getSeedServices(datacenter)
    return datacenter.hasAdditionalSeeds ? [clusterService] : [clusterService, additional]
  })
  return unique(names)
}

function addComputedTokens(yaml: RenderedFile): RenderedFile {
  const text = 'initial_token: ${worked out by the operator}\n'
  const segments = yaml.segments.map(segment => ({ ...segment, end: segment.end + text.length }))
  const first = { end: text.length, origins: [yaml.declaration], kind: 'shipped' } as const
  return { ...yaml, text: text + yaml.text, segments: [first, ...segments] }
}

/** Checks whether a value equals the one that the operator sets anyway. */
function matchesOperatorValue(name: string, value: string, { clusterName }: OperatorDatacenter): boolean {
  if (name === 'cluster_name') return value === clusterName.value
  return name === 'endpoint_snitch' && value.endsWith('GossipingPropertyFileSnitch')
}

/** Reports settings that the operator overwrites. Only the newer builder is known to overwrite them in every case. */
function findOverwrittenSettings(datacenter: OperatorDatacenter): readonly DeploymentFault[] {
  const { settings } = datacenter
  if (!settings || !startsFromImageConfig(datacenter)) return []
  return settings.entries
    .filter(({ key }) => key.span.file.path !== '' && isOverwrittenByConfigBuilder(key.text, settings))
    .filter(({ key, value }) => value?.kind !== 'scalar' || !matchesOperatorValue(key.text, value.text, datacenter))
    .map(({ key }) => ({ kind: 'setting-overwritten', span: key.span, setting: key.text }))
}
