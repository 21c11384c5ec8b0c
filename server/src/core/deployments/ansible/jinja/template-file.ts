/** A whole file as a template, parsed once, and the line breaks at the ends of texts. */
import { memoize } from '../../../cache/memo.ts'
import type { SourceFile } from '../../../source/source-file.ts'
import { toJinjaSource } from './expression-parser.ts'
import type { JinjaTemplate } from './rendering.ts'
import { parseJinjaTemplate } from './template-parser.ts'

/** Jinja takes the last line break out, and Ansible puts back what is missing in the end. */
export const stripFinalNewline = (text: string): string => text.replace(/\r?\n$|\r$/, '')

/** Line breaks at the end of a text. */
export function countTrailingNewlines(text: string): number {
  let end = text.length
  while (end > 0 && text[end - 1] === '\n') end--
  return text.length - end
}

export const parseTemplateFile = memoize((file: SourceFile): JinjaTemplate => {
  const source = { ...toJinjaSource(file), text: stripFinalNewline(file.text) }
  return { source, statements: parseJinjaTemplate(source) }
})
