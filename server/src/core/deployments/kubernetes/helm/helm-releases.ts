/**
 * Finds the Helm releases of Cassandra in a workspace, and builds the objects that their charts render. Templates are
 * not evaluated. Each known chart has a model of what its templates do with the values.
 */

import { lazy, memoize } from '../../../cache/memoize.ts'
import { prepareInSteps, type Task } from '../../../control-flow/task.ts'
import { baseName, dirName, joinPath, type SourceFile } from '../../../source/source-file.ts'
import { createSpan } from '../../../source/span.ts'
import { isHelmFileName } from '../../../syntax/deployment-candidates.ts'
import { findDatabaseChart, helmAdvice } from '../../../syntax/unread-forms.ts'
import { parseKubernetesYaml } from '../../../syntax/yaml/tool-yaml.ts'
import { cacheWithFileReads } from '../../compose/tracked-sources.ts'
import { listDeclarationCandidates } from '../../declaration-candidates.ts'
import type { DeploymentSources } from '../../deployment.ts'
import { type SkippedInput, skipNodes } from '../../skipped-input.ts'
import type { KustomizeOutput } from '../kustomize/kustomizations.ts'
import {
  findKubernetesObjectsByKind,
  type KubernetesManifest,
  type KubernetesObject,
  listManifests,
  mentionsDatabase,
  parseKubernetesManifest,
} from '../objects.ts'
import { readArgoReleases } from './argo-applications.ts'
import { readFluxReleases } from './flux-releases.ts'
import { describeRelease, type HelmOutput } from './helm-nodes.ts'
import { renderRelease } from './known-charts.ts'
import type { HelmContext, HelmRelease } from './release.ts'
import { mayBeDatabaseValues, readChartReleases, readStandaloneReleases, skipUnusedValues } from './values-files.ts'

const releaseKinds: ReadonlySet<string> = new Set(['Application', 'HelmRelease'])
const fluxInputKinds: ReadonlySet<string> = new Set(['HelmRelease', 'HelmRepository', 'OCIRepository', 'ConfigMap'])

const classifyFile = memoize((file: SourceFile): 'declaration' | 'support' | undefined => {
  if (!/\.ya?ml$/i.test(file.path)) return undefined
  const kinds = listManifests(file).map(({ kind }) => kind)
  const mayDeclare = isHelmFileName(file.path) || kinds.some(kind => releaseKinds.has(kind) || kind === 'OCIRepository')
  if ((mayDeclare && mentionsDatabase(file)) || mayBeDatabaseValues(file)) return 'declaration'
  return mayDeclare || kinds.some(kind => fluxInputKinds.has(kind)) ? 'support' : undefined
})

export function* buildHelmReleases(sources: DeploymentSources, kustomized: KustomizeOutput): Task<HelmOutput> {
  const candidates = listDeclarationCandidates(sources.byPath)
  yield* prepareInSteps(candidates, 'reading the deployments', classifyFile)
  const files = candidates.filter(classifyFile)
  if (!files.some(file => classifyFile(file) === 'declaration'))
    return { objects: [], releases: new Map(), skipped: [], usedPaths: new Set() }

  yield 'reading the deployments'
  const cacheKey = { key: 'helm releases', inputs: [...files, ...kustomized.objects] }
  return cacheWithFileReads(sources, cacheKey, ({ byPath }) => {
    const context: HelmContext = { byPath, usedPaths: new Set() }
    const plainFiles = files.filter(({ path }) => !kustomized.usedPaths.has(path))
    const valuesFiles = files.filter(({ text }) => !/^kind:/m.test(text))

    const rendered = [
      ...readDeclaredReleases(plainFiles, kustomized, context),
      ...listCharts(files, context).flatMap(chart =>
        context.usedPaths.has(chart.path) ? [] : readChartReleases(chart, valuesFiles, context),
      ),
      ...readStandaloneReleases(valuesFiles, context),
    ].map(release => {
      // Releases may share a declaration, but each needs a span of its own as a key.
      const { file, start, end } = release.span
      return { release, ...renderRelease({ ...release, span: createSpan(file, start, end) }) }
    })

    return {
      objects: rendered.flatMap(chart => chart.objects),
      releases: new Map(rendered.flatMap(({ release, objects }) => describeRelease(release, objects))),
      skipped: [
        ...rendered.flatMap(chart => chart.skipped),
        ...plainFiles.flatMap(listManifests).flatMap(skipTemplatedRelease),
        ...skipUnusedValues(valuesFiles, context),
      ],
      usedPaths: context.usedPaths,
    }
  })
}

function readDeclaredReleases(
  files: readonly SourceFile[],
  kustomized: KustomizeOutput,
  context: HelmContext,
): readonly HelmRelease[] {
  const manifests = files.flatMap(listManifests)
  const findObjects = (kinds: ReadonlySet<string>) => [
    ...findKubernetesObjectsByKind(manifests, kinds),
    ...kustomized.objects.filter(({ kind }) => kinds.has(kind)),
  ]
  const getFluxInputs = lazy(() => findObjects(fluxInputKinds))
  return findObjects(releaseKinds).flatMap(object => {
    const checked = { ...object, skipped: [...(object.skipped ?? []), ...skipSyntaxError(object)] }
    if (object.group === 'argoproj.io') return readArgoReleases(checked, context)
    return object.group.endsWith('fluxcd.io') ? readFluxReleases(checked, getFluxInputs(), context) : []
  })
}

function skipTemplatedRelease(manifest: KubernetesManifest): readonly SkippedInput[] {
  const { file, part, kind } = manifest
  const offset = releaseKinds.has(kind) ? findDatabaseChart(file.text.slice(part.start, part.end)) : -1
  if (offset < 0 || parseKubernetesManifest(manifest).length > 0) return []
  const reason = `It sets up Cassandra with Helm, but it is a template or is not valid YAML. ${helmAdvice}`
  return [{ span: createSpan(file, part.start + offset, part.start + offset), reason }]
}

function skipSyntaxError({ name: { span } }: KubernetesObject): readonly SkippedInput[] {
  const manifest = listManifests(span.file).find(({ part }) => part.start <= span.start && span.start < part.end)
  const problem = manifest && parseKubernetesYaml(span.file, manifest.part).problem
  return problem ? [skipNodes(problem.span, 'The release is not valid YAML')] : []
}

/** Lists the Chart.yaml files that are not subcharts. Those that refer to another chart by its path come first. */
function listCharts(files: readonly SourceFile[], { byPath }: HelmContext): readonly SourceFile[] {
  const isSubchart = ({ path }: SourceFile) => {
    const parent = dirName(dirName(path))
    return baseName(parent) === 'charts' && byPath.get(joinPath(dirName(parent), 'Chart.yaml')) !== undefined
  }
  const refersToPath = ({ text }: SourceFile) => Number(text.includes('file://'))
  return files
    .filter(file => baseName(file.path) === 'Chart.yaml' && !isSubchart(file))
    .sort((a, b) => refersToPath(b) - refersToPath(a))
}
