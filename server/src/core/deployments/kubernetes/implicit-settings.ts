/**
 * Settings that an operator or image supplies, as opposed to those in the workspace. They are merged with the user's
 * settings as YAML mappings, and stay distinguishable because their file has an empty path.
 */

import type { RenderedFileBuilder } from '../../source/rendered-file.ts'
import { createSpan, type Span } from '../../source/span.ts'
import { parseYamlDocument } from '../../syntax/yaml/yaml-document.ts'
import type { YamlMapping } from '../../syntax/yaml/yaml-tree.ts'

export function parseImplicitSettingsYaml(text: string): YamlMapping {
  const file = { path: '', text }
  const { root } = parseYamlDocument(file)
  return root?.kind === 'mapping'
    ? root
    : { kind: 'mapping', entries: [], flow: false, span: createSpan(file, 0, text.length) }
}

/** Wraps a text builder so that implicit settings are recorded as defaults. `span` identifies what supplies them. */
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
