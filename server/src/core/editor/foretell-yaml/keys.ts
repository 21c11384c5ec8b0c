/** Keys of foretell.yaml with what they mean and take: read off its own schema, by which files are accepted. */

import { once } from '../../cache/memo.ts'
import { foretellYamlJsonSchema } from '../../model/project-config/foretell-yaml-schema.ts'
import { durationPattern, ratePattern, sizePattern } from '../../model/project-config/foretell-yaml-values.ts'
import { placeOf } from './names-by-place.ts'

/** The part of JSON Schema that ours is made of. */
export interface KeySchema {
  readonly description?: string
  readonly type?: string | readonly string[]
  readonly enum?: readonly string[]
  readonly pattern?: string
  readonly properties?: Readonly<Record<string, KeySchema>>
  readonly additionalProperties?: KeySchema | false
  readonly items?: KeySchema
  readonly prefixItems?: readonly KeySchema[]
}

const whole = once(() => foretellYamlJsonSchema() as KeySchema)

/** What stands behind these keys; lists are passed through. Undefined for a key that there is not. */
export function schemaAt(keys: readonly string[]): KeySchema | undefined {
  let at: KeySchema | undefined = whole()
  for (const key of keys) {
    at = at && below(itemOf(at), key)
  }
  return at
}

function below({ properties, additionalProperties }: KeySchema, key: string): KeySchema | undefined {
  if (properties && Object.hasOwn(properties, key)) return properties[key]
  return additionalProperties || undefined
}

/** An item of a list; anything else itself. */
export function itemOf(schema: KeySchema): KeySchema {
  return schema.items ?? schema.prefixItems?.[0] ?? schema
}

export function isList({ type }: KeySchema): boolean {
  return type === 'array'
}

const quantities: readonly { readonly pattern: string; readonly words: string; readonly units: readonly string[] }[] = [
  { pattern: durationPattern.source, words: 'duration', units: ['ms', 's', 'm', 'h', 'd', 'w'] },
  { pattern: sizePattern.source, words: 'size', units: ['MiB', 'GiB', 'TiB', 'MB', 'GB', 'TB'] },
  { pattern: ratePattern.source, words: 'rate', units: ['Mbit/s', 'Gbit/s', 'MB/s', 'GB/s'] },
]

/** Units of what a key takes; none for what has none. */
export function unitsOf(schema: KeySchema): readonly string[] {
  return quantities.find(({ pattern }) => pattern === schema.pattern)?.units ?? []
}

/** What a key takes, in few words: `duration (ms, s, m, h, d, w)`. */
export function typeInWords(keys: readonly string[], schema: KeySchema): string {
  const item = itemOf(schema)
  const quantity = quantities.find(({ pattern }) => pattern === item.pattern)
  const one = quantity ? `${quantity.words} (${quantity.units.join(', ')})` : plainType(keys, item)
  return isList(schema) ? `list of ${one}` : one
}

function plainType(keys: readonly string[], { enum: words, type, properties, additionalProperties }: KeySchema) {
  if (words) return words.length > 6 ? 'consistency level' : words.join(', ')
  if (properties) return 'settings'
  if (additionalProperties) return 'names with their settings'
  if (type === 'integer') return 'whole number'
  if (type === 'number') return 'number'
  if (type === 'boolean') return 'true or false'
  return placeOf(keys) === 'assertions' ? 'promises' : 'text'
}
