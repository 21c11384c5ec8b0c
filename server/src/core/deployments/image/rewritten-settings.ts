/**
 * Settings of a cassandra.yaml that scripts write in ways that cannot be followed: whatever stands there is unknown.
 */
import { newestName } from '../../catalog/settings-catalogue.ts'
import { cut, joined, type PlacedText, shipped } from '../../source/placed-text.ts'
import type { Span } from '../../source/span.ts'

/** Each setting, by its newest name, with an unknown value, whether the file has it or not. */
export function withUnknownSettings(yaml: PlacedText, names: ReadonlySet<string>, at: Span): PlacedText {
  if (names.size === 0) return yaml
  const unknownLine = (name: string) => shipped(`${name}: \${${name} as a script writes it}\n`, at)
  const parts: PlacedText[] = []
  const missing = new Set(names)
  let from = 0
  // A setting with all lines that are indented below it.
  for (const { 0: whole, 1: name, index } of yaml.text.matchAll(
    /(?<![^\n])([\w-]+):[^\n]*\n?(?:(?:[ \t#-][^\n]*)?\n)*/g,
  )) {
    if (!names.has(newestName(name!))) continue
    parts.push(cut(yaml, from, index), unknownLine(name!))
    missing.delete(newestName(name!))
    from = index + whole.length
  }
  const rest = cut(yaml, from)
  const ending = rest.text === '' || rest.text.endsWith('\n') ? [] : [shipped('\n', at)]
  return joined([...parts, rest, ...ending, ...[...missing].map(unknownLine)])
}
