/** Makes two versions of a file comparable when Git has checked one of them out with CRLF. */
import type { SourceFile } from './source-file.ts'

const toLf = (text: string): string => text.replaceAll('\r\n', '\n')
const toCrlf = (text: string): string => text.replace(/\r?\n/g, '\r\n')

export const hasSameLines = (a: string, b: string): boolean => a === b || toLf(a) === toLf(b)

/** Returns `file` with the line ends of `model`, or `file` itself if it has them. */
export function withLineEndsOf(file: SourceFile, model: SourceFile | undefined): SourceFile {
  if (!model || file === model) return file
  const text = hasSameLines(file.text, model.text) ? model.text : convertLineEnds(file.text, model.text)
  if (text === file.text) return file
  return { ...file, text, ...(file.invalidUtf8Offset !== undefined && { invalidUtf8Offset: text.indexOf('\ufffd') }) }
}

/** Like Git, this converts nothing for a file that mixes both kinds. */
function convertLineEnds(text: string, model: string): string {
  if (!model.includes('\r\n')) return toLf(text)
  return toCrlf(model) === model ? toCrlf(text) : text
}
