/** Resolves the aliases of cassandra.yaml as SnakeYAML does. */
import { findExceededAliasLimit } from './alias-expansion.ts'
import { addYamlProblem, createEmptyYamlScalar, createYamlSpan, type YamlParserState } from './yaml-parser-state.ts'
import type { YamlToken } from './yaml-token.ts'
import type { YamlNode } from './yaml-tree.ts'

/** SnakeYAML's limit on aliases of collections. */
const maxAliases = 50

export function resolveAlias(parser: YamlParserState, token: YamlToken): YamlNode | undefined {
  if (!parser.anchors.has(token.text)) {
    addYamlProblem(parser, { kind: 'undefined-alias' }, token)
    return undefined
  }
  const target = parser.anchors.get(token.text)
  if (target && target.kind !== 'scalar' && ++parser.aliasCount === maxAliases + 1)
    addYamlProblem(parser, { kind: 'too-many-aliases', limit: maxAliases }, token)
  if (parser.aliasCount > maxAliases) return undefined
  if (target && parser.openCollections.has(target)) {
    addYamlProblem(parser, { kind: 'recursive-alias' }, token)
    return undefined
  }
  if (!target) return undefined
  const limit = findExceededAliasLimit(parser.expansion, target)
  if (!limit) return target
  addYamlProblem(parser, { kind: 'over-limit', limit }, token)
  return createEmptyYamlScalar(createYamlSpan(parser, token.start, token.end), true)
}
