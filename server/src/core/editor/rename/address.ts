/**
 * Another address for a node or for the machine that carries it: in settings, tunnels, seeds, hooks and comments alike.
 * Networks are not renamed, so the new address has to lie in the same ones.
 */

import { memo } from '../../cache/memo.ts'
import { err, ok, type Result } from '../../control-flow/result.ts'
import { holds, type IpAddress, kindOfAddress, normaliseAddress, readAddress } from '../../ip/ip-network.ts'
import { isInComment } from '../../source/comment-lines.ts'
import { textAt } from '../../source/span.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { endsByPath } from '../wireguard/place.ts'
import { filesWith } from './files-of-clusters.ts'
import { type LiteralAddress, literalAddresses, networkOf } from './literal-addresses.ts'
import { placeInWords, type Renameable } from './renaming.ts'

/** Undefined where no address of a node or a tunnel stands. */
export function addressAt(snapshot: Snapshot, path: string, offset: number): Result<Renameable> | undefined {
  const parsed = snapshot.parsed.get(path)
  const here = parsed && literalAt(parsed, offset)
  if (!here) return undefined
  const name = here.isKey ? here.address : textAt(here.span)
  const shared = whyShared(here.address)
  if (shared !== undefined) return err(`${name} is ${shared}: it is no address of one machine.`)
  if (!addressesOfMachines(snapshot).has(here.address)) return undefined
  const rename = (newName: string) => renameAddress(snapshot, path, here.address, newName)
  return ok({ span: here.span, name, kind: 'address', within: undefined, rename })
}

function literalAt(parsed: ParsedFile, offset: number): LiteralAddress | undefined {
  const isHere = ({ span }: LiteralAddress) => span.start <= offset && offset <= span.end
  return literalAddresses(parsed, 4).find(isHere) ?? literalAddresses(parsed, 6).find(isHere)
}

const addressesOfMachines = memo((snapshot: Snapshot): ReadonlySet<string> => {
  const known = new Set(snapshot.nodes.flatMap(node => node.knownAs))
  for (const { end } of endsByPath(snapshot).values()) {
    for (const address of end.underlayAddresses) known.add(address)
    for (const { written } of end.addresses) {
      const address = written && normaliseAddress(textAt(written.span).split('/')[0]!)
      if (address !== undefined) known.add(address)
    }
    for (const { endpoint } of end.peers) {
      const address = endpoint?.address && normaliseAddress(endpoint.host)
      if (address !== undefined) known.add(address)
    }
  }
  return known
})

function whyShared(address: string): string | undefined {
  switch (kindOfAddress(readAddress(address)!)) {
    case 'unspecified':
      return 'every address of a machine'
    case 'loopback':
      return 'the machine itself'
    case 'multicast':
    case 'broadcast':
      return 'an address of many machines'
    default:
      return undefined
  }
}

function renameAddress(snapshot: Snapshot, path: string, old: string, newName: string): Result<readonly TextEdit[]> {
  const written = newName.trim().replace(/^\[(.*)\]$/, '$1')
  const before = readAddress(old)!
  const after = readAddress(written)
  const address = normaliseAddress(written)
  if (!after || address === undefined) return err(`${newName} is no IP address.`)
  if (after.family !== before.family)
    return err(`${old} is an IPv${before.family} address: another IPv${before.family} address can take its place.`)
  const shared = whyShared(address)
  if (shared !== undefined) return err(`${address} is ${shared}: a node needs an address of its own.`)
  const literals = filesWith(snapshot, path).flatMap(file => literalAddresses(file, before.family))
  const why = address === old ? undefined : whyTaken(literals, { before, after, address })
  if (why !== undefined) return err(why)
  return ok(
    literals
      .filter(literal => literal.address === old)
      .map(({ span, isKey }) => ({ at: span, newText: isKey ? written.replaceAll(':', '\\:') : written })),
  )
}

/** Comments speak of what was or may be. */
function whyTaken(
  literals: readonly LiteralAddress[],
  { before, after, address }: { readonly before: IpAddress; readonly after: IpAddress; readonly address: string },
): string | undefined {
  for (const literal of literals) {
    if (literal.address !== address && literal.prefixLength === undefined) continue
    if (isInComment(literal.span)) continue
    if (literal.address === address) return `${address} is taken: it stands in ${placeInWords(literal.span)}.`
    const network = networkOf(literal)
    if (network && holds(network, before) !== holds(network, after)) {
      const text = `${literal.address}/${literal.prefixLength}`
      const where = holds(network, before) ? 'outside' : 'inside'
      return `${address} lies ${where} ${text} of ${placeInWords(literal.span)}, unlike the address of now.`
    }
  }
  return undefined
}
