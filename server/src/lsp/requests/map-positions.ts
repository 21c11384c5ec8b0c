/** Moves the positions in a response, as when it was computed for an earlier text. */
import type { Position } from 'vscode-languageserver'
import { isRecord } from '../protocol/from-lsp.ts'

type PositionMapper = (uri: string, position: Position) => Position

/** Replaces every position in a response. `uri` is the file of the positions that do not name one. */
export function mapLspPositions<A>(response: A, uri: string, map: PositionMapper): A {
  return mapValue(response, uri, map) as A
}

function mapValue(value: unknown, uri: string, map: PositionMapper): unknown {
  if (Array.isArray(value)) return value.map(item => mapValue(item, uri, map))
  if (!isRecord(value)) return value
  const { line, character } = value
  if (typeof line === 'number' && typeof character === 'number') return { ...value, ...map(uri, { line, character }) }
  const currentUri = findUri(value) ?? (isRecord(value.textDocument) ? findUri(value.textDocument) : undefined) ?? uri
  return Object.fromEntries(
    Object.entries(value).map(([name, member]) => [
      name,
      // In a workspace edit, the keys of `changes` are the file URIs.
      name === 'changes' && isRecord(member)
        ? Object.fromEntries(Object.entries(member).map(([fileUri, edits]) => [fileUri, mapValue(edits, fileUri, map)]))
        : mapValue(member, currentUri, map),
    ]),
  )
}

function findUri({ uri }: Record<string, unknown>): string | undefined {
  return typeof uri === 'string' ? uri : undefined
}
