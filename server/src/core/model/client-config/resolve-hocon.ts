/**
 * Resolves HOCON assignments as Lightbend Config does. Resolution is lazy, so a substitution that the driver's settings
 * do not depend on is never evaluated.
 */

import { addToGroup } from '../../collections/group-by.ts'
import type { ApplicationContainer } from '../../deployments/applications/application-container.ts'
import type { SkippedInput } from '../../deployments/skipped-input.ts'
import { unknown } from '../../source/fact.ts'
import { inputLimits, throwIfOverLimit } from '../../source/limits.ts'
import { containsPlaceholder } from '../../source/placeholder.ts'
import type { Span } from '../../source/span.ts'
import type { HoconExpression, HoconPart, HoconSubstitution } from '../../syntax/hocon/hocon-tree.ts'
import {
  brokenValue,
  type ConfigValue,
  emptyConfigObject,
  getConfigValue,
  isEnvironmentComplete,
  markOverridable,
  readLaunchValue,
  withFallback,
} from './config-value.ts'
import { type HoconAssignment, startsWith } from './hocon-assignments.ts'

export interface HoconResolution {
  readonly assignments: readonly HoconAssignment[]
  readonly container: ApplicationContainer | undefined
  /** Where an exceeded limit is reported. */
  readonly span: Span
  /** Receives the unknown values that other settings are merged with. */
  readonly skipped: SkippedInput[]
}

interface Resolver extends HoconResolution {
  readonly results: Map<number, Evaluation>
  /** The indexes of the assignments that are being evaluated. */
  readonly active: Set<number>
  readonly charge: (steps?: number) => void
}

/** An optional substitution that is not set has no value. `variable` names it if it may still be set at run time. */
interface Evaluation {
  readonly value: ConfigValue | undefined
  readonly variable?: string | undefined
}

export function resolveHoconPath(resolution: HoconResolution, path: readonly string[]): ConfigValue | undefined {
  let total = 0
  const charge = (steps = 1) => {
    total += steps
    throwIfOverLimit(inputLimits.clientConfigSteps, total, resolution.span)
  }
  return lookUp({ ...resolution, results: new Map(), active: new Set(), charge }, path, resolution.assignments.length)
}

/** Returns the value that the assignments before `end` give to a path. */
function lookUp(resolver: Resolver, path: readonly string[], end: number): ConfigValue | undefined {
  const indexes = Array.from({ length: end }, (_, index) => index)
  resolver.charge(end)
  return merge(resolver, path, indexes)
}

/** What one assignment contributes to the value at a path. */
type Layer =
  | { readonly kind: 'fields'; readonly keys: readonly string[] }
  /** It hides all earlier assignments. */
  | { readonly kind: 'final'; readonly value: ConfigValue | undefined }
  | { readonly kind: 'none'; readonly variable?: string | undefined }

function getLayer(resolver: Resolver, path: readonly string[], index: number): Layer {
  const assigned = resolver.assignments[index]!.path
  if (assigned.length > path.length && startsWith(assigned, path))
    return { kind: 'fields', keys: [assigned[path.length]!] }
  if (!startsWith(path, assigned)) return { kind: 'none' }
  const { value: whole, variable } = evaluateAssignment(resolver, index)
  if (!whole) return { kind: 'none', variable: assigned.length === path.length ? variable : undefined }
  const value = getConfigValue(whole, path.slice(assigned.length))
  if (value?.kind === 'object') return { kind: 'fields', keys: [...value.fields.keys()] }
  return value || whole.kind !== 'object' ? { kind: 'final', value } : { kind: 'none' }
}

/** Merges assignments from the last to the first, and stops at one that hides all earlier ones. */
function merge(resolver: Resolver, path: readonly string[], indexes: readonly number[]): ConfigValue | undefined {
  const objects: ObjectLayer[] = []
  let variable: string | undefined
  let last: ConfigValue | undefined
  for (const index of indexes.toReversed()) {
    const layer = getLayer(resolver, path, index)
    if (layer.kind === 'fields') objects.push({ ...layer, index })
    else if (layer.kind === 'none') variable ??= layer.variable
    else {
      last = layer.value
      break
    }
  }
  if (objects.length === 0) {
    if (variable === undefined) return last
    return last ? markOverridable(last, variable) : describeUnsetVariable(resolver, variable, indexes, path)
  }
  if (last?.kind === 'unknown' && last.span)
    resolver.skipped.push({ span: last.span, reason: `Some settings of a client are unknown, because ${last.reason}.` })
  return mergeFields(resolver, path, objects.reverse())
}

type ObjectLayer = Extract<Layer, { kind: 'fields' }> & { readonly index: number }

function mergeFields(resolver: Resolver, path: readonly string[], layers: readonly ObjectLayer[]): ConfigValue {
  throwIfOverLimit(inputLimits.clientConfigDepth, path.length, resolver.span)
  const indexesByKey = new Map<string, number[]>()
  for (const { keys, index } of layers) for (const key of keys) addToGroup(indexesByKey, key, index)
  const fields = new Map<string, ConfigValue>()
  for (const [key, indexes] of indexesByKey) {
    resolver.charge(indexes.length)
    const value = merge(resolver, [...path, key], indexes)
    if (value) fields.set(key, value)
  }
  return { kind: 'object', fields }
}

/** A setting that only an optional variable sets is not absent: the variable is probably set. */
function describeUnsetVariable(
  { assignments }: Resolver,
  variable: string,
  indexes: readonly number[],
  path: readonly string[],
): ConfigValue {
  const last = indexes
    .map(index => assignments[index]!)
    .findLast(assignment => assignment.path.length === path.length && startsWith(path, assignment.path))
  const span = last && 'expression' in last ? last.expression.span : undefined
  return unknown(`the files do not set \`${variable}\``, span)
}

function evaluateAssignment(resolver: Resolver, index: number): Evaluation {
  const assignment = resolver.assignments[index]!
  if ('value' in assignment) return assignment
  const { results, active } = resolver
  const { span } = assignment.expression
  if (active.has(index)) return { value: brokenValue('its substitutions form a cycle', span) }
  if (!results.has(index)) {
    throwIfOverLimit(inputLimits.clientConfigDepth, active.add(index).size, span)
    results.set(index, evaluateExpression(resolver, assignment.expression, { ...assignment, index }))
    active.delete(index)
  }
  return results.get(index)!
}

/** The assignment that an expression belongs to. */
interface DatacenterDesign {
  readonly index: number
  readonly path: readonly string[]
  readonly scope: readonly string[]
}

function evaluateExpression(
  resolver: Resolver,
  { parts, span }: HoconExpression,
  datacenter: DatacenterDesign,
): Evaluation {
  if (parts.length === 1) return evaluatePart(resolver, parts[0]!, datacenter)
  const evaluations = parts.map(part => evaluatePart(resolver, part, datacenter))
  const variable = evaluations.find(evaluation => evaluation.variable !== undefined)?.variable
  const values = evaluations.flatMap(({ value }) => value ?? [])
  const solid = values.filter(value => value.kind !== 'string' || value.text.trim() !== '')
  const unresolved = values.find(({ kind }) => kind === 'unknown')
  if (unresolved || values.length === 0) return { value: unresolved, variable }
  if (values.every(value => value.kind === 'string')) {
    if (variable !== undefined) return { value: unknown(`the files do not set \`${variable}\``, span) }
    const text = values.map(value => value.text).join('')
    resolver.charge(text.length)
    const unlessVariable = values.find(value => value.unlessVariable !== undefined)?.unlessVariable
    return { value: { kind: 'string', text, span, unlessVariable } }
  }
  if (solid.every(value => value.kind === 'list')) {
    const items = solid.flatMap(list => list.items)
    resolver.charge(items.length)
    return { value: { kind: 'list', items, span } }
  }
  if (solid.every(({ kind }) => kind === 'object'))
    return { value: solid.reduce((earlier, later) => withFallback(later, earlier, resolver.charge)) }
  return { value: brokenValue('it concatenates values of different types', span) }
}

function evaluatePart(resolver: Resolver, part: HoconPart, datacenter: DatacenterDesign): Evaluation {
  const { span } = part
  switch (part.kind) {
    case 'text':
      if (part.style === 'unquoted' && part.text === 'null') return { value: { kind: 'null' } }
      if (containsPlaceholder(part.text)) return { value: unknown('it contains a placeholder', span) }
      return { value: { kind: 'string', text: part.text, span } }
    case 'array': {
      const items = part.items.flatMap(item => {
        const { value, variable } = evaluateExpression(resolver, item, datacenter)
        return value ?? (variable === undefined ? [] : unknown(`the files do not set \`${variable}\``, item.span))
      })
      return { value: { kind: 'list', items, span } }
    }
    // Only an item of an array gets here, and no modeled setting has such items.
    case 'object':
      return { value: emptyConfigObject }
    case 'substitution':
      return evaluateSubstitution(resolver, part, datacenter)
  }
}

function evaluateSubstitution(
  resolver: Resolver,
  { path, isOptional, span }: HoconSubstitution,
  datacenter: DatacenterDesign,
): Evaluation {
  for (const target of datacenter.scope.length > 0 ? [[...datacenter.scope, ...path], path] : [path]) {
    // A field that refers to itself sees its earlier value.
    const isSelfReference = startsWith(target, datacenter.path)
    if (isSelfReference && hasSubstitutedAncestor(resolver, datacenter.path))
      return { value: unknown('it refers to itself inside an object that is merged with a substitution', span) }
    const value = lookUp(resolver, target, isSelfReference ? datacenter.index : resolver.assignments.length)
    if (value) return { value }
  }
  const name = path.join('.')
  const variable = resolver.container?.variables.find(candidate => candidate.name === name)
  if (variable) return { value: readLaunchValue(variable) }
  if (!isOptional) return { value: unknown(`the files do not set \`${name}\``, span) }
  const mayBeSet = path.length === 1 && !startsWith(path, datacenter.path) && !isEnvironmentComplete(resolver.container)
  return { value: undefined, variable: mayBeSet ? name : undefined }
}

/** Lightbend Config then loses the earlier value of a field in some cases, contrary to its specification. */
function hasSubstitutedAncestor({ assignments, charge }: Resolver, path: readonly string[]): boolean {
  charge(assignments.length)
  return assignments.some(
    other =>
      other.path.length < path.length &&
      startsWith(path, other.path) &&
      'expression' in other &&
      other.expression.parts.some(({ kind }) => kind === 'substitution'),
  )
}
