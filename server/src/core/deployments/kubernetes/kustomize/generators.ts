/** Implements `configMapGenerator` and `secretGenerator`, which create objects from files and literals. */

import { findMappedSpan, type MappedText, mapWholeFile, sliceMappedText } from '../../../source/mapped-text.ts'
import { baseName, type SourceFile } from '../../../source/source-file.ts'
import type { Span } from '../../../source/span.ts'
import { toMappedScalar } from '../../../syntax/yaml/mapped-scalar.ts'
import type { YamlEntry, YamlNode } from '../../../syntax/yaml/yaml-tree.ts'
import type { SkippedInput } from '../../skipped-input.ts'
import type { KubernetesObject } from '../objects.ts'
import {
  findManifestField,
  findManifestMapping,
  readKubernetesListField,
  readManifestString,
} from '../resource-fields.ts'
import { findKustomizeInput, type KustomizeContext } from './kustomization-file.ts'
import { listObjectNames } from './selectors.ts'
import { createScalar, setField, withEntries } from './tree-edits.ts'

const kindsByField = { configMapGenerator: 'ConfigMap', secretGenerator: 'Secret' }

/** Adds the generated objects, or merges them into those of a base. The content of a file keeps its span there. */
export function applyGenerators(
  objects: readonly KubernetesObject[],
  context: KustomizeContext,
): readonly KubernetesObject[] {
  const generators = Object.entries(kindsByField).flatMap(([field, kind]) =>
    readKubernetesListField(context.kustomization.root, field).map(generator => ({ generator, kind })),
  )
  return generators.reduce((current, { generator, kind }) => applyGenerator(current, generator, kind, context), objects)
}

function applyGenerator(
  objects: readonly KubernetesObject[],
  generator: YamlNode,
  kind: string,
  context: KustomizeContext,
): readonly KubernetesObject[] {
  const name = readManifestString(generator, 'name')
  if (!name) return objects
  const behavior = readManifestString(generator, 'behavior')?.value ?? 'create'
  const isBase = (object: KubernetesObject) => object.kind === kind && listObjectNames(object).includes(name.value)
  const base = behavior === 'create' ? undefined : objects.find(isBase)
  const namespace = readManifestString(generator, 'namespace')?.value
  const root = setField(withEntries(generator, []), ['apiVersion'], createScalar('v1', name.span))
  const object = base ?? { kind, group: '', name, namespace, file: context.kustomization.file, root }
  const inherited = behavior === 'merge' ? base : undefined
  const skipped: SkippedInput[] = [...(inherited?.skipped ?? [])]
  if (behavior === 'merge' && !base)
    skipped.push({ span: name.span, reason: `The ${kind} that this generator extends was not found.` })
  const entries = [
    ...(findManifestMapping(inherited?.root, 'data')?.entries ?? []),
    ...readEntries(generator, context, skipped),
  ]
  const generated = { ...object, skipped, root: setField(object.root, ['data'], withEntries(generator, entries)) }
  return [...objects.filter(other => other !== base), generated]
}

function readEntries(generator: YamlNode, context: KustomizeContext, skipped: SkippedInput[]): readonly YamlEntry[] {
  const listScalars = (key: string) =>
    [findManifestField(generator, key), ...readKubernetesListField(generator, key)].filter(
      item => item?.kind === 'scalar',
    )
  const load = (path: string, span: Span): SourceFile | undefined => {
    const file = findKustomizeInput(context, path)
    if (!file)
      skipped.push({ span, reason: `The file ${path} was not read, so the values that it supplies are unknown.` })
    return file
  }
  const fromEnvFiles = [...listScalars('env'), ...listScalars('envs')].flatMap(({ text, span }) => {
    const file = load(text, span)
    return file ? readEnvLines(file) : []
  })
  const fromLiterals = listScalars('literals').flatMap(item => toEntry(toMappedScalar(item), true))
  const fromFiles = listScalars('files').map(({ text, span }): YamlEntry => {
    const equals = text.indexOf('=')
    const [key, path] = [equals < 0 ? baseName(text) : text.slice(0, equals), text.slice(equals + 1)]
    // Hosts do not read every file. Other keys stay known, and the entry without a value counts as unknown.
    const file = findKustomizeInput(context, path)
    const value = file && createScalar(file.text, findMappedSpan(mapWholeFile(file)) ?? span)
    return { key: createScalar(key, span), value, span }
  })
  return [...fromEnvFiles, ...fromLiterals, ...fromFiles]
}

/** Unlike Compose, Kustomize takes the rest of a line as it is, with quotes and comments. */
function readEnvLines(file: SourceFile): readonly YamlEntry[] {
  const text = mapWholeFile(file)
  return [...file.text.matchAll(/[^\s][^\r\n]*/g)].flatMap(({ 0: line, index }) =>
    line.startsWith('#') ? [] : toEntry(sliceMappedText(text, index, index + line.length), false),
  )
}

function toEntry(assignment: MappedText, stripsQuotes: boolean): YamlEntry[] {
  const { text } = assignment
  const span = findMappedSpan(assignment)
  const equals = text.includes('=') ? text.indexOf('=') : text.length
  if (!span || equals === 0) return []
  const quote = text[equals + 1]
  const isQuoted = stripsQuotes && (quote === '"' || quote === "'") && text.length > equals + 2 && text.endsWith(quote)
  const toScalar = (part: MappedText) => createScalar(part.text, findMappedSpan(part) ?? span)
  const value = isQuoted
    ? sliceMappedText(assignment, equals + 2, text.length - 1)
    : sliceMappedText(assignment, equals + 1)
  return [{ key: toScalar(sliceMappedText(assignment, 0, equals)), value: toScalar(value), span }]
}
