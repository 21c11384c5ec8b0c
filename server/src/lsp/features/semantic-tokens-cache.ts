/** Caches the last semantic tokens of each document, so that later responses can be deltas. */
import type { SemanticTokens, SemanticTokensDelta } from 'vscode-languageserver'

/** The number of documents whose last response is cached. */
const maxCachedDocuments = 50

export interface SemanticTokensCache {
  full(uri: string, data: number[]): SemanticTokens
  /** Returns the delta from the response with this id, or all tokens if that response is no longer cached. */
  delta(uri: string, previousId: string, data: number[]): SemanticTokensDelta | SemanticTokens
}

export function createSemanticTokensCache(): SemanticTokensCache {
  const responses = new Map<string, SemanticTokens>()
  let count = 0
  const full = (uri: string, data: number[]): SemanticTokens => {
    const response = { resultId: String(++count), data }
    responses.delete(uri)
    responses.set(uri, response)
    const [oldest] = responses.keys()
    if (responses.size > maxCachedDocuments) responses.delete(oldest!)
    return response
  }
  return {
    full,
    delta(uri, previousId, data) {
      const previous = responses.get(uri)
      const current = full(uri, data)
      return previous?.resultId === previousId
        ? { resultId: current.resultId!, edits: diffTokens(previous.data, data) }
        : current
    },
  }
}

/** Computes a single edit that replaces everything between the common prefix and the common suffix. */
function diffTokens(previous: readonly number[], current: readonly number[]): SemanticTokensDelta['edits'] {
  const minLength = Math.min(previous.length, current.length)
  let start = 0
  while (start < minLength && previous[start] === current[start]) start++
  let suffixLength = 0
  while (suffixLength < minLength - start && previous.at(-1 - suffixLength) === current.at(-1 - suffixLength))
    suffixLength++
  if (previous.length === current.length && start === current.length) return []
  return [
    {
      start,
      deleteCount: previous.length - start - suffixLength,
      data: current.slice(start, current.length - suffixLength),
    },
  ]
}
