/** Finds the database releases in a chart of the workspace: its dependencies at any depth, or the chart itself. */
import { inputLimits, throwIfOverLimit } from '../../../source/limits.ts'
import { dirName, joinPath, type SourceFile } from '../../../source/source-file.ts'
import { parseKubernetesYaml } from '../../../syntax/yaml/tool-yaml.ts'
import { findYamlEntry, type YamlNode } from '../../../syntax/yaml/yaml-tree.ts'
import { skipNodes } from '../../skipped-input.ts'
import {
  findManifestMapping,
  readKubernetesListField,
  readManifestBoolean,
  readManifestString,
} from '../resource-fields.ts'
import { isDatabaseChart } from './known-charts.ts'
import type { HelmChartReference, HelmContext, HelmInstallation, HelmRelease } from './release.ts'
import { mergeValues, parseValues } from './values.ts'

/** How a chart was reached. */
interface ChartParent {
  /** The Chart.yaml files above it. A chart that depends on one of them is in a cycle. */
  readonly charts: readonly SourceFile[]
  readonly alias?: string | undefined
  /** Shared by the charts of one release. */
  readonly dependencies: { count: number }
}

/** `chartFile` is a Chart.yaml. The installation's values override those of the chart. */
export function expandLocalChart(
  chartFile: SourceFile,
  given: HelmInstallation,
  context: HelmContext,
  parent: ChartParent = { charts: [], dependencies: { count: 0 } },
): readonly HelmRelease[] {
  const folder = dirName(chartFile.path)
  const [valuesFile, requirements] = ['values.yaml', 'requirements.yaml'].map(name =>
    context.byPath.get(joinPath(folder, name)),
  )

  const skipped = [...given.skipped]
  const values = mergeValues([valuesFile && parseValues(valuesFile, skipped), given.values])
  const [metadata, ...others] = [chartFile, requirements].map(file => {
    const document = file && parseKubernetesYaml(file)
    if (document?.problem) skipped.push(skipNodes(document.problem.span, 'The chart is not valid YAML'))
    return document?.root
  })
  for (const file of [chartFile, valuesFile, requirements]) if (file) context.usedPaths.add(file.path)

  const installation = { ...given, values, skipped }
  const name = readManifestString(metadata, 'name')
  // A copy of a known chart. Its templates may have been edited, and are listed as not analyzed.
  if (
    name?.value === 'cassandra' &&
    /github\.com\/bitnami\/(?:charts|bitnami-docker|containers)/.test(chartFile.text)
  ) {
    const version = readManifestString(metadata, 'version')
    return [{ ...installation, chart: { name, repository: 'bitnami', version, alias: parent.alias } }]
  }

  const dependencies = [metadata, ...others].flatMap(root => readKubernetesListField(root, 'dependencies'))
  return dependencies.flatMap(dependency => {
    const chart = readDependency(dependency)
    if (!chart || (skipped.length === 0 && !isEnabled(dependency, values))) return []

    // A dependency gets the values under its alias or name, such as `cassandra:`. Where the top chart is read on its
    // own, that key also serves as the location of the release.
    const key = chart.alias ?? chart.name.value
    const span =
      parent.charts.length === 0 && !given.overlays
        ? (findYamlEntry(values, key)?.key.span ?? chart.name.span)
        : given.span
    const subchart = { ...installation, span, values: findManifestMapping(values, key) }

    // A dependency that is in the workspace may have dependencies of its own. Any other counts only if it is a
    // database.
    const localPath = chart.repository.startsWith('file://')
      ? chart.repository.slice('file://'.length)
      : `charts/${chart.name.value}`
    const local = context.byPath.get(joinPath(folder, `${localPath}/Chart.yaml`))
    if (!local) return isDatabaseChart(chart.name.value) ? [{ ...subchart, chart }] : []
    const charts = [...parent.charts, chartFile]
    if (charts.includes(local)) return []
    throwIfOverLimit(inputLimits.helmCharts, ++parent.dependencies.count, chart.name.span)
    return expandLocalChart(local, subchart, context, { ...parent, charts, alias: chart.alias })
  })
}

function readDependency(dependency: YamlNode): HelmChartReference | undefined {
  const read = (key: string) => readManifestString(dependency, key)
  const name = read('name')
  return (
    name && { name, repository: read('repository')?.value ?? '', version: read('version'), alias: read('alias')?.value }
  )
}

/** The first condition that is a boolean decides. Without one, a dependency is off if all its set tags are false. */
function isEnabled(dependency: YamlNode, values: YamlNode | undefined): boolean {
  const conditions = readManifestString(dependency, 'condition')?.value.split(',') ?? []
  const [condition] = conditions.flatMap(path => readManifestBoolean(values, ...path.trim().split('.')) ?? [])
  const tags = readKubernetesListField(dependency, 'tags').flatMap(
    tag => readManifestBoolean(values, 'tags', readManifestString(tag)?.value ?? '') ?? [],
  )
  return condition ?? (tags.length === 0 || tags.includes(true))
}
