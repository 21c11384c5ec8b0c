/**
 * The public keys and endpoints that only the user knows. A plan's page has a field for each, which shows what the
 * files have, so that it can be corrected. A private key has no field.
 */

import { groupBy } from '../collections/group-by.ts'
import { keepBest } from '../collections/lists.ts'
import type { FilledValues } from '../format/fill-values.ts'
import { isReservedForExamples } from '../ip/example-hosts.ts'
import type { Cluster } from '../model/cluster/cluster.ts'
import { parseEndpointHost } from '../model/mesh/entered-endpoint.ts'
import type { MeshInterface, MeshPeer } from '../model/mesh/mesh.ts'
import { formatHostPlaceholder } from '../model/mesh/placeholders.ts'
import type { PrintablePlan } from '../plans/plan.ts'
import { getOriginPath } from '../source/rendered-file.ts'
import { createSpan, getSpanText, type Span } from '../source/span.ts'
import { looksLikeKey } from '../strings/key-like.ts'
import type { WireGuardSetting } from '../syntax/wireguard/syntax-tree.ts'
import { listPlaceholders } from '../workspace/files/placeholders.ts'
import type { Snapshot } from '../workspace/snapshot.ts'

/** A preshared key has no field, because it is a secret, and its placeholder stands for another key in each tunnel. */
export const fieldKeys = ['PublicKey', 'Endpoint'] as const

export interface PlanField {
  readonly placeholder: string
  readonly key: (typeof fieldKeys)[number]
  readonly host: string
  /** The public key that the host had before the plan. */
  readonly oldKey?: string | undefined
  /** What the files have, or what the edits of the plan will write. */
  readonly value?: string | undefined
  /** The number of files that have the value. */
  readonly files?: number
  /** Why the text that the files have is no endpoint. */
  readonly problem?: string | undefined
  /** What `check` reports about the value. */
  readonly warning?: string | undefined
  /** The value is only an example of Foretell's. */
  readonly isExample?: boolean
  /** Set if the files have the host's private key. */
  readonly derived?: { readonly key: string; readonly path: string } | undefined
}

export interface PlanFields {
  readonly fields: readonly PlanField[]
  /** The files that have, or will have, a placeholder for a private key. */
  readonly privateKeys: readonly { readonly host: string; readonly path: string }[]
}

/** A place where a [Peer] section has the key or the endpoint of a host. */
interface PeerValue extends Pick<PlanField, 'key' | 'host' | 'problem'> {
  /** Without the port of an Endpoint. */
  readonly span: Span
  readonly isPlaceholder: boolean
}

export const listInterfaces = ({ meshes }: Snapshot): readonly MeshInterface[] =>
  meshes.flatMap(({ interfaces }) => interfaces)

const findPlaceholders = ({ meshes, parsed }: Snapshot) => listPlaceholders(meshes, [...parsed.values()])

const nameHost = ({ remote, section }: MeshPeer): string | undefined => remote?.host.name ?? section.name

export function listPeerValues(snapshot: Snapshot): readonly PeerValue[] {
  const placeholders = new Map(findPlaceholders(snapshot).map(({ setting, span }) => [setting, span]))

  return listInterfaces(snapshot)
    .flatMap(({ peers }) => peers)
    .flatMap(peer =>
      fieldKeys.flatMap((key): PeerValue | [] => {
        const setting = peer.section.settings.findLast(other => other.key === key)
        const placeholder = setting && placeholders.get(setting)
        if (placeholder)
          return { key, host: nameHost(peer) ?? getSpanText(placeholder), span: placeholder, isPlaceholder: true }

        return (setting && readPeerValue(peer, key, setting)) || []
      }),
    )
}

/** An endpoint that `wg` rejects is read too, so that its field can correct it. */
function readPeerValue(peer: MeshPeer, key: PlanField['key'], setting: WireGuardSetting): PeerValue | undefined {
  if (setting.placeholder || setting.empty) return undefined
  if (key === 'PublicKey' && peer.section.publicKey.kind !== 'known') return undefined
  const span = key === 'Endpoint' ? dropPort(setting.valueSpan) : setting.valueSpan
  const text = getSpanText(span)

  const parsed = key === 'Endpoint' && (!peer.endpoint || looksLikeKey(text)) && parseEndpointHost(text)
  const problem = parsed && !parsed.ok ? parsed.error : undefined
  const host = nameHost(peer) ?? (problem === undefined ? text : undefined)
  return host === undefined ? undefined : { key, host, span, isPlaceholder: false, problem }
}

function dropPort(span: Span): Span {
  const text = getSpanText(span)
  const colon = text.lastIndexOf(':')
  return colon > text.lastIndexOf(']') ? createSpan(span.file, span.start, span.start + colon) : span
}

const isExample = ({ key, span }: PeerValue): boolean =>
  key === 'Endpoint' && isReservedForExamples(getSpanText(span).replace('[', ''))

/** Checks whether the user has yet to enter the value. */
export const isOpenValue = (place: PeerValue): boolean => place.isPlaceholder || isExample(place)

const identify = ({ host, key }: Pick<PlanField, 'key' | 'host'>): string => `${host} ${key}`

const sortFields = (fields: readonly PlanField[]): readonly PlanField[] =>
  fields.toSorted(
    (a, b) =>
      a.host.localeCompare(b.host, 'en', { numeric: true }) || fieldKeys.indexOf(a.key) - fieldKeys.indexOf(b.key),
  )

/** Creates the field for the places of one value. While one of them is a placeholder, the field is empty. */
function toField(places: readonly PeerValue[]): PlanField {
  const { key, host } = places[0]!
  const open = places.find(({ isPlaceholder }) => isPlaceholder)
  if (open) return { key, host, placeholder: getSpanText(open.span) }

  const shown = keepBest(places, ({ problem }) => problem !== undefined)
  const [[text, alike]] = [...groupBy(shown, ({ span }) => getSpanText(span))].sort(
    (a, b) => b[1].length - a[1].length,
  ) as [[string, PeerValue[]]]
  const placeholder = formatHostPlaceholder(host, key === 'Endpoint' ? 'ENDPOINT' : 'PUBLIC_KEY')
  const files = new Set(alike.map(({ span }) => getOriginPath(span))).size

  const { problem } = alike[0]!
  const value = problem !== undefined && looksLikeKey(text) ? undefined : text
  return { key, host, placeholder, value, files, ...(problem !== undefined && { problem }) }
}

/**
 * Lists the placeholders in the user's `files` and those that the open steps will write, and the values that have been
 * written since the `start` for a new host or a new key. `entered` are the values that no file has a place for yet.
 */
export function listPlanFields(
  plan: Pick<PrintablePlan, 'steps' | 'progress'>,
  start: Snapshot,
  files: Snapshot,
  entered: FilledValues,
): PlanFields {
  const states = plan.steps.flatMap(({ files, after }, index) => {
    const state = plan.progress?.states[index] ?? 'open'
    return after && files.length > 0 && (state === 'open' || state === 'partly made') ? after.snapshot : []
  })

  const old = groupBy(listPeerValues(start), identify)
  const oldTexts = new Set([...old.values()].flat().map(({ span }) => getSpanText(span)))
  // The endpoint of a host that moves is an edit of the user's own.
  const isMove = ({ key, host }: PeerValue) => key === 'Endpoint' && old.has(identify({ host, key: 'PublicKey' }))
  const isUnseen = ({ span }: PeerValue) => !oldTexts.has(getSpanText(span))
  const present = listPeerValues(files)
  // The endpoint of a new host needs its field even if it is that of an old one.
  const rekeyed = new Set(present.flatMap(place => (place.key === 'PublicKey' && isUnseen(place) ? place.host : [])))
  const isNew = (place: PeerValue) =>
    place.isPlaceholder ||
    (!isMove(place) && (isUnseen(place) || (place.key === 'Endpoint' && rekeyed.has(place.host))))
  const written = groupBy(present.filter(isNew), identify)
  const planned = groupBy(
    states.flatMap(listPeerValues).filter(place => place.isPlaceholder && !written.has(identify(place))),
    identify,
  )

  const fields = [
    ...[...written.values()].map(toField),
    ...[...planned.values()].map(toField).map(field => ({ ...field, value: entered[field.placeholder], files: 0 })),
  ].map((field): PlanField => {
    if (field.key !== 'PublicKey') return field
    const previous = old.get(identify(field))?.find(({ isPlaceholder }) => !isPlaceholder)
    const own = { ...field, oldKey: previous && getSpanText(previous.span) }
    const derived = findDerivedKey(files, own)
    return { ...own, derived, ...(derived && field.files === 0 && { value: derived.key }) }
  })
  return { fields: sortFields(fields), privateKeys: listOpenPrivateKeys(files, states, fields) }
}

/** Finds the public key of a host's private key, unless that is still its old one, or that of the host it copies. */
export function findDerivedKey(snapshot: Snapshot, { host, oldKey }: PlanField): PlanField['derived'] {
  const interfaces = listInterfaces(snapshot)
  const [own, second] = interfaces.filter(iface => iface.host.name === host)
  const key = second ? undefined : own?.publicKey
  const isOwn =
    key !== undefined && key !== oldKey && interfaces.every(other => other === own || other.publicKey !== key)
  return isOwn ? { key, path: getOriginPath(own!.span) } : undefined
}

function listOpenPrivateKeys(
  files: Snapshot,
  states: readonly Snapshot[],
  fields: readonly PlanField[],
): PlanFields['privateKeys'] {
  const all = [files, ...states].flatMap(snapshot =>
    findPlaceholders(snapshot).flatMap(({ setting, span }) => {
      const iface = setting.key === 'PrivateKey' && listInterfaces(snapshot).find(({ file }) => file.file === span.file)
      return iface ? { host: iface.host.name as string, path: getOriginPath(span) } : []
    }),
  )
  const open = all.filter(({ host }) => !fields.some(field => field.host === host && field.derived))
  return [...groupBy(open, ({ host }) => host).values()].map(([first]) => first!)
}

/** Lists the endpoints of the hosts of a cluster. */
export function listEndpointFields(snapshot: Snapshot, { mesh }: Cluster): readonly PlanField[] {
  const own = new Set(mesh?.interfaces.map(({ file }) => file.file))
  const hosts = new Set<string>(mesh?.hosts.map(({ name }) => name))
  const places = listPeerValues(snapshot).filter(
    place => place.key === 'Endpoint' && own.has(place.span.file) && (hosts.has(place.host) || isExample(place)),
  )

  const fields = [...groupBy(places, identify).values()].map(group => ({
    ...toField(keepBest(group, isExample)),
    isExample: group.some(isExample),
  }))
  return sortFields(fields)
}

export const getKnownValues = (fields: readonly PlanField[]): FilledValues =>
  Object.fromEntries(
    fields.flatMap(({ placeholder, value, problem }) => (value === undefined || problem ? [] : [[placeholder, value]])),
  )
