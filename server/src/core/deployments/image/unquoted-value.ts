/** Checks whether a value that is pasted into a file without quotes is read back as intended. */
import { parseSnitchProperties } from '../../syntax/properties/properties.ts'
import { parseYamlDocument } from '../../syntax/yaml/yaml-document.ts'

/** Returns the value that Cassandra reads from `key: VALUE`, or undefined if the value makes the file invalid. */
export function readBackFromYaml(value: string): string | undefined {
  if (/^[\w.-]*$/.test(value)) return value
  const { root, problems } = parseYamlDocument({ path: '', text: `key: ${value}\n` })
  if (root?.kind !== 'mapping' || problems.length > 0 || root.entries.length !== 1) return undefined
  const entry = root.entries[0]!
  if (entry.key.text !== 'key') return undefined
  if (!entry.value) return ''
  return entry.value.kind === 'scalar' ? entry.value.text : undefined
}

/** Returns the value that java.util.Properties reads from `key= VALUE`. */
export function readBackJavaPropertyValue(value: string): string | undefined {
  if (/^[\w.-]*$/.test(value)) return value
  const { entries } = parseSnitchProperties({ path: '', text: `key= ${value}\n` }, 'rackdc')
  return entries.length === 1 ? entries[0]!.value.trim() : undefined
}

/**
 * Compares a value with what is read back. Surrounding whitespace is always lost, and enclosing quotes are taken as
 * YAML syntax.
 */
export function isValueReadBackAsIntended(value: string, actual: string | undefined): boolean {
  if (actual === undefined) return false
  const intended = value.trim()
  return actual === intended || actual === /^(["'])(.*)\1$/.exec(intended)?.[2]
}
