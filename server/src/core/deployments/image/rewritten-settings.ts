/** Marks cassandra.yaml settings as unknown when a script modifies them in a way that cannot be analyzed. */
import { getLatestSettingName } from '../../catalog/settings-catalog.ts'
import {
  concatMappedText,
  createBuiltInDefaultText,
  type MappedText,
  sliceMappedText,
} from '../../source/mapped-text.ts'
import type { Span } from '../../source/span.ts'

/**
 * Gives each named setting an unknown value, adding the setting if the file lacks it. `names` holds the newest name of
 * each setting.
 */
export function markSettingsUnknown(yaml: MappedText, names: ReadonlySet<string>, span: Span): MappedText {
  if (names.size === 0) return yaml
  const createUnknownLine = (name: string) =>
    createBuiltInDefaultText(`${name}: \${${name} as a script writes it}\n`, span)
  const parts: MappedText[] = []
  const missing = new Set(names)
  let offset = 0
  // Match a setting together with all lines indented below it.
  for (const { 0: match, 1: name, index } of yaml.text.matchAll(
    /(?<![^\n])([\w-]+):[^\n]*\n?(?:(?:[ \t#-][^\n]*)?\n)*/g,
  )) {
    if (!names.has(getLatestSettingName(name!))) continue
    parts.push(sliceMappedText(yaml, offset, index), createUnknownLine(name!))
    missing.delete(getLatestSettingName(name!))
    offset = index + match.length
  }
  const rest = sliceMappedText(yaml, offset)
  const finalNewline = rest.text === '' || rest.text.endsWith('\n') ? [] : [createBuiltInDefaultText('\n', span)]
  return concatMappedText([...parts, rest, ...finalNewline, ...[...missing].map(createUnknownLine)])
}
