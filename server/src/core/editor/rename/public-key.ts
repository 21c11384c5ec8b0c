/** Another public key for a peer, in every block that is for it: after its host got a new private key. */

import { err, ok, type Result } from '../../control-flow/result.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { type Span, spanOf, textAt } from '../../source/span.ts'
import { isKey } from '../../syntax/wireguard/values.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { endsByPath } from '../wireguard/place.ts'
import { filesWith } from './files-of-clusters.ts'
import type { Renameable } from './renaming.ts'

/** Undefined where no public key of a peer stands. */
export function publicKeyAt(snapshot: Snapshot, path: string, offset: number): Result<Renameable> | undefined {
  const parsed = snapshot.parsed.get(path)
  if (!parsed) return undefined
  const span = wordAround(parsed.file, offset)
  const name = textAt(span)
  if (!isKey(name)) return undefined
  const ends = [...endsByPath(snapshot).values()].map(({ end }) => end)
  const keys = new Set(ends.flatMap(({ peers }) => peers.map(({ peer }) => peer.publicKey)).flatMap(knownText))
  if (!keys.has(name)) return undefined
  const owner = ends.find(end => end.publicKey === name)
  if (owner)
    return err(
      `This key follows from the PrivateKey in ${owner.file.file.path}. Write the new private key there first.`,
    )
  const rename = (newName: string) => {
    const key = newName.trim()
    if (!isKey(key)) return err('Write a public key as `wg pubkey` prints it.')
    if (key !== name && keys.has(key)) return err('Another peer has this key.')
    return ok(
      filesWith(snapshot, path).flatMap(({ file }) =>
        placesOf(file.text, name).map(at => ({ at: spanOf(file, at, at + 44), newText: key })),
      ),
    )
  }
  return ok({ span, name, kind: 'key', within: undefined, rename })
}

/** Signs of base64 on both sides of an offset. */
function wordAround(file: SourceFile, offset: number): Span {
  const isSign = (at: number) => /[A-Za-z0-9+/=]/.test(file.text.charAt(at))
  let [start, end] = [offset, offset]
  while (start > offset - 45 && isSign(start - 1)) start--
  while (end < offset + 45 && isSign(end)) end++
  return spanOf(file, start, end)
}

function knownText(fact: { readonly kind: string; readonly value?: string }): readonly string[] {
  return fact.kind === 'known' && fact.value !== undefined ? [fact.value] : []
}

function placesOf(text: string, word: string): readonly number[] {
  const places: number[] = []
  for (let at = text.indexOf(word); at >= 0; at = text.indexOf(word, at + 1)) places.push(at)
  return places
}
