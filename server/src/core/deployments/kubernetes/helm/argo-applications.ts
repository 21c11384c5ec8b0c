/** Reads the Helm releases of an Argo CD Application. */
import { dirName, joinPath, type SourceFile } from '../../../source/source-file.ts'
import type { YamlMapping, YamlNode } from '../../../syntax/yaml/yaml-tree.ts'
import { type SkippedInput, skipNodes } from '../../skipped-input.ts'
import type { KubernetesObject } from '../objects.ts'
import {
  findManifestField,
  findManifestMapping,
  readKubernetesListField,
  readManifestString,
} from '../resource-fields.ts'
import { isDatabaseChart } from './known-charts.ts'
import { expandLocalChart } from './local-charts.ts'
import type { HelmChartReference, HelmContext, HelmRelease } from './release.ts'
import { findInRepository, mergeValues, parseInlineValues, readValuesFile, setValue } from './values.ts'

export function readArgoReleases(application: KubernetesObject, context: HelmContext): readonly HelmRelease[] {
  const { root, name, file, overlays = [file.path] } = application
  const sources = readKubernetesListField(root, 'spec', 'sources')
  // With `sources`, Argo CD ignores `source`.
  return (sources.length > 0 ? sources : [findManifestField(root, 'spec', 'source')]).flatMap(source => {
    const path = readManifestString(source, 'path')?.value
    const local = path === undefined ? undefined : findInRepository(context, file, `${path}/Chart.yaml`)
    const chart = readRemoteChart(source)
    if (!local && !chart) return []
    const helm = findManifestField(source, 'helm')
    const skipped = [...(application.skipped ?? [])]
    const installation = {
      name: readManifestString(helm, 'releaseName')?.value ?? name.value,
      namespace: (readManifestString(helm, 'namespace') ?? readManifestString(root, 'spec', 'destination', 'namespace'))
        ?.value,
      span: name.span,
      file,
      overlays,
      values: readValues(helm, { file, local }, context, skipped),
      skipped,
    }
    return local ? expandLocalChart(local, installation, context) : [{ ...installation, chart: chart! }]
  })
}

/** Reads a database chart in a Helm repository, an OCI registry or Bitnami's Git repository. */
function readRemoteChart(source: YamlNode | undefined): HelmChartReference | undefined {
  const url = readManifestString(source, 'repoURL')
  const repository = url?.value ?? ''
  const chart = readManifestString(source, 'chart') ?? (repository.startsWith('oci://') ? url : undefined)
  const location = chart ?? (/bitnami/i.test(repository) ? readManifestString(source, 'path') : undefined)
  const name = location?.value.split('/').at(-1) ?? ''
  if (!location || !isDatabaseChart(name)) return undefined
  const version = chart && readManifestString(source, 'targetRevision')
  return { name: { value: name, span: location.span }, repository: `${repository}/${location.value}`, version }
}

/** From lowest to highest precedence: `valueFiles`, then `valuesObject` or else `values`, then `parameters`. */
function readValues(
  helm: YamlNode | undefined,
  { file, local }: { readonly file: SourceFile; readonly local: SourceFile | undefined },
  context: HelmContext,
  skipped: SkippedInput[],
): YamlMapping | undefined {
  const fromFiles = readKubernetesListField(helm, 'valueFiles').map(item => {
    const path = readManifestString(item)?.value ?? ''
    // This is the chart's own file, which is applied in any case.
    if (path === 'values.yaml' && !local) return undefined
    const isFromRoot = path.startsWith('$') || path.startsWith('/')
    const found = isFromRoot
      ? findInRepository(context, file, path.slice(path.indexOf('/') + 1))
      : local && context.byPath.get(joinPath(dirName(local.path), path))
    return readValuesFile(found, item.span, context, skipped)
  })

  const text = findManifestField(helm, 'values')
  const inline =
    findManifestMapping(helm, 'valuesObject') ??
    (text?.kind === 'scalar' ? parseInlineValues(text, skipped) : undefined)

  for (const { span } of readKubernetesListField(helm, 'fileParameters'))
    skipped.push(skipNodes(span, 'Foretell does not apply `fileParameters`'))
  return readKubernetesListField(helm, 'parameters').reduce(
    (values, parameter) => {
      const [name, value] = [readManifestString(parameter, 'name'), findManifestField(parameter, 'value')]
      return name && value?.kind === 'scalar' ? setValue(values, name.value, value) : values
    },
    mergeValues([...fromFiles, inline]),
  )
}
