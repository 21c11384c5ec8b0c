/** The keys and endpoints that only the user knows. A plan's page has a field for each, and writes it everywhere. */

import { groupBy } from '../collections/group-by.ts'
import { err, ok, type Result } from '../control-flow/result.ts'
import { formatIpAddress } from '../ip/ip-network.ts'
import type { Plan } from '../plans/plan.ts'
import { resolveOrigin } from '../source/rendered-file.ts'
import { getSpanKey, getSpanText } from '../source/span.ts'
import type { TextEdit } from '../source/text-edit.ts'
import { derivePublicKey } from '../syntax/wireguard/keys.ts'
import { isWireGuardKey } from '../syntax/wireguard/value-parsers.ts'
import { listPlaceholders } from '../workspace/placeholders.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import { parseHost, parsePublicKey } from './rename/placeholder.ts'

/** A preshared key has no field, because its placeholder stands for another key in each tunnel. */
export const missingKeys = ['PrivateKey', 'PublicKey', 'Endpoint'] as const

export interface MissingValue {
  readonly placeholder: string
  readonly key: (typeof missingKeys)[number]
  readonly host: string
  /** The public key that the host had before the plan. */
  readonly oldKey?: string | undefined
}

export interface EnteredValue {
  readonly field: MissingValue
  readonly value: string
  /** What the field had accepted before. */
  readonly previous?: string | undefined
  /** The other key of the host's pair, if it has been entered. */
  readonly partner?: string | undefined
}

const findPlaceholders = ({ meshes, parsed }: Snapshot) => listPlaceholders(meshes, [...parsed.values()])

const listInterfaces = ({ meshes }: Snapshot) => meshes.flatMap(({ interfaces }) => interfaces)

/** Lists the public keys that the files give a host, in its own file or in those of its peers. */
const listPublicKeys = (snapshot: Snapshot): readonly { readonly host: string | undefined; readonly key: string }[] =>
  listInterfaces(snapshot).flatMap(({ host, publicKey, peers }) => [
    ...(publicKey ? [{ host: host.name, key: publicKey }] : []),
    ...peers.flatMap(({ remote, section: { publicKey, name } }) =>
      publicKey.kind === 'known' ? { host: remote?.host.name ?? name, key: publicKey.value } : [],
    ),
  ])

/** Lists the placeholders in the files. */
export function listMissingValues(snapshot: Snapshot): readonly MissingValue[] {
  const fields = findPlaceholders(snapshot).flatMap(({ span, setting, peer }): MissingValue | [] => {
    const key = missingKeys.find(other => other === setting.key)
    const own = peer ? peer.remote : listInterfaces(snapshot).find(({ file }) => file.file === span.file)
    const placeholder = getSpanText(span)
    return key ? { placeholder, key, host: own?.host.name ?? peer?.section.name ?? placeholder } : []
  })
  return dropRepeated(fields)
}

const dropRepeated = (fields: readonly MissingValue[]): readonly MissingValue[] =>
  [...groupBy(fields, ({ placeholder }) => placeholder).values()]
    .map(([first]) => first!)
    .sort((a, b) => a.host.localeCompare(b.host, 'en') || missingKeys.indexOf(a.key) - missingKeys.indexOf(b.key))

/** Lists the placeholders in the user's files, and those that the open steps of a plan will write. */
export function listPlanValues({ steps, start, progress }: Plan, files: Snapshot): readonly MissingValue[] {
  const written = steps.flatMap(({ files, after }, index) => {
    const isOpen = (progress?.states[index] ?? 'open') === 'open' && files.length > 0
    const isAdded = ({ placeholder }: MissingValue): boolean =>
      files.some(({ before, text }) => text?.includes(placeholder) && !before?.text.includes(placeholder))
    return isOpen ? listMissingValues(after.snapshot).filter(isAdded) : []
  })

  const oldKeys = listPublicKeys(start.snapshot)
  return dropRepeated([...written, ...listMissingValues(files)]).map(field => ({
    ...field,
    oldKey: oldKeys.find(({ host }) => host === field.host)?.key,
  }))
}

/** Returns the value as a file has it, and the edits that put it in place of its placeholders. */
export function fillValue(
  snapshot: Snapshot,
  entered: EnteredValue,
): Result<{ readonly value: string; readonly edits: readonly TextEdit[] }> {
  const { field, value: input, previous } = entered
  const value = input === previous ? ok(input) : checkValue(snapshot, { ...entered, value: input.trim() })
  if (!value.ok) return value

  const spans = findPlaceholders(snapshot)
    .map(({ span }) => resolveOrigin(span))
    .filter(span => getSpanText(span) === field.placeholder)
  const edits = [...groupBy(spans, getSpanKey).values()].map(([span]) => ({ span: span!, newText: value.value }))
  return ok({ value: value.value, edits })
}

function checkValue(snapshot: Snapshot, entered: EnteredValue): Result<string> {
  const { field, value, previous } = entered
  const written = field.key === 'Endpoint' ? `${previous}:` : `${previous}`
  if (previous && listInterfaces(snapshot).some(({ file }) => file.file.text.includes(written)))
    return err('The files have the earlier value already, so change it there.')
  if (field.key !== 'Endpoint') return checkKey(snapshot, entered)

  const owner = listInterfaces(snapshot).find(({ addresses }) =>
    addresses.some(({ address }) => formatIpAddress(address) === value),
  )
  return owner
    ? err(`This is the tunnel address of ${owner.host.name}. Enter an address outside the tunnel.`)
    : parseHost(value)
}

function checkKey(snapshot: Snapshot, { field, value, partner }: EnteredValue): Result<string> {
  const isPrivate = field.key === 'PrivateKey'
  if (!isWireGuardKey(value))
    return isPrivate ? err('Enter a private key in the format that `wg genkey` prints.') : parsePublicKey(value)

  const derived = derivePublicKey(value)
  const publicKey = isPrivate ? derived : value
  const known = listPublicKeys(snapshot)
  if (!isPrivate && known.some(({ key }) => key === derived))
    return err('This is a private key. Enter the key that `wg pubkey` prints for it.')
  if (publicKey === field.oldKey) return err(`This is the old key of ${field.host}. Enter the new one.`)

  const owner = known.find(({ host, key }) => key === publicKey && host !== field.host)
  if (owner) return err(`This key belongs to ${owner.host ?? 'another peer'}.`)
  const isPair = partner === undefined || publicKey === (isPrivate ? partner : derivePublicKey(partner))
  return isPair
    ? ok(value)
    : err(`This key does not match the ${isPrivate ? 'public' : 'private'} key that you entered.`)
}
