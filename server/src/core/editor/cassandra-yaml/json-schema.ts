/**
 * JSON Schema for the cassandra.yaml of a version, generated from the settings catalog. Used by editors that support
 * schemas and by `foretell schema`.
 */

import { findQuantityType, listAcceptedQuantityUnits } from '../../catalog/quantity.ts'
import {
  type CatalogValue,
  type ClassSchema,
  getSettingsCatalog,
  rootConfigClass,
  type SettingSchema,
} from '../../catalog/settings-catalog.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { unique } from '../../collections/lists.ts'

interface JsonSchema {
  readonly type?: string | readonly string[]
  readonly enum?: readonly string[]
  readonly [key: string]: unknown
}

const integerTypes = new Set(['int', 'Integer', 'long', 'Long', 'short', 'Short'])
const floatTypes = new Set(['double', 'Double', 'float', 'Float'])
const listTypes = new Set(['List', 'Set', 'String[]', 'LinkedHashSet'])

/**
 * Builds a draft 2020-12 schema. Old names are included as deprecated. Unknown keys are rejected, and empty values are
 * allowed.
 */
export function buildSettingsSchema(series: VersionSeries): JsonSchema {
  const { classes, version } = getSettingsCatalog(series)
  const definitions: Record<string, JsonSchema> = {}
  for (const [name, shape] of Object.entries(classes))
    if (name !== rootConfigClass) definitions[name] = buildClassSchema(series, name, shape)
  return {
    $schema: 'https://json-schema.org/draft/2020-12/schema',
    title: `cassandra.yaml for Cassandra ${version}`,
    ...buildClassSchema(series, rootConfigClass, classes[rootConfigClass]!),
    $defs: definitions,
  }
}

function buildClassSchema(series: VersionSeries, name: string, shape: ClassSchema): JsonSchema {
  const properties: Record<string, JsonSchema> = {}
  for (const [key, property] of Object.entries(shape.properties))
    properties[key] = buildPropertySchema(series, property)

  for (const [key, renamed] of Object.entries(shape.replaced ?? {})) {
    if (Object.hasOwn(shape.properties, key)) continue
    const target = shape.properties[renamed.by]
    const type = renamed.type ?? target?.type
    if (type === undefined) continue
    properties[key] = {
      ...allowNull(buildTypeSchema(series, type, target?.of)),
      description: `Renamed to ${renamed.by}.`,
      deprecated: true,
    }
  }
  if (name === rootConfigClass) return { type: 'object', properties, additionalProperties: false }

  const hasConstructor = (parameter: RegExp) =>
    shape.constructors.some(parameters => parameters.length === 1 && parameter.test(parameters[0]!))
  // A class with a map constructor accepts either a map or a list that contains a map, both for its parameters and for
  // itself.
  const hasMapConstructor = hasConstructor(/Map$/)
  if (hasMapConstructor && properties.parameters) properties.parameters = { type: ['object', 'array', 'null'] }

  const object: JsonSchema = {
    type: 'object',
    properties,
    // Only a concrete class that is no map has a fixed list of keys to check against.
    additionalProperties: shape.map === true || shape.abstract === true,
  }
  const alternatives: JsonSchema[] = []
  if (hasMapConstructor) alternatives.push({ type: 'array', items: object })
  if (hasConstructor(/^String$/)) alternatives.push({ type: 'string' })
  return alternatives.length > 0 ? { anyOf: [object, ...alternatives] } : object
}

function buildPropertySchema(series: VersionSeries, property: SettingSchema): JsonSchema {
  const defaultValue = property.default as CatalogValue | undefined
  return {
    ...allowNull(buildTypeSchema(series, property.type, property.of)),
    ...(defaultValue === undefined || defaultValue === null ? {} : { default: defaultValue }),
    ...(property.deprecated ? { deprecated: true } : {}),
  }
}

/** Also allows null, because Cassandra accepts a key without a value. */
function allowNull(schema: JsonSchema): JsonSchema {
  return typeof schema.type === 'string' && schema.enum === undefined
    ? { ...schema, type: [schema.type, 'null'] }
    : { anyOf: [schema, { type: 'null' }] }
}

function buildTypeSchema(
  series: VersionSeries,
  type: string,
  typeArguments: readonly (string | null)[] | undefined,
): JsonSchema {
  const { classes, enums } = getSettingsCatalog(series)
  if (type === 'boolean' || type === 'Boolean') return { type: 'boolean' }
  // YAML reads the value of `cluster_name: 123` as a number, but Cassandra accepts it as a string.
  if (type === 'String') return { anyOf: [{ type: 'string' }, { type: 'number' }, { type: 'boolean' }] }
  if (integerTypes.has(type)) return { type: 'integer' }
  if (floatTypes.has(type)) return { type: 'number' }

  const quantity = findQuantityType(type)
  if (quantity) return { type: 'string', pattern: `^\\d+(?:${listAcceptedQuantityUnits(quantity).join('|')})$` }
  const members = Object.hasOwn(enums, type) ? enums[type]! : undefined
  if (members) return { enum: unique(members.flatMap(member => [member, member.toLowerCase(), member.toUpperCase()])) }

  if (listTypes.has(type) || type.endsWith('[]'))
    return { type: 'array', items: typeArguments?.[0] ? buildTypeSchema(series, typeArguments[0], undefined) : {} }
  if (type.endsWith('Map')) {
    const valueType = typeArguments?.[1]
    return {
      type: 'object',
      additionalProperties:
        valueType && valueType !== 'Map' ? allowNull(buildTypeSchema(series, valueType, undefined)) : true,
    }
  }

  // A class of the catalog has its own definition in the schema. Any other type accepts every value.
  return Object.hasOwn(classes, type) ? { $ref: `#/$defs/${type}` } : {}
}
