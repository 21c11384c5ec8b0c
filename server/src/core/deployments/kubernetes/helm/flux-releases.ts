/** Reads the release of a Flux HelmRelease. */
import { toRenderedFile } from '../../../source/mapped-text.ts'
import { listOriginFiles } from '../../../source/rendered-file.ts'
import { dirName } from '../../../source/source-file.ts'
import type { YamlMapping, YamlNode } from '../../../syntax/yaml/yaml-tree.ts'
import { type SkippedInput, skipNodes } from '../../skipped-input.ts'
import { getConfigMapData } from '../config-maps.ts'
import { listObjectNames } from '../kustomize/selectors.ts'
import { createScalar } from '../kustomize/tree-edits.ts'
import type { KubernetesObject } from '../objects.ts'
import { isSameNamespace } from '../pod-host-names.ts'
import {
  findManifestField,
  findManifestMapping,
  readKubernetesListField,
  readManifestString,
} from '../resource-fields.ts'
import { isDatabaseChart } from './known-charts.ts'
import { expandLocalChart } from './local-charts.ts'
import type { HelmChartReference, HelmContext, HelmRelease } from './release.ts'
import { findInRepository, mergeValues, parseValues, readValuesFile, setValue } from './values.ts'

/** `objects` has the sources and ConfigMaps that a release may refer to, and all other HelmReleases. */
export function readFluxReleases(
  release: KubernetesObject,
  objects: readonly KubernetesObject[],
  context: HelmContext,
): readonly HelmRelease[] {
  const { root, name, file, overlays = [file.path] } = release
  const spec = findManifestField(root, 'spec')
  const path = readManifestString(spec, 'chart', 'spec', 'chart')?.value
  const isInRepository = readManifestString(spec, 'chart', 'spec', 'sourceRef', 'kind')?.value === 'GitRepository'
  const local = isInRepository ? findInRepository(context, file, `${path}/Chart.yaml`) : undefined
  const chart = readRemoteChart(spec, objects)
  if (!local && !chart) return []

  const skipped = [...(release.skipped ?? []), ...listUnappliedChanges(release, objects)]
  const fromFiles = readKubernetesListField(spec, 'chart', 'spec', 'valuesFiles').map(item => {
    const valuesPath = readManifestString(item)?.value ?? ''
    if (valuesPath === 'values.yaml' && !local) return undefined
    return readValuesFile(local && findInRepository(context, file, valuesPath), item.span, context, skipped)
  })

  const targetNamespace = readManifestString(spec, 'targetNamespace')?.value
  const installation = {
    name:
      readManifestString(spec, 'releaseName')?.value ??
      (targetNamespace ? `${targetNamespace}-${name.value}` : name.value),
    namespace: targetNamespace ?? release.namespace,
    span: name.span,
    file,
    overlays,
    values: mergeValues([...fromFiles, readValues(release, objects, context, skipped)]),
    skipped,
  }
  return local ? expandLocalChart(local, installation, context) : [{ ...installation, chart: chart! }]
}

function readRemoteChart(
  spec: YamlNode | undefined,
  objects: readonly KubernetesObject[],
): HelmChartReference | undefined {
  const template = findManifestField(spec, 'chart', 'spec') ?? findManifestField(spec, 'chart')
  const reference = findManifestField(template, 'sourceRef') ?? findManifestField(spec, 'chartRef')
  const sourceName = readManifestString(reference, 'name')
  const kind = readManifestString(reference, 'kind')?.value
  const source = objects.find(object => object.kind === kind && object.name.value === sourceName?.value)
  const url =
    readManifestString(source?.root, 'spec', 'url') ?? readManifestString(template, 'repository') ?? sourceName
  const location = readManifestString(template, 'chart') ?? readManifestString(template, 'name') ?? url
  const name = location?.value.split('/').at(-1) ?? ''
  if (!location || !isDatabaseChart(name)) return undefined
  const [version] = [
    readManifestString(template, 'version'),
    ...(kind === 'OCIRepository' ? ['semver', 'tag'] : []).map(key =>
      readManifestString(source?.root, 'spec', 'ref', key),
    ),
  ].filter(candidate => candidate !== undefined)
  return { name: { value: name, span: location.span }, repository: url?.value ?? '', version }
}

/** Lists post-renderers, and patches that are in no kustomization that was built. */
function listUnappliedChanges(
  release: KubernetesObject,
  objects: readonly KubernetesObject[],
): readonly SkippedInput[] {
  const isPatch = ({ kind, name, root }: KubernetesObject) =>
    kind === release.kind &&
    name.value === release.name.value &&
    !['chart', 'chartRef'].some(key => findManifestField(root, 'spec', key))
  return [
    ...readKubernetesListField(release.root, 'spec', 'postRenderers').map(({ span }) =>
      skipNodes(span, 'Foretell does not apply `postRenderers`'),
    ),
    ...objects.filter(isPatch).map(({ name }) => skipNodes(name.span, 'This patch of a HelmRelease was not applied')),
  ]
}

/** From lowest to highest precedence: `valuesFrom`, then `values`, then each item with a `targetPath`. */
function readValues(
  release: KubernetesObject,
  objects: readonly KubernetesObject[],
  { usedPaths }: HelmContext,
  skipped: SkippedInput[],
): YamlMapping | undefined {
  const references = readKubernetesListField(release.root, 'spec', 'valuesFrom').map(item => ({
    span: item.span,
    targetPath: readManifestString(item, 'targetPath')?.value,
    text: findReferencedText(item, release, objects),
  }))
  const layers = references.map(({ span, targetPath, text }) => {
    if (targetPath !== undefined) return undefined
    if (!text) {
      skipped.push(skipNodes(span, 'These Helm values are in a Secret, or in a ConfigMap that was not found'))
      return undefined
    }
    const file = toRenderedFile(text, span.file.path, span)
    for (const { path } of listOriginFiles(file)) usedPaths.add(path)
    return parseValues(file, skipped)
  })
  return references.reduce(
    (values, { span, targetPath, text }) =>
      targetPath === undefined ? values : setValue(values, targetPath, createScalar(text?.text ?? '${value}', span)),
    mergeValues([...layers, findManifestMapping(release.root, 'spec', 'values')]),
  )
}

function findReferencedText(reference: YamlNode, release: KubernetesObject, objects: readonly KubernetesObject[]) {
  if (readManifestString(reference, 'kind')?.value !== 'ConfigMap') return undefined
  const name = readManifestString(reference, 'name')?.value ?? ''
  const candidates = objects.filter(
    object =>
      object.kind === 'ConfigMap' &&
      listObjectNames(object).includes(name) &&
      isSameNamespace(object.namespace, release.namespace) &&
      (!object.overlays || object.file === release.file),
  )
  const nearby = candidates.filter(({ file }) => dirName(file.path) === dirName(release.file.path))
  const [configMap, other] = nearby.length > 0 ? nearby : candidates
  if (!configMap || other || configMap.skipped?.length) return undefined
  return getConfigMapData(configMap).get(readManifestString(reference, 'valuesKey')?.value ?? 'values.yaml')?.value
}
