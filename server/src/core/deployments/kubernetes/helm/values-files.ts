/**
 * Finds the releases that no Application or HelmRelease declares: charts with a database among their dependencies, and
 * values files on their own. The command line of `helm install` is unknown, so the names of the files have to tell
 * which of them belong together.
 */

import { startsWithEnvironment } from '../../../source/environments.ts'
import { LimitExceededError } from '../../../source/limits.ts'
import { baseName, dirName, isInFolder, joinPath, type SourceFile } from '../../../source/source-file.ts'
import { createSpan } from '../../../source/span.ts'
import { helmAdvice } from '../../../syntax/unread-forms.ts'
import { parseKubernetesYaml } from '../../../syntax/yaml/tool-yaml.ts'
import { findYamlEntry, type YamlMapping, type YamlNode } from '../../../syntax/yaml/yaml-tree.ts'
import type { SkippedInput } from '../../skipped-input.ts'
import { findManifestField, findManifestMapping, readManifestBoolean, readManifestString } from '../resource-fields.ts'
import { hasOnlyBitnamiKeys } from './bitnami-values.ts'
import { hasBitnamiKeys, hasK8ssandraKeys } from './known-charts.ts'
import { expandLocalChart } from './local-charts.ts'
import type { HelmContext, HelmInstallation, HelmRelease } from './release.ts'
import { mergeValues, parseValues } from './values.ts'

const stripExtension = (path: string): string => path.replace(/\.ya?ml$/i, '')

/** Returns `prod` for `values-prod.yaml` or `prod-values.yaml` next to `values.yaml`. */
function findOverlayName(path: string, basePath: string): string | undefined {
  const [name, stem] = [path, basePath].map(candidate => stripExtension(baseName(candidate))) as [string, string]
  if (dirName(path) !== dirName(basePath) || name.length <= stem.length + 1) return undefined
  if (name.startsWith(stem) && '-._'.includes(name[stem.length]!)) return name.slice(stem.length + 1)
  return name.endsWith(stem) && '-._'.includes(name.at(-stem.length - 1)!) ? name.slice(0, -stem.length - 1) : undefined
}

/** Checks for a file such as `envs/prod/values.yaml` or `values/prod.yaml` below the folder of `values.yaml`. */
function isInEnvironmentFolder(path: string, basePath: string): boolean {
  const folder = dirName(basePath)
  if (baseName(basePath) !== 'values.yaml' || (folder !== '' && !path.startsWith(`${folder}/`))) return false
  const relative = stripExtension(path.slice(folder === '' ? 0 : folder.length + 1))
  const [, parent, name = ''] =
    /^(envs?\/|environments\/|overlays\/|values\/)?([^/]+)(?:\/values)?$/.exec(relative) ?? []
  return parent !== undefined || startsWithEnvironment(name)
}

function createInstallation(name: string, files: readonly [SourceFile, ...SourceFile[]]): HelmInstallation {
  const skipped: SkippedInput[] = []
  const layers = files.map(file => parseValues(file, skipped))
  const file = files.at(-1)!
  const top = layers.at(-1)
  const span = (findYamlEntry(top, 'replicaCount') ?? top?.entries[0])?.key.span ?? createSpan(file, 0, 0)
  return { name, span, file, values: mergeValues(layers), skipped }
}

/**
 * Returns one release for each overlay that changes the database's values. The chart's own values count as a release
 * only if an environment may run with them unchanged.
 */
export function readChartReleases(
  chartFile: SourceFile,
  files: readonly SourceFile[],
  context: HelmContext,
): readonly HelmRelease[] {
  const folder = dirName(chartFile.path)
  const basePath = joinPath(folder, 'values.yaml')
  const overlays = files.filter(
    ({ path }) =>
      path.startsWith(folder) &&
      (findOverlayName(path, basePath) !== undefined || isInEnvironmentFolder(path, basePath)) &&
      !context.usedPaths.has(path),
  )
  for (const { path } of overlays) context.usedPaths.add(path)

  const requirementsPath = joinPath(folder, 'requirements.yaml')
  // Only a chart that is the database, or may depend on it, needs its values parsed.
  const metadata = chartFile.text + (context.byPath.get(requirementsPath)?.text ?? '')
  const hasSubcharts = files.some(({ path }) => isInFolder(path, joinPath(folder, 'charts')))
  if (!hasSubcharts && !/cassandra|k8ssandra|scylla|file:/.test(metadata)) {
    for (const path of [chartFile.path, basePath, requirementsPath])
      if (context.byPath.get(path)) context.usedPaths.add(path)
    return []
  }

  const name = readManifestString(parseKubernetesYaml(chartFile).root, 'name')?.value ?? 'release'
  const defaults = createInstallation(name, [context.byPath.get(basePath) ?? chartFile])
  const base = expandLocalChart(chartFile, { ...defaults, values: undefined, skipped: [] }, context)
  const releases = overlays.flatMap(file => expandLocalChart(chartFile, createInstallation(name, [file]), context))

  const isUnchanged = (release: HelmRelease) =>
    release.skipped.length === 0 &&
    base.some(({ values, chart }) => values === release.values && chart.name.span === release.chart.name.span)
  const changed = releases.filter(release => !isUnchanged(release))
  return [...(releases.length === 0 || changed.length < releases.length ? base : []), ...changed]
}

/** Reads the values files outside charts that have the keys of a known chart, with their overlays. */
export function readStandaloneReleases(files: readonly SourceFile[], context: HelmContext): readonly HelmRelease[] {
  const unused = files.filter(
    ({ path }) => !context.usedPaths.has(path) && !context.byPath.get(joinPath(dirName(path), 'Chart.yaml')),
  )
  const charts = new Map(
    unused.flatMap(file => {
      const chart = identifyValuesFile(file)
      return chart ? [[file, chart] as const] : []
    }),
  )

  const bases = [...charts].sort(([a], [b]) => a.path.length - b.path.length)
  return bases.flatMap(([base, chart]) => {
    if (context.usedPaths.has(base.path)) return []
    // `values-kafka.yaml` and `values-dc2.yaml` are not overlays of `values.yaml`.
    const overlays = unused.filter(
      file =>
        startsWithEnvironment(findOverlayName(file.path, base.path) ?? '') ||
        (/cassandra/i.test(base.path) && isInEnvironmentFolder(file.path, base.path)),
    )

    for (const { path } of [base, ...overlays]) context.usedPaths.add(path)
    const installations =
      overlays.length === 0
        ? [createInstallation(chart, [base])]
        : overlays.map(file => createInstallation(chart, [base, file]))
    return installations.map(installation => ({
      ...installation,
      chart: { name: { value: chart, span: installation.span }, repository: 'bitnami' },
    }))
  })
}

const valuesKeyPattern = /^[ \t]*(?:dbUser|seedCount|endpointSnitch|datacenters|replicaCount|maxHeapSize):/m

/** A quick test before a file is parsed. */
export const mayBeDatabaseValues = ({ text }: SourceFile): boolean =>
  (valuesKeyPattern.test(text) || /^cassandra:|bitnami\w{0,9}\/cassandra/m.test(text)) &&
  !/^(?:apiVersion|kind|services):/m.test(text)

function parseCandidate(file: SourceFile): YamlMapping | undefined {
  if (!mayBeDatabaseValues(file)) return undefined
  const { root, problem } = parseKubernetesYaml(file)
  if (problem?.kind === 'over-limit' && /cassandra|seedCount|endpointSnitch/i.test(`${file.path} ${file.text}`))
    throw new LimitExceededError(problem.limit, problem.span)
  return findManifestMapping(root)
}

const isNamedForChart = (path: string): boolean =>
  /(?:^|\/)(?:values[-._/]cassandra\.|cassandra[-._/]values)[^/]{0,40}$/i.test(path)

const k8ssandraHintPattern = /values|helm|k8ssandra|cassandraLibDirVolume|^(?:stargate|reaper|medusa):/im

/** Returns the name of the chart that a file has the values of. */
function identifyValuesFile(file: SourceFile): string | undefined {
  const values = parseCandidate(file)
  if (hasK8ssandraKeys(values)) return k8ssandraHintPattern.test(`${file.path}\n${file.text}`) ? 'k8ssandra' : undefined
  const hasWeakKeys =
    findManifestMapping(values, 'dbUser') ??
    (hasOnlyBitnamiKeys(values) ? findManifestMapping(values, 'jvm') : undefined) ??
    (findManifestField(values, 'replicaCount') && findManifestMapping(values, 'cluster'))
  if (!hasBitnamiKeys(values) && !(isNamedForChart(file.path) && hasWeakKeys)) return undefined
  const image = readManifestString(values, 'image', 'repository')?.value
  if (/scylla/i.test(image ?? file.path)) return 'scylladb'
  return image === undefined || /cassandra/i.test(image) ? 'cassandra' : undefined
}

/** Lists the files that no release uses, although they have values for one. */
export function skipUnusedValues(files: readonly SourceFile[], { usedPaths }: HelmContext): readonly SkippedInput[] {
  const bases = files.filter(file => usedPaths.has(file.path) && mayBeDatabaseValues(file))
  return files
    .filter(({ path }) => !usedPaths.has(path))
    .flatMap(file => [...skipSubchartValues(file), ...skipPossibleOverlay(file, bases)])
}

function skipPossibleOverlay(file: SourceFile, bases: readonly SourceFile[]): readonly SkippedInput[] {
  const { path } = file
  const base = bases
    .filter(other => findOverlayName(path, other.path) ?? isInEnvironmentFolder(path, other.path))
    .find(other => identifyValuesFile(other) === 'cassandra')
  if (!base && !isNamedForChart(path)) return []
  const values = findManifestMapping(parseKubernetesYaml(file).root)
  if (!values || !hasOnlyBitnamiKeys(values)) return []
  const problem = base
    ? `It may override the Helm values in ${base.path}, but no file says so.`
    : 'It may have Helm values for Cassandra, but no file names the chart.'
  return [{ span: values.entries[0]!.key.span, reason: `${problem} ${helmAdvice}` }]
}

/** The values of the parent chart are unknown. */
function skipSubchartValues(file: SourceFile): readonly SkippedInput[] {
  const isDeployed = (key: string, values: YamlNode | undefined) =>
    readManifestBoolean(values, 'enabled') !== false &&
    (hasK8ssandraKeys(values) ||
      (hasBitnamiKeys(values) && findManifestField(values, 'replicaCount')) ||
      findManifestField(values, 'cluster', 'seedCount') ||
      (key === 'cassandra' &&
        hasOnlyBitnamiKeys(values) &&
        ['replicaCount', 'persistence'].some(name => findManifestField(values, name))))
  const reason = `It has Helm values for Cassandra as a subchart, but the parent chart was not found. ${helmAdvice}`
  return (parseCandidate(file)?.entries ?? [])
    .filter(({ key, value }) => isDeployed(key.text, value))
    .map(({ key }) => ({ span: key.span, reason }))
}
