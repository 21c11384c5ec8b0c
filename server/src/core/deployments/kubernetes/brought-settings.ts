/**
 * Settings that nobody here wrote: an operator or an image brings them along. As blocks of YAML they are merged with
 * what is written, and still known apart by their file, which has no path.
 */

import type { RenderedFileBuilder } from '../../source/rendered-file.ts'
import { createSpan, type Span } from '../../source/span.ts'
import { parseYamlDocument } from '../../syntax/yaml/yaml-document.ts'
import type { YamlMapping } from '../../syntax/yaml/yaml-tree.ts'

export function parseImplicitSettings(text: string): YamlMapping {
  const file = { path: '', text }
  const { root } = parseYamlDocument(file)
  return root?.kind === 'mapping'
    ? root
    : { kind: 'mapping', entries: [], flow: false, span: createSpan(file, 0, text.length) }
}

/** A text that keeps apart what is brought along; `at` names who has it. */
export function trackImplicitSettings(builder: RenderedFileBuilder, span: Span): RenderedFileBuilder {
  return {
    ...builder,
    appendVerbatim(from, through) {
      if (from.file.path === '') builder.appendDefault(from.file.text.slice(from.start, from.end), span)
      else builder.appendVerbatim(from, through)
    },
    appendComputed(text, from, through) {
      if (from.file.path === '') builder.appendDefault(text, span)
      else builder.appendComputed(text, from, through)
    },
  }
}
