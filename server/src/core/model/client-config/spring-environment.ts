/** Spring's `Environment`: property sources in order of precedence, with relaxed names and placeholders. */

import { memoize } from '../../cache/memoize.ts'
import type { ApplicationContainer, LaunchValue } from '../../deployments/applications/application-container.ts'
import { type Unknown, unknown } from '../../source/fact.ts'
import { inputLimits, throwIfOverLimit } from '../../source/limits.ts'
import { containsPlaceholder } from '../../source/placeholder.ts'
import type { Span } from '../../source/span.ts'
import { toUniformVariableName } from '../../syntax/client-config.ts'
import { buildPlaceholderPattern, type SpringProperty, toUniformName } from '../../syntax/spring/spring-documents.ts'
import {
  brokenValue,
  type ConfigString,
  isEnvironmentComplete,
  readLaunchValue,
  sliceConfigString,
} from './config-value.ts'

export interface PropertySource {
  /** By uniform name. */
  readonly properties: ReadonlyMap<string, SpringProperty>
  readonly kind: 'file' | 'variables' | 'arguments'
}

export interface SpringEnvironment {
  /** From the highest precedence to the lowest. */
  readonly sources: readonly PropertySource[]
  readonly container: ApplicationContainer | undefined
}

export type SpringValue = ConfigString | Unknown

export const toFileSource: (properties: readonly SpringProperty[]) => PropertySource = memoize(properties => ({
  kind: 'file',
  properties: new Map(properties.map(property => [toUniformName(property.name), property])),
}))

/** In a variable's name, an underscore stands for a dot or a dash. So only its letters and digits are compared. */
export const toVariableKey = (name: string): string => name.toLowerCase().replace(/[^a-z\d]/g, '')

export const jsonVariable = 'SPRING_APPLICATION_JSON'

/** Flattens a JSON object. All properties get its span. Returns undefined if it is invalid or partly unknown. */
export function readJsonProperties({ text, span }: LaunchValue): readonly LaunchValue[] | undefined {
  const flatten = (value: unknown, name: string): readonly LaunchValue[] => {
    if (value === null) return []
    if (typeof value !== 'object') return [{ name, text: String(value), span }]
    return Object.entries(value).flatMap(([key, item]) => flatten(item, name === '' ? key : `${name}.${key}`))
  }
  try {
    return text.includes('${') ? undefined : flatten(JSON.parse(text), '')
  } catch {
    return undefined
  }
}

export const listJsonProperties = ({ variables }: ApplicationContainer): readonly LaunchValue[] =>
  variables.flatMap(variable => (variable.name === jsonVariable && readJsonProperties(variable)) || [])

/** Returns the sources that take precedence over all files. */
export const listLaunchSources: (container: ApplicationContainer) => readonly PropertySource[] = memoize(container => {
  const index = (values: readonly LaunchValue[], getKey: (name: string) => string) =>
    new Map(values.map(value => [getKey(value.name), value]))
  return [
    { kind: 'arguments', properties: index(container.programArguments, toUniformName) },
    { kind: 'arguments', properties: index(listJsonProperties(container), toUniformName) },
    { kind: 'arguments', properties: index(container.systemProperties, toUniformName) },
    { kind: 'variables', properties: index(container.variables, toVariableKey) },
  ]
})

export interface ListedProperty extends SpringProperty {
  readonly uniformName: string
  readonly isVariable: boolean
}

/** Lists the properties whose uniform names pass a test, from the lowest precedence to the highest. */
export function listProperties(
  { sources }: SpringEnvironment,
  test: (uniformName: string) => boolean,
): readonly ListedProperty[] {
  return sources.toReversed().flatMap(({ kind, properties }) =>
    [...properties].flatMap(([key, property]) => {
      const isVariable = kind === 'variables'
      const uniformName = isVariable ? toUniformVariableName(property.name) : key
      return test(uniformName) ? { ...property, uniformName, isVariable } : []
    }),
  )
}

/** Finds a property by its canonical name, such as `spring.cassandra.local-datacenter`. */
function findInSource({ kind, properties }: PropertySource, name: string): SpringProperty | undefined {
  if (kind !== 'variables') return properties.get(toUniformName(name))
  const variable = properties.get(toVariableKey(name))
  if (!variable) return undefined
  // SystemEnvironmentPropertyMapper either drops all dashes, or replaces them all with underscores.
  const written = variable.name.toLowerCase().replace(/_$/, '')
  const isMatch =
    written.replaceAll('_', '.') === toUniformName(name) ||
    written === name.toLowerCase().replace(/[.[-]/g, '_').replaceAll(']', '') ||
    (written.includes('.') && toUniformName(written) === toUniformName(name))
  return isMatch ? variable : undefined
}

export function getSpringValue(environment: SpringEnvironment, name: string): SpringValue | undefined {
  for (const source of environment.sources) {
    const property = findInSource(source, name)
    if (property) return resolveProperty(createResolution(environment), source, property)
  }
  return undefined
}

/** Resolves the placeholder of a `@Value` in code. */
export const resolveInjected = (environment: SpringEnvironment, text: string, span: Span): SpringValue =>
  resolvePlaceholders(createResolution(environment), { kind: 'string', text, span })

/** Binds a list, which is either comma-separated or indexed. The first source that has it replaces all others. */
export function getSpringList(environment: SpringEnvironment, name: string): readonly SpringValue[] | undefined {
  const resolution = createResolution(environment)
  for (const source of environment.sources) {
    const whole = findInSource(source, name)
    if (whole) return splitAtCommas(resolveProperty(resolution, source, whole))
    const items: SpringValue[] = []
    for (let item = findInSource(source, `${name}[0]`); item; item = findInSource(source, `${name}[${items.length}]`))
      items.push(resolveProperty(resolution, source, item))
    if (items.length > 0) return items
  }
  return undefined
}

function splitAtCommas(value: SpringValue): readonly SpringValue[] {
  if (value.kind === 'unknown') return [value]
  return [...value.text.matchAll(/[^,]+/g)].flatMap(({ 0: item, index }) => {
    const start = index + item.length - item.trimStart().length
    return item.trim() === '' ? [] : sliceConfigString(value, start, start + item.trim().length)
  })
}

interface Resolution {
  readonly environment: SpringEnvironment
  /** The properties that are being resolved. */
  readonly active: Set<SpringProperty>
  depth: number
  steps: number
}

const createResolution = (environment: SpringEnvironment): Resolution => ({
  environment,
  active: new Set(),
  depth: 0,
  steps: 0,
})

function resolveProperty(resolution: Resolution, { kind }: PropertySource, property: SpringProperty): SpringValue {
  const { text, span } = property
  if (kind !== 'file') return readLaunchValue(property)
  if (text.match(buildPlaceholderPattern)) return unknown('the build fills it in', span)
  if (resolution.active.has(property)) return brokenValue('its placeholders form a cycle', span)
  resolution.active.add(property)
  const value = resolvePlaceholders(resolution, { kind: 'string', text, span })
  resolution.active.delete(property)
  return value.kind === 'string' && containsPlaceholder(value.text) ? unknown('it contains a placeholder', span) : value
}

/** Replaces each `${name}` and `${name:default}`. A value that is one placeholder gets the span of its replacement. */
function resolvePlaceholders(resolution: Resolution, value: ConfigString): SpringValue {
  const { text, span } = value
  throwIfOverLimit(inputLimits.clientConfigDepth, ++resolution.depth, span!)
  let result = { ...value, text: '' }
  let offset = 0
  for (let found = findPlaceholder(text, 0); found; found = findPlaceholder(text, offset)) {
    const replacement = resolvePlaceholder(resolution, value, found)
    if (replacement.kind === 'unknown' || found.end - found.start === text.length) {
      resolution.depth--
      return replacement
    }
    resolution.steps += text.length + replacement.text.length
    throwIfOverLimit(inputLimits.clientConfigSteps, resolution.steps, span!)
    result = {
      ...result,
      text: result.text + text.slice(offset, found.start) + replacement.text,
      unlessVariable: result.unlessVariable ?? replacement.unlessVariable,
    }
    offset = found.end
  }
  resolution.depth--
  return { ...result, text: result.text + text.slice(offset) }
}

interface Placeholder {
  readonly start: number
  /** The offset of the colon before the default, if there is one. */
  readonly colon: number | undefined
  readonly end: number
}

function findPlaceholder(text: string, from: number): Placeholder | undefined {
  const start = text.indexOf('${', from)
  let colon: number | undefined
  for (let offset = start + 2, depth = 1; start >= 0 && offset < text.length; offset++)
    if (text[offset] === '{') depth++
    else if (text[offset] === ':' && depth === 1) colon ??= offset
    else if (text[offset] === '}' && --depth === 0) return { start, colon, end: offset + 1 }
  return undefined
}

function resolvePlaceholder(resolution: Resolution, value: ConfigString, found: Placeholder): SpringValue {
  const { start, colon, end } = found
  const key = resolvePlaceholders(resolution, sliceConfigString(value, start + 2, colon ?? end - 1))
  if (key.kind === 'unknown') return key
  const name = key.text
  const { sources, container } = resolution.environment
  // Only a canonical name finds other spellings in a file.
  const isCanonical = /^[a-z\d.[\]-]+$/.test(name)
  for (const source of sources) {
    const property = findInSource(source, name) ?? findVariable(source, name)
    if (property && (isCanonical || source.kind === 'variables' || property.name === name))
      return resolveProperty(resolution, source, property)
  }
  const shownName = /^[\w.[\]-]{1,99}$/.test(name) ? `\`${name}\`` : 'a placeholder'
  if (colon === undefined) return unknown(`the files do not set ${shownName}`, value.span)
  const fallback = resolvePlaceholders(resolution, sliceConfigString(value, colon + 1, end - 1))
  return fallback.kind === 'unknown' || isEnvironmentComplete(container)
    ? fallback
    : { ...fallback, unlessVariable: name }
}

/** A placeholder finds a variable by its exact name too. */
function findVariable({ kind, properties }: PropertySource, name: string): SpringProperty | undefined {
  const variable = kind === 'variables' ? properties.get(toVariableKey(name)) : undefined
  return variable?.name === name ? variable : undefined
}
