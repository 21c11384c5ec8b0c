/**
 * Reads the fields of an operator resource that decide how the operator handles an update.
 *
 * Sources: ValidateDatacenterFieldChanges in cass-operator, and ValidateUpdate and updateUserKeyspacesReplication in
 * k8ssandra-operator.
 */
import type { Located } from '../../source/span.ts'
import { parseYamlDocument } from '../../syntax/yaml/yaml-document.ts'
import { findYamlEntry, type YamlMapping, type YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import type { ManifestFields, OperatorFacts } from '../runtime-facts.ts'
import { type FlatField, flattenManifestFields } from './flatten-fields.ts'
import type { OperatorDatacenter, OperatorResource } from './operator-datacenter.ts'
import {
  findManifestField,
  findManifestMapping,
  readKubernetesListField,
  readManifestCount,
  readManifestString,
} from './resource-fields.ts'

const immutableSpecFields: { readonly [K in OperatorFacts['kind']]: readonly string[] } = {
  CassandraDatacenter: [
    'clusterName',
    'datacenterName',
    'allowMultipleNodesPerWorker',
    'superuserSecretName',
    'serviceAccount',
  ],
  K8ssandraCluster: ['clusterName', 'datacenterName', 'softPodAntiAffinity'],
}

export function readOperatorFacts(datacenter: OperatorDatacenter, { object, spec }: OperatorResource): OperatorFacts {
  const { root, name } = object
  const { objectName, datacenterName, size, racks } = datacenter
  const kind = object.kind === 'K8ssandraCluster' ? object.kind : 'CassandraDatacenter'
  const immutableFields = [
    ...immutableSpecFields[kind].flatMap(key => flattenManifestFields(findManifestField(spec, key), key)),
    ...listRackZones(spec),
  ]
  return {
    kind,
    name,
    namespace: readManifestString(root, 'metadata', 'namespace'),
    appliedNamespace: object.namespace,
    objectName,
    datacenter: datacenterName.value,
    size,
    racks,
    racksSpan: findYamlEntry(spec, 'racks')?.key.span,
    // To the webhooks, `false` and the empty string are the same as no value.
    immutableFields: new Map(immutableFields.filter(([, { value }]) => value !== 'false' && value !== '')),
    dataClaim: readFields(spec, 'storageConfig', 'cassandraDataVolumeClaimSpec'),
    annotations: readFields(kind === 'K8ssandraCluster' ? spec : root, 'metadata', 'annotations'),
    stoppedSpan: findManifestField(spec, 'stopped')?.span,
    authSpan: findManifestField(root, 'spec', 'auth')?.span,
    maxUnavailable: readManifestString(spec, 'maxUnavailable')?.value,
    requestedReplication: readRequestedReplication(root, datacenterName.value),
  }
}

const readFields = (node: YamlNode | undefined, ...path: readonly string[]): ManifestFields =>
  new Map(flattenManifestFields(findManifestField(node, ...path)))

function listRackZones(spec: YamlMapping | undefined): readonly FlatField[] {
  return readKubernetesListField(spec, 'racks').flatMap((rack, index) =>
    flattenManifestFields(findManifestField(rack, 'zone'), `racks[${index}].zone`),
  )
}

/** Reads one datacenter of the annotation, which is JSON of the form `{"west": {"shop": 3}}`. */
function readRequestedReplication(
  root: YamlMapping,
  datacenter: string,
): Located<ReadonlyMap<string, number>> | undefined {
  const annotation = readManifestString(root, 'metadata', 'annotations', 'k8ssandra.io/dc-replication')
  if (!annotation) return undefined
  const keyspaces = findManifestMapping(parseYamlDocument({ path: '', text: annotation.value }).root, datacenter)
  if (!keyspaces) return undefined
  const factors = keyspaces.entries.flatMap(({ key, value }) => {
    const rf = readManifestCount(value)
    return rf === undefined || rf === 'unknown' ? [] : [[key.text, rf.value] as const]
  })
  return { value: new Map(factors), span: annotation.span }
}
