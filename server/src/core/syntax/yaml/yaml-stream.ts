/** Finds the documents of a YAML stream. It uses no parser, so the extension's file detection can include it. */

/** The range of one document in a YAML stream, including its start marker. */
export interface YamlDocumentRange {
  readonly start: number
  readonly end: number
}

/**
 * Splits a YAML stream into documents without parsing them, as kubectl does. Every `---` marker at the start of a line
 * ends a document, in any context.
 */
export function splitYamlDocuments(text: string): readonly YamlDocumentRange[] {
  const starts = [0]
  for (const { index } of text.matchAll(/^---(?=[ \t\r\n]|$)/gm)) if (index > 0) starts.push(index)
  return starts.map((start, i) => ({ start, end: starts[i + 1] ?? text.length }))
}
