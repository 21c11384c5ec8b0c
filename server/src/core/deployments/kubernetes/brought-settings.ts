/**
 * Settings that nobody here wrote: an operator or an image brings them along. As blocks of YAML they are merged with
 * what is written, and still known apart by their file, which has no path.
 */

import type { RenderedText } from '../../source/rendered-file.ts'
import { type Span, spanOf } from '../../source/span.ts'
import { parseYamlDocument } from '../../syntax/yaml/yaml-document.ts'
import type { YamlMapping } from '../../syntax/yaml/yaml-tree.ts'

export function broughtSettings(text: string): YamlMapping {
  const file = { path: '', text }
  const { root } = parseYamlDocument(file)
  return root?.kind === 'mapping'
    ? root
    : { kind: 'mapping', entries: [], flow: false, span: spanOf(file, 0, text.length) }
}

/** A text that keeps apart what is brought along; `at` names who has it. */
export function withBrought(text: RenderedText, at: Span): RenderedText {
  return {
    ...text,
    copy(from, through) {
      if (from.file.path === '') text.ship(from.file.text.slice(from.start, from.end), at)
      else text.copy(from, through)
    },
    make(made, from, through) {
      if (from.file.path === '') text.ship(made, at)
      else text.make(made, from, through)
    },
  }
}
