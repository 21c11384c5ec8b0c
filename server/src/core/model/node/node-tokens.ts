/**
 * Reads a node's tokens from the token file that foretell.yaml names, or else from `initial_token`. The actual ring
 * takes precedence over the node's initial configuration.
 */

import type { CassandraVersion } from '../../catalog/cassandra-version.ts'
import { normalizeIpAddress } from '../../ip/ip-network.ts'
import type { ProjectConfig } from '../../project-config/project-config.ts'
import { type Fact, known, unknown } from '../../source/fact.ts'
import { dirName, joinPath, type SourceFile } from '../../source/source-file.ts'
import { createSpan, type Located } from '../../source/span.ts'
import { parseTokenFile } from '../../syntax/token-file.ts'
import type { NodeDraft } from './node-draft.ts'
import { getRawNodeSetting, type NodeSettings } from './setting.ts'

/** Returns the workspace path of a token file that foretell.yaml names. */
export function resolveRingTokenFilePath(config: ProjectConfig, name: string): string {
  return joinPath(config.file ? dirName(config.file.path) : '', name)
}

/**
 * Reads the tokens of a node. `names` holds the addresses and names by which the rows of a ring listing may refer to
 * it.
 */
export function readNodeTokens(
  draft: NodeDraft,
  version: CassandraVersion,
  names: ReadonlySet<string>,
): Fact<readonly bigint[]> {
  const configuredPath = draft.config.tokens
  if (configuredPath === undefined) return readInitialTokens({ yaml: draft.yaml, version })
  return draft.tokenFile
    ? readTokensFromFile(draft.tokenFile, names)
    : unknown(`the token file ${configuredPath} cannot be read`)
}

function readTokensFromFile(file: SourceFile, names: ReadonlySet<string>): Fact<readonly bigint[]> {
  if (file.readError !== undefined) return unknown(`the token file ${file.path} cannot be read: ${file.readError}`)
  const parsed = parseTokenFile(file)
  switch (parsed.kind) {
    case 'unreadable':
      return unknown(`${file.path} ${parsed.reason}`, parsed.invalidLine?.span)
    case 'tokens':
      return toTokensFact(parsed.tokens)
    case 'ring': {
      const nodeRows = parsed.rows.filter(({ address }) => listRowNames(address).some(name => names.has(name)))
      return nodeRows.length > 0
        ? toTokensFact(nodeRows.map(row => row.token))
        : unknown(`${file.path} has no row for this node's address`)
    }
  }
}

/** Creates a known fact. Its span covers all tokens if nothing else is between them, and otherwise the first token. */
function toTokensFact(tokens: readonly Located<bigint>[]): Fact<readonly bigint[]> {
  const { file, start, end } = tokens[0]!.span
  const lastEnd = tokens.at(-1)!.span.end
  const between = file.text.slice(start, lastEnd)
  return known(
    tokens.map(({ value }) => value),
    createSpan(file, start, /^[-+\d\s,]*$/.test(between) ? lastEnd : end),
  )
}

/** Lists the names that a row's address may match. With `-pp`, a port follows the address. */
function listRowNames(address: string): readonly string[] {
  const withoutPort = /^\[?([^\]]*?)\]?:\d{1,5}$/.exec(address)?.[1]
  return [address, ...(withoutPort === undefined ? [] : [withoutPort])].map(name => normalizeIpAddress(name) ?? name)
}

function readInitialTokens(settings: NodeSettings): Fact<readonly bigint[]> {
  const raw = getRawNodeSetting(settings, 'initial_token')
  if (raw.kind !== 'known') return raw.kind === 'absent' ? unknown('tokens are allocated when the node joins') : raw
  const parts = raw.value.split(',').map(part => part.trim())
  if (parts.length === 1 && parts[0] === '') return unknown('tokens are allocated when the node joins')
  if (!parts.every(part => /^[+-]?\d{1,40}$/.test(part))) return unknown('initial_token cannot be read', raw.span)
  return known(
    parts.map(part => BigInt(part.replace(/^\+/, ''))),
    raw.span,
  )
}
