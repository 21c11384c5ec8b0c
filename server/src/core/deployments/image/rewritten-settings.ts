/** Marks cassandra.yaml settings as unknown when a script modifies them in a way that cannot be analyzed. */
import { getLatestSettingName, listSeriesWithSetting } from '../../catalog/settings-catalog.ts'
import {
  concatMappedText,
  createBuiltInDefaultText,
  type MappedText,
  sliceMappedText,
} from '../../source/mapped-text.ts'
import type { Span } from '../../source/span.ts'
import { findSettingsWrittenByScript } from '../../syntax/image-script.ts'
import type { ConfigEdit } from './script-effects.ts'

/** Matches a setting together with all lines indented below it. */
const settingBlockPattern = /(?<![^\n])([\w-]+):[^\n]*\n?(?:(?:[ \t#-][^\n]*)?\n)*/g
/** Matches the words that can identify a line, unlike `true` or `s`: nested keys, class names and the loopback name. */
const distinctiveWordPattern = /_|[a-z][A-Z]|^(?:seeds|keystore|truststore|localhost)$/

/** Returns the newest names of the settings that edits may change, or undefined if they may change any setting. */
export function listEditedSettings(edits: readonly ConfigEdit[], yaml: string): ReadonlySet<string> | undefined {
  const blocks = edits.length === 0 ? [] : [...yaml.matchAll(settingBlockPattern)]
  const findSettings = (word: string): readonly string[] => {
    if (listSeriesWithSetting(word).length > 0) return [word]
    if (word === 'seeds') return ['seed_provider']
    return distinctiveWordPattern.test(word)
      ? blocks.filter(([text]) => text.includes(word)).map(match => match[1]!)
      : []
  }
  const names = new Set<string>()
  for (const { expressions = [''], script } of edits)
    for (const expression of expressions) {
      const named = (expression.match(/[A-Za-z]\w*/g) ?? []).flatMap(findSettings)
      // A loop over setting names has them elsewhere in the script.
      const settings = named.length === 0 && expression.includes('$') ? [...findSettingsWrittenByScript(script)] : named
      if (settings.length === 0) return undefined
      for (const name of settings) names.add(getLatestSettingName(name))
    }
  return names
}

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
  for (const { 0: match, 1: name, index } of yaml.text.matchAll(settingBlockPattern)) {
    if (!names.has(getLatestSettingName(name!))) continue
    parts.push(sliceMappedText(yaml, offset, index), createUnknownLine(name!))
    missing.delete(getLatestSettingName(name!))
    offset = index + match.length
  }
  const rest = sliceMappedText(yaml, offset)
  const finalNewline = rest.text === '' || rest.text.endsWith('\n') ? [] : [createBuiltInDefaultText('\n', span)]
  return concatMappedText([...parts, rest, ...finalNewline, ...[...missing].map(createUnknownLine)])
}
