/** Whether a value that is pasted into a file without quotes arrives as it was meant. */
import { parseProperties } from '../../syntax/properties/properties.ts'
import { parseYamlDocument } from '../../syntax/yaml/yaml-document.ts'

/** What Cassandra reads from `key: VALUE`; undefined when the file cannot be read with it. */
export function readBackFromYaml(value: string): string | undefined {
  if (/^[\w.-]*$/.test(value)) return value
  const { root, problems } = parseYamlDocument({ path: '', text: `key: ${value}\n` })
  if (root?.kind !== 'mapping' || problems.length > 0 || root.entries.length !== 1) return undefined
  const entry = root.entries[0]!
  if (entry.key.text !== 'key') return undefined
  if (!entry.value) return ''
  return entry.value.kind === 'scalar' ? entry.value.text : undefined
}

/** What java.util.Properties reads from `key= VALUE`. */
export function readBackFromProperties(value: string): string | undefined {
  if (/^[\w.-]*$/.test(value)) return value
  const { entries } = parseProperties({ path: '', text: `key= ${value}\n` }, 'rackdc')
  return entries.length === 1 ? entries[0]!.value.trim() : undefined
}

/** Blanks around a value never arrive, and quotes inside of it are meant for YAML. */
export function isReadAsIntended(value: string, actual: string | undefined): boolean {
  if (actual === undefined) return false
  const intended = value.trim()
  return actual === intended || actual === /^(["'])(.*)\1$/.exec(intended)?.[2]
}
