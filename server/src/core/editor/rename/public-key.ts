/**
 * Rename for the public key of a WireGuard peer, in every [Peer] section that has it. Used after the peer's host gets a
 * new private key.
 */

import { err, ok, type Result } from '../../control-flow/result.ts'
import { listFilesInSameClusters } from '../../refactorings/cluster-files.ts'
import type { RenameTarget } from '../../refactorings/rename-target.ts'
import { getOriginPath } from '../../source/rendered-file.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, getSpanText, type Span } from '../../source/span.ts'
import { isWireGuardKey } from '../../syntax/wireguard/value-parsers.ts'
import { getInterfacesByPath, type Snapshot } from '../../workspace/snapshot.ts'
import { parsePublicKey } from './placeholder.ts'

/** Prepares the rename of the key at an offset. Returns undefined if there is no public key of a peer. */
export function preparePublicKeyRename(
  snapshot: Snapshot,
  path: string,
  offset: number,
): Result<RenameTarget> | undefined {
  const parsed = snapshot.parsed.get(path)
  if (!parsed) return undefined
  const span = getBase64Span(parsed.file, offset)
  const name = getSpanText(span)
  if (!isWireGuardKey(name)) return undefined

  const interfaces = [...getInterfacesByPath(snapshot).values()].map(({ iface }) => iface)
  const keys = new Set(
    interfaces.flatMap(({ peers }) => peers.map(({ section }) => section.publicKey)).flatMap(listKnownValue),
  )
  if (!keys.has(name)) return undefined

  const owner = interfaces.find(iface => iface.publicKey === name)
  if (owner)
    return err(
      `This public key is derived from the PrivateKey in ${getOriginPath(owner.span)}. Change that private key first.`,
    )

  const rename = (newName: string) => {
    const key = newName.trim()
    if (key !== name && keys.has(key)) return err('Another peer already has this public key.')
    const parsed = parsePublicKey(key)
    if (!parsed.ok) return parsed
    return ok(
      listFilesInSameClusters(snapshot, path).flatMap(({ file }) =>
        findOffsets(file.text, name).map(start => ({ span: createSpan(file, start, start + 44), newText: key })),
      ),
    )
  }

  return ok({ span, name, kind: 'key', scope: undefined, rename })
}

/** Returns the run of base64 characters around an offset. */
function getBase64Span(file: SourceFile, offset: number): Span {
  const isBase64Char = (index: number) => /[A-Za-z0-9+/=]/.test(file.text.charAt(index))
  let [start, end] = [offset, offset]
  while (start > offset - 45 && isBase64Char(start - 1)) start--
  while (end < offset + 45 && isBase64Char(end)) end++
  return createSpan(file, start, end)
}

function listKnownValue(fact: { readonly kind: string; readonly value?: string }): readonly string[] {
  return fact.kind === 'known' && fact.value !== undefined ? [fact.value] : []
}

function findOffsets(text: string, word: string): readonly number[] {
  const offsets: number[] = []
  for (let offset = text.indexOf(word); offset >= 0; offset = text.indexOf(word, offset + 1)) offsets.push(offset)
  return offsets
}
