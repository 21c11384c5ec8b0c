/** Identifies the charts that Foretell has a model of, by their names or by the shape of their values. */
import { helmAdvice } from '../../../syntax/unread-forms.ts'
import type { YamlNode } from '../../../syntax/yaml/yaml-tree.ts'
import { skipOtherDatabase } from '../../skipped-input.ts'
import {
  findManifestField,
  findManifestMapping,
  readKubernetesListField,
  readManifestString,
} from '../resource-fields.ts'
import { renderBitnamiChart } from './bitnami-chart.ts'
import { hasOnlyBitnamiKeys } from './bitnami-values.ts'
import { renderK8ssandraChart } from './k8ssandra-chart.ts'
import type { HelmRelease, RenderedChart } from './release.ts'

export const isDatabaseChart = (name: string): boolean => /^(?:cassandra|k8ssandra|scylla(?:db)?)$/.test(name)

/** Checks for keys that only Bitnami's charts for Cassandra and ScyllaDB have. Clients have a user and a datacenter. */
export function hasBitnamiKeys(values: YamlNode | undefined): boolean {
  return (
    ['seedCount', 'endpointSnitch'].some(key => findManifestField(values, 'cluster', key)) ||
    (hasOnlyBitnamiKeys(values) &&
      findManifestField(values, 'replicaCount') !== undefined &&
      ['datacenter', 'numTokens'].some(key => findManifestField(values, 'cluster', key))) ||
    (findManifestMapping(values, 'dbUser') !== undefined && findManifestMapping(values, 'cluster') !== undefined) ||
    /^bitnami\w{0,9}\/cassandra$/.test(readManifestString(values, 'image', 'repository')?.value ?? '')
  )
}

export function hasK8ssandraKeys(values: YamlNode | undefined): boolean {
  const [datacenter] = readKubernetesListField(values, 'cassandra', 'datacenters')
  return ['name', 'size'].every(key => findManifestField(datacenter, key))
}

export function renderRelease(release: HelmRelease): RenderedChart {
  const { name, repository } = release.chart
  if (name.value.startsWith('scylla')) return { objects: [], skipped: [skipOtherDatabase(name.span, 'ScyllaDB')] }
  if (release.skipped.length > 0) return { objects: [], skipped: release.skipped }
  if (name.value === 'k8ssandra') return renderK8ssandraChart(release)
  // A private repository may have a copy of the chart.
  if (/bitnami/i.test(repository) || hasBitnamiKeys(release.values)) return renderBitnamiChart(release)
  const reason = `It sets up Cassandra with a Helm chart that Foretell does not know. ${helmAdvice}`
  return { objects: [], skipped: [{ span: name.span, reason }] }
}
