/**
 * The public keys and endpoints that only the user knows. A plan's page has a field for each, which shows what the
 * files have, so that it can be corrected. A private key has no field.
 */

import { groupBy } from '../collections/group-by.ts'
import { keepBest } from '../collections/lists.ts'
import type { FilledValues } from '../format/fill-values.ts'
import { isReservedForExamples } from '../ip/example-hosts.ts'
import type { Cluster } from '../model/cluster/cluster.ts'
import type { MeshInterface, MeshPeer } from '../model/mesh/mesh.ts'
import { formatHostPlaceholder } from '../model/mesh/placeholders.ts'
import type { PrintablePlan } from '../plans/plan.ts'
import { getOriginPath } from '../source/rendered-file.ts'
import { createSpan, getSpanText, type Span } from '../source/span.ts'
import { listPlaceholders } from '../workspace/placeholders.ts'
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
interface PeerValue extends Pick<PlanField, 'key' | 'host'> {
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

        const isKnown = key === 'Endpoint' ? peer.endpoint : peer.section.publicKey.kind === 'known'
        if (!setting || !isKnown) return []
        const { file, start, end } = setting.valueSpan
        const port = key === 'Endpoint' ? `:${peer.endpoint!.portText}` : ''
        const span = createSpan(file, start, end - port.length)
        return { key, host: nameHost(peer) ?? getSpanText(span), span, isPlaceholder: false }
      }),
    )
}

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

  const [[value, alike]] = [...groupBy(places, ({ span }) => getSpanText(span))].sort(
    (a, b) => b[1].length - a[1].length,
  ) as [[string, PeerValue[]]]
  const placeholder = formatHostPlaceholder(host, key === 'Endpoint' ? 'ENDPOINT' : 'PUBLIC_KEY')
  return { key, host, placeholder, value, files: new Set(alike.map(({ span }) => getOriginPath(span))).size }
}

/**
 * Lists the placeholders in the user's `files` and those that the open steps will write, and the values that have been
 * written since the `start` for a new host or a new key. `entered` are the values that no file has a place for yet.
 */
export function listPlanFields(
  plan: PrintablePlan,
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
  const isNew = (place: PeerValue) => place.isPlaceholder || !(oldTexts.has(getSpanText(place.span)) || isMove(place))
  const written = groupBy(listPeerValues(files).filter(isNew), identify)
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

/** Lists the endpoints of a cluster that are examples, and those that were `entered` in place of one. */
export function listExampleFields(snapshot: Snapshot, { mesh }: Cluster, entered: FilledValues): readonly PlanField[] {
  const own = new Set(mesh?.interfaces.map(({ file }) => file.file))
  const places = listPeerValues(snapshot).filter(({ key, span }) => key === 'Endpoint' && own.has(span.file))
  const isExample = ({ span }: PeerValue) => isReservedForExamples(getSpanText(span).replace('[', ''))

  const fields = [...groupBy(places, identify).values()].map(group => ({
    ...toField(keepBest(group, isExample)),
    isExample: group.some(isExample),
  }))
  return sortFields(fields.filter(({ isExample, placeholder }) => isExample || Object.hasOwn(entered, placeholder)))
}

export const getKnownValues = (fields: readonly PlanField[]): FilledValues =>
  Object.fromEntries(fields.flatMap(({ placeholder, value }) => (value === undefined ? [] : [[placeholder, value]])))
