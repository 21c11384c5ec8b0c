/**
 * The placeholders that Foretell writes where only the user knows a value: `<public-key-of-db9>` in fixes and
 * completion, and `${DB9_PUBLIC_KEY}` in plans. A user's template may have variables of the second form too.
 */

import { memoize } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { hasTemplateSuffix } from '../../source/placeholder.ts'
import { getOriginPath } from '../../source/rendered-file.ts'
import { createSpan, getSpanText, type Span } from '../../source/span.ts'
import type { ParsedWireGuard, WireGuardSetting } from '../../syntax/wireguard/syntax-tree.ts'
import { isWireGuardKey } from '../../syntax/wireguard/value-parsers.ts'
import { mayGetKeyFromHook } from './interface-doubts.ts'
import type { Mesh, MeshInterface, MeshPeer } from './mesh.ts'

export type DraftNoun = 'address' | 'public-key' | 'preshared-key'

export const formatDraftPlaceholder = (noun: DraftNoun, host: string): string =>
  `<${noun}-of-${host.replace(/[^\w.-]+/g, '-')}>`

const suffixByKey = { PublicKey: 'PUBLIC_KEY', PrivateKey: 'PRIVATE_KEY', Endpoint: 'ENDPOINT' } as const

/** Formats a placeholder such as `${DB7_PUBLIC_KEY}`. */
export const formatHostPlaceholder = (host: string, suffix: string) =>
  `\${${host.toUpperCase().replace(/[^A-Z0-9]+/g, '_')}_${suffix}}`

const draftPattern = /^<(?:address|public-key|preshared-key)-of-[\w.-]{1,300}>/
const variablePattern = /^\$\{[A-Z0-9_]{1,300}\}/

export interface Placeholder {
  readonly setting: WireGuardSetting
  /** Without the port of an Endpoint. */
  readonly span: Span
  /** It has the form of a template's variable. */
  readonly isVariable: boolean
  /** The section that it is in, if that is a [Peer] of a mesh. */
  readonly peer?: MeshPeer | undefined
}

function toPlaceholder(setting: WireGuardSetting): Placeholder | undefined {
  const { valueSpan } = setting
  const text = setting.placeholder ? getSpanText(valueSpan) : ''
  const [name] = draftPattern.exec(text) ?? variablePattern.exec(text) ?? []
  if (name === undefined) return undefined
  const span = createSpan(valueSpan.file, valueSpan.start, valueSpan.start + name.length)
  return { setting, span, isVariable: name.startsWith('$') }
}

/** Lists the values of a file that have one of the two forms. */
export const listPossiblePlaceholders = memoize(({ settings }: ParsedWireGuard): readonly Placeholder[] =>
  settings.flatMap(setting => toPlaceholder(setting) ?? []),
)

/** One setting, and the host that it is about. */
interface HostValue {
  readonly setting: WireGuardSetting
  readonly names: readonly string[]
  readonly peer?: MeshPeer
}

const listHostValues = ({ host, file, peers }: MeshInterface): readonly HostValue[] => [
  ...file.interface.settings.map(setting => ({ setting, names: [host.name] })),
  ...peers.flatMap(peer => {
    const names = [peer.remote?.host.name, peer.section.name].flatMap(name => name ?? [])
    return peer.section.settings.map(setting => ({ setting, names, peer }))
  }),
]

/** The same for all sections about one host. A host without a file is known by its first address. */
const identifyHost = ({ remote, section }: MeshPeer) => remote ?? section.allowedIps[0]?.text ?? section

const loadsKeyByHook = ({ file }: MeshInterface): boolean =>
  file.interface.privateKey.kind === 'absent' && mayGetKeyFromHook(file)

const isFilled = ({ placeholder, empty }: WireGuardSetting): boolean => !placeholder && !empty

/**
 * Lists Foretell's placeholders in the file of an interface. A variable is one only if it is named after its host,
 * another host has a real value there, and the file is no template and has no other variable.
 */
export function listOwnPlaceholders(mesh: Mesh, iface: MeshInterface): readonly Placeholder[] {
  if (iface.file.template || listPossiblePlaceholders(iface.file).length === 0) return []

  const isOwn = ({ setting, names, peer }: HostValue): boolean => {
    const { span, isVariable } = toPlaceholder(setting) ?? {}
    if (!span || !isVariable) return span !== undefined
    const suffix = suffixByKey[setting.key as keyof typeof suffixByKey]
    return (
      suffix !== undefined &&
      !hasTemplateSuffix(getOriginPath(span)) &&
      names.some(name => formatHostPlaceholder(name, suffix) === getSpanText(span)) &&
      ((setting.key === 'PrivateKey' && mesh.interfaces.some(loadsKeyByHook)) ||
        (indexFilledValues(mesh).get(setting.key) ?? []).some(
          other => !peer || !other.peer || identifyHost(other.peer) !== identifyHost(peer),
        ))
    )
  }

  // The variables in a hook are those of its shell.
  const open = listHostValues(iface).filter(
    ({ setting: { placeholder, withheld, key } }) => placeholder && !withheld && !/^(?:Pre|Post)(?:Up|Down)$/.test(key),
  )
  const own = open.filter(isOwn)
  return own
    .map(({ setting, peer }) => ({ ...toPlaceholder(setting)!, peer }))
    .filter(({ isVariable }) => !isVariable || own.length === open.length)
}

const indexFilledValues = memoize(({ interfaces }: Mesh) =>
  groupBy(
    interfaces.flatMap(listHostValues).filter(({ setting }) => isFilled(setting)),
    ({ setting }): string => setting.key,
  ),
)

/** Twins stand for the same value. Each tunnel has its own preshared key, and each host its own private key. */
export function areTwins(a: Placeholder, b: Placeholder): boolean {
  if (a.setting.key !== b.setting.key || !canHaveTwins(a)) return a === b
  return getSpanText(a.span) === getSpanText(b.span) || (!!a.peer && !!b.peer && isSameHost(a.peer, b.peer))
}

export const canHaveTwins = ({ setting: { key } }: Placeholder): boolean => key === 'PublicKey' || key === 'Endpoint'

const isSameHost = (a: MeshPeer, b: MeshPeer): boolean => identifyHost(a) === identifyHost(b)

/** Returns the value that the other files have in place of a placeholder, if they all agree on a valid one. */
export function findAgreedValue(mesh: Mesh, placeholder: Placeholder): string | undefined {
  const { peer, setting } = placeholder
  if (!peer || !canHaveTwins(placeholder)) return undefined

  const twins = (indexFilledValues(mesh).get(setting.key) ?? []).filter(
    other => other.peer && isSameHost(other.peer, peer),
  )
  const values =
    setting.key === 'PublicKey'
      ? [...twins.map(twin => twin.setting.value), ...(peer.remote?.publicKey ? [peer.remote.publicKey] : [])]
      : twins.map(twin => (twin.peer!.endpoint ? twin.setting.value.slice(0, twin.setting.value.lastIndexOf(':')) : ''))

  const [value, other] = unique(values)
  return value && other === undefined && (setting.key !== 'PublicKey' || isWireGuardKey(value)) ? value : undefined
}

/** A placeholder, with what the rest of the workspace shows about it. */
export interface PlaceholderInContext extends Placeholder {
  /** Includes the placeholder itself. */
  listTwins(): readonly Placeholder[]
  /** Returns the value that may be copied to all twins. */
  findValue(): string | undefined
}
