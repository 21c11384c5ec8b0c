/** Builds one overlay as `kustomize build` does: resources, generators, components, then transformers. */

import { inputLimits, throwIfOverLimit } from '../../../source/limits.ts'
import { createSpan, getSpanText, type Located } from '../../../source/span.ts'
import { keepReadable, type SkippedInput, skipNodes, skipUnknownKeys } from '../../skipped-input.ts'
import { databasePattern, type KubernetesObject, listManifests, parseKubernetesManifest } from '../objects.ts'
import { readKubernetesListField, readManifestString } from '../resource-fields.ts'
import { applyGenerators } from './generators.ts'
import {
  findKustomization,
  findKustomizeInput,
  type Kustomization,
  type KustomizeContext,
  kustomizationKeys,
  markObjectUnknown,
} from './kustomization-file.ts'
import { applyPatches } from './patches.ts'
import { applyReplacements } from './replacements.ts'
import { transformMetadata, transformWorkload } from './transformers.ts'

export interface BuiltOverlay {
  readonly objects: readonly KubernetesObject[]
  /** The input that may add objects. What may change an object is recorded in that object. */
  readonly skipped: readonly SkippedInput[]
}

interface BuildState {
  readonly byPath: KustomizeContext['byPath']
  readonly skipped: SkippedInput[]
  /** The kustomizations that are being built, outermost first. */
  readonly stack: Kustomization[]
  baseCount: number
  objectCount: number
}

export function buildOverlay(kustomization: Kustomization, byPath: KustomizeContext['byPath']): BuiltOverlay {
  const state: BuildState = { byPath, skipped: [], stack: [], baseCount: 0, objectCount: 0 }
  return { objects: build(kustomization, [], state), skipped: state.skipped }
}

/** `inherited` has the objects of the overlay that uses a component. */
function build(
  kustomization: Kustomization,
  inherited: readonly KubernetesObject[],
  state: BuildState,
): readonly KubernetesObject[] {
  const { file, root, resources, components } = kustomization
  const context: KustomizeContext = { kustomization, byPath: state.byPath }
  const span = createSpan(file, 0, 0)
  throwIfOverLimit(inputLimits.kustomizeDepth, state.stack.push(kustomization), span)
  throwIfOverLimit(inputLimits.kustomizeBases, state.baseCount++, span)

  let objects = applyGenerators([...inherited, ...resources.flatMap(path => loadResource(path, state))], context)
  for (const path of components) objects = applyComponent(objects, path, state)
  state.objectCount += objects.length
  throwIfOverLimit(inputLimits.kustomizeObjects, state.objectCount, span)

  objects = applyPatches(applyPatches(objects, context, 'patchesStrategicMerge'), context, 'patches')
  objects = applyPatches(transformMetadata(objects, kustomization), context, 'patchesJson6902')
  objects = applyReplacements(
    objects.map(object => transformWorkload(object, kustomization)),
    context,
  )

  for (const unknown of skipUnknownKeys(root, kustomizationKeys, 'a kustomization')) {
    const key = getSpanText(unknown.span)
    const skipped = skipNodes(unknown.span, `Foretell does not apply the key \`${key}\` of a kustomization`)
    // A generator plugin only adds objects.
    if (key === 'generators') state.skipped.push(unknown)
    else objects = objects.map(object => markObjectUnknown(object, skipped))
  }
  state.skipped.push(...listFieldConfigurations(context), ...listDatabaseCharts(root))

  state.stack.pop()
  return objects.map(object => ({ ...object, file, overlays: [file.path, ...(object.overlays ?? [])] }))
}

/** Lists the `configurations` that point `replicas` or `images` to other fields. Most only declare name references. */
function listFieldConfigurations(context: KustomizeContext): readonly SkippedInput[] {
  const reason = 'Foretell does not apply this configuration, which may change sizes or images in other fields.'
  return readKubernetesListField(context.kustomization.root, 'configurations')
    .flatMap(item => readManifestString(item) ?? [])
    .filter(({ value }) => /^(?:replicas|images):/m.test(findKustomizeInput(context, value)?.text ?? 'images:'))
    .map(({ span }) => ({ span, reason }))
}

function listDatabaseCharts(root: Kustomization['root']): readonly SkippedInput[] {
  const reason =
    'It sets up Cassandra with a Helm chart, which Foretell does not render. ' +
    'To check it, run `kubectl kustomize --enable-helm … | foretell check -`.'
  return readKubernetesListField(root, 'helmCharts')
    .flatMap(chart => readManifestString(chart, 'name') ?? [])
    .filter(({ value }) => databasePattern.test(value) && !infrastructurePattern.test(value))
    .map(({ span }) => ({ span, reason }))
}

/** Resources that install operators and their prerequisites declare no nodes. */
const infrastructurePattern = /operator|cert-manager|\bcrds?\b/i

function loadResource({ value: path, span }: Located<string>, state: BuildState): readonly KubernetesObject[] {
  const base = findKustomization(state.byPath, path)
  if (base && !state.stack.includes(base)) return build(base, [], state)
  const file = keepReadable(state.byPath.get(path))
  if (file) return listManifests(file).flatMap(parseKubernetesManifest)
  const written = getSpanText(span)
  // A URL may contain credentials.
  const isRemote = /[:?]|^["']?github\.com\//.test(written)
  const problem = isRemote ? 'Foretell does not fetch remote resources' : `${path} was not found in the workspace`
  if (base) state.skipped.push({ span, reason: 'The kustomizations include each other in a cycle.' })
  else if (!infrastructurePattern.test(written))
    state.skipped.push({ span, reason: `${problem}. The resource may declare nodes or their configuration.` })
  return []
}

function applyComponent(
  objects: readonly KubernetesObject[],
  { value: path, span }: Located<string>,
  state: BuildState,
): readonly KubernetesObject[] {
  const component = findKustomization(state.byPath, path)
  if (component && !state.stack.includes(component)) return build(component, objects, state)
  const problem = component ? 'The components include each other in a cycle' : 'This component is not in the workspace'
  return objects.map(object => markObjectUnknown(object, skipNodes(span, problem)))
}
