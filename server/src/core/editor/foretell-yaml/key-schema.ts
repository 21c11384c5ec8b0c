/** Descriptions and types of the keys of foretell.yaml, read from the same schema that validates the file. */

import { lazy } from '../../cache/memoize.ts'
import { createForetellJsonSchema } from '../../project-config/foretell-yaml-schema.ts'
import { dataRatePattern, dataSizePattern, durationPattern } from '../../project-config/foretell-yaml-values.ts'
import { toConfigKeyPathPattern } from './config-names.ts'

/** The subset of JSON Schema that the foretell.yaml schema uses. */
export interface ProjectConfigKeySchema {
  readonly description?: string
  readonly deprecated?: boolean
  readonly type?: string | readonly string[]
  readonly enum?: readonly (string | boolean)[]
  readonly examples?: readonly string[]
  readonly pattern?: string
  readonly properties?: Readonly<Record<string, ProjectConfigKeySchema>>
  readonly additionalProperties?: ProjectConfigKeySchema | false
  readonly anyOf?: readonly ProjectConfigKeySchema[]
  readonly items?: ProjectConfigKeySchema
  readonly prefixItems?: readonly ProjectConfigKeySchema[]
}

const getRootSchema = lazy(() => createForetellJsonSchema() as ProjectConfigKeySchema)

/** Finds the schema of the value at a key path, passing through lists. Returns undefined for an unknown key. */
export function findProjectConfigKeySchema(keys: readonly string[]): ProjectConfigKeySchema | undefined {
  let schema: ProjectConfigKeySchema | undefined = getRootSchema()
  for (const key of keys) {
    schema = schema && findChildSchema(getListItemSchema(schema), key)
  }
  return schema
}

function findChildSchema(
  { properties, additionalProperties }: ProjectConfigKeySchema,
  key: string,
): ProjectConfigKeySchema | undefined {
  if (properties && Object.hasOwn(properties, key)) return properties[key]
  return additionalProperties || undefined
}

/** Returns the item schema of a list, or the schema itself for any other type. */
export function getListItemSchema(schema: ProjectConfigKeySchema): ProjectConfigKeySchema {
  return schema.items ?? schema.prefixItems?.[0] ?? schema
}

export function isListKeySchema({ type }: ProjectConfigKeySchema): boolean {
  return type === 'array'
}

const quantities: readonly { readonly pattern: string; readonly name: string; readonly units: readonly string[] }[] = [
  { pattern: durationPattern.source, name: 'duration', units: ['ms', 's', 'm', 'h', 'd', 'w'] },
  { pattern: dataSizePattern.source, name: 'size', units: ['MiB', 'GiB', 'TiB', 'MB', 'GB', 'TB'] },
  { pattern: dataRatePattern.source, name: 'rate', units: ['Mbit/s', 'Gbit/s', 'MB/s', 'GB/s'] },
]

/** Lists the units that a value accepts, if any. */
export function listKeySchemaUnits(schema: ProjectConfigKeySchema): readonly string[] {
  return quantities.find(({ pattern }) => pattern === schema.pattern)?.units ?? []
}

/** Briefly describes the type of a key, such as `duration (ms, s, m, h, d, w)`. */
export function describeProjectConfigKeyType(keys: readonly string[], schema: ProjectConfigKeySchema): string {
  if (schema.anyOf?.some(({ items, additionalProperties }) => items ?? additionalProperties))
    return schema.anyOf
      .map(form => (form.additionalProperties ? 'map' : describeProjectConfigKeyType(keys, form)))
      .join(' or ')
  const item = getListItemSchema(schema)
  const quantity = quantities.find(({ pattern }) => pattern === item.pattern)
  const itemType = quantity ? `${quantity.name} (${quantity.units.join(', ')})` : describePlainType(keys, item)
  return isListKeySchema(schema) ? `list of ${itemType}` : itemType
}

function describePlainType(
  keys: readonly string[],
  { enum: constants, type, properties, additionalProperties }: ProjectConfigKeySchema,
) {
  if (constants) return constants.length > 6 ? 'consistency level' : constants.join(', ')
  if (properties) return 'settings'
  if (additionalProperties) return 'map of names to settings'
  if (type === 'integer') return 'integer'
  if (type === 'number') return 'number'
  if (type === 'boolean') return 'true or false'
  return toConfigKeyPathPattern(keys) === 'assertions' ? 'assertions' : 'string'
}
