/** Parser for the `Node configuration` line that Cassandra logs at startup, and the settings of any output. */
import { isSecretValue } from '../../source/redact-secrets.ts'
import { createSpan, type Located, located } from '../../source/span.ts'
import { type LineReader, sliceText, splitPair, splitText, type Text } from './line-reader.ts'
import type { SettingRecord, SettingsOutput } from './saved-output.ts'

const logLineStart = 'Node configuration:['
const versionLabel = 'Cassandra version: '

export function readLogSettings(reader: LineReader): SettingsOutput | undefined {
  const line = reader.line!
  if (!line.text.startsWith(logLineStart)) return undefined
  reader.advance()
  // The settings are sorted by name, and this one is among the last in every version.
  const lateSetting = line.text.indexOf('; write_request_timeout')
  const end = lateSetting < 0 ? -1 : line.text.indexOf(']', lateSetting)
  if (end < 0) {
    reader.skip(sliceText(line, 0, logLineStart.length), 'The `Node configuration` line is cut off or split.')
    return undefined
  }
  // The text of a Java array contains a semicolon, but no space after it.
  const entries = splitText(sliceText(line, logLineStart.length, end), '; ')
  const pairs = entries.map(entry => splitPair(entry, '=')).filter(pair => pair !== undefined)
  return {
    kind: 'log-settings',
    span: reader.getSpan(),
    isIncomplete: false,
    settings: toSettingRecords(reader, pairs),
    version: findLoggedVersion(reader),
  }
}

/** Cassandra logs its version later in the same startup. */
function findLoggedVersion({ file, end }: LineReader): Located<string> | undefined {
  const pattern = /Node configuration:\[|Cassandra version: (\d[\w.-]{1,40})/g
  pattern.lastIndex = end
  const match = pattern.exec(file.text)
  if (!match?.[1]) return undefined
  const start = match.index + versionLabel.length
  return located(match[1], createSpan(file, start, start + match[1].length))
}

export function toSettingRecords(reader: LineReader, pairs: readonly (readonly [Text, Text])[]): SettingRecord[] {
  return pairs
    .filter(([name, value]) => /^[\w.]{1,200}$/.test(name.text) && isInformative(value.text))
    .filter(([name, value]) => !isSecretValue(name.text, value.text))
    .map(([name, value]) => ({ name: reader.locate(name), value: reader.locate(value) }))
}

function isInformative(value: string): boolean {
  return value !== 'null' && value !== '<REDACTED>' && !/^[\w.$[;]{1,300}@[\da-f]{1,8}$/.test(value)
}
