/** A whole file as a template, parsed once, and the line breaks at the ends of texts. */
import { memo } from '../../../cache/memo.ts'
import type { SourceFile } from '../../../source/source-file.ts'
import { wholeFile } from './expression-parser.ts'
import type { Template } from './rendering.ts'
import { parseTemplate } from './template-parser.ts'

/** Jinja takes the last line break out, and Ansible puts back what is missing in the end. */
export const withoutLastBreak = (text: string): string => text.replace(/\r?\n$|\r$/, '')

/** Line breaks at the end of a text. */
export function breaksAtEnd(text: string): number {
  let at = text.length
  while (at > 0 && text[at - 1] === '\n') at--
  return text.length - at
}

export const parseTemplateFile = memo((file: SourceFile): Template => {
  const source = { ...wholeFile(file), text: withoutLastBreak(file.text) }
  return { source, statements: parseTemplate(source) }
})
