/** Parses a whole file as a Jinja template, once per file, and handles trailing newlines. */
import { memoizeWithKey } from '../../../cache/memoize.ts'
import type { SourceFile } from '../../../source/source-file.ts'
import { toJinjaSource } from './expression-parser.ts'
import type { JinjaTemplate } from './rendering.ts'
import { parseJinjaTemplate } from './template-parser.ts'
import type { JinjaWhitespaceOptions } from './template-tags.ts'

/** Removes the final newline, as Jinja does. Ansible restores missing newlines after rendering. */
export const stripFinalNewline = (text: string): string => text.replace(/\r?\n$|\r$/, '')

export function countTrailingNewlines(text: string): number {
  let end = text.length
  while (end > 0 && text[end - 1] === '\n') end--
  return text.length - end
}

export const parseJinjaFile = memoizeWithKey(
  (file: SourceFile, whitespace: JinjaWhitespaceOptions): JinjaTemplate => {
    const source = { ...toJinjaSource(file), text: stripFinalNewline(file.text) }
    return { source, statements: parseJinjaTemplate(source, whitespace) }
  },
  (file, { trimBlocks, lstripBlocks }) => [file, trimBlocks, lstripBlocks],
)
