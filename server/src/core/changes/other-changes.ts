/**
 * What differs outside of cassandra.yaml: options of Java, options of tables, WireGuard. As with settings, order,
 * spelling and units are no change, and secrets have no value.
 */

import { addTo } from '../collections/groups.ts'
import { sayBytes } from '../format/words.ts'
import { readPrefix, showPrefix } from '../ip/ip-network.ts'
import type { Keyspace, Table } from '../model/cluster/cluster.ts'
import type { MeshEnd, MeshPeer } from '../model/mesh/mesh.ts'
import { jvmFacts, jvmSize, shownFlag } from '../model/node/jvm-facts.ts'
import type { Node } from '../model/node/node.ts'
import { knownValue } from '../source/fact.ts'
import { holdsSecret, withoutSecrets } from '../source/hidden-secret.ts'
import type { Span } from '../source/span.ts'
import type { WireGuardKey, WireGuardSetting } from '../syntax/wireguard/file.ts'
import type { Change, TakesEffect } from './change.ts'
import { type Pair, pairUp } from './pair-up.ts'

interface Written {
  /** Equal for what means the same. */
  readonly meaning: string
  readonly shown: string | undefined
  readonly at: Span
}

type Difference = Pick<Change, 'key' | 'before' | 'after' | 'at' | 'side'>

function differences<T>({ before, after }: Pair<T>, read: (thing: T) => ReadonlyMap<string, Written>): Difference[] {
  const [was, is] = [read(before), read(after)]
  return [...new Set([...is.keys(), ...was.keys()])].flatMap(key => {
    const [old, now] = [was.get(key), is.get(key)]
    if (old?.meaning === now?.meaning) return []
    // Beside a value, one that is not shown would read as not set.
    const isShown = [old, now].every(
      one => !one || (one.shown !== undefined && one.shown.length <= 80 && !holdsSecret(`${key}=${one.shown}`)),
    )
    const values = isShown ? { before: old?.shown, after: now?.shown } : { before: undefined, after: undefined }
    return [{ key: withoutSecrets(key), ...values, at: (now ?? old)!.at, side: now ? 'after' : 'before' } as const]
  })
}

export function javaChanges(pair: Pair<Node>): readonly Change[] {
  return differences(pair, javaOptions).map(one => ({
    ...one,
    kind: 'java-option',
    nodes: [pair.after],
    takesEffect: 'restart',
  }))
}

function javaOptions(node: Node): ReadonlyMap<string, Written> {
  const { flags, maxHeapBytes } = jvmFacts(node)
  const options = new Map<string, Written>()
  for (const { text, span, java } of flags) {
    const [name, value] = nameAndValue(text)
    const meaning = String((name.startsWith('-X') && jvmSize(value)) || value)
    const key = java === undefined ? shownFlag(name) : `${shownFlag(name)} (Java ${java})`
    options.set(key, { meaning, shown: shownFlag(text) === text ? value : undefined, at: span })
  }
  // MAX_HEAP_SIZE comes to the same flag.
  if (maxHeapBytes.kind === 'known' && maxHeapBytes.span)
    options.set('-Xmx', {
      meaning: String(maxHeapBytes.value),
      shown: sayBytes(maxHeapBytes.value),
      at: maxHeapBytes.span,
    })
  return options
}

function nameAndValue(flag: string): readonly [string, string] {
  if (/^-XX:[+-]/.test(flag)) return [`-XX:${flag.slice(5)}`, flag[4] === '+' ? 'on' : 'off']
  if (/^-X(?:m[xsn]|ss)\d/.test(flag)) return [flag.slice(0, 4), flag.slice(4)]
  const sign = flag.indexOf('=')
  return sign < 0 ? [flag, 'set'] : [flag.slice(0, sign), flag.slice(sign + 1)]
}

export function tableChanges({ before, after }: Pair<Keyspace>): readonly Change[] {
  return pairUp(before.tables, after.tables, [({ name }) => name.value]).pairs.flatMap(pair =>
    differences(pair, tableOptions).map(one => ({
      ...one,
      kind: 'table-option',
      key: `${after.name}.${pair.after.name.value} ${one.key}`,
      nodes: [],
      takesEffect: 'live',
      command: 'ALTER TABLE',
    })),
  )
}

function tableOptions({ options, gcGraceSeconds, name }: Table): ReadonlyMap<string, Written> {
  const found = new Map<string, Written>()
  for (const [key, { value, span }] of options) {
    const parts = value
      .replace(/[\s'{}]/g, '')
      .replace(/org\.apache\.cassandra\.(?:db\.compaction|io\.compress)\./g, '')
      .toLowerCase()
      .split(',')
    found.set(key, { meaning: parts.sort().join(), shown: value.replace(/\s+/g, ' '), at: span })
  }
  const grace = knownValue(gcGraceSeconds)?.toString()
  if (grace)
    found.set('gc_grace_seconds', { meaning: grace, shown: grace, at: found.get('gc_grace_seconds')?.at ?? name.span })
  return found
}

/** `ordered`: the other end has to follow. Keys of wg-quick, the rest, are read when the interface comes up. */
const takenUp: { readonly [K in WireGuardKey]?: TakesEffect } = {
  PrivateKey: 'ordered',
  PublicKey: 'ordered',
  PresharedKey: 'ordered',
  ListenPort: 'ordered',
  Endpoint: 'ordered',
  AllowedIPs: 'ordered',
  Address: 'ordered',
  FwMark: 'live',
  PersistentKeepalive: 'live',
}

export function wireGuardChanges(ends: Pair<MeshEnd>): readonly Change[] {
  const { node, host, interfaceName } = ends.after
  const change = (one: Difference, of = ''): Change => ({
    ...one,
    kind: 'wireguard',
    key: `${node ? '' : `${host.name} `}${interfaceName} ${one.key}${of}`,
    nodes: node ? [node] : [],
    takesEffect: one.key === 'peer' ? 'ordered' : (takenUp[one.key as WireGuardKey] ?? 'restart'),
  })
  const { pairs, added, removed } = pairUp(ends.before.peers, ends.after.peers, [
    ({ peer }) => knownValue(peer.publicKey),
    ({ peer }) => peer.allowedIps.map(showPrefix).sort().join(),
  ])
  const whole = (one: MeshPeer, side: Change['side']) =>
    change(
      { key: 'peer', before: undefined, after: undefined, [side]: 'set', at: one.peer.header, side },
      ` ${nameOfPeer(one)}`,
    )
  // Peers that templates fill in cannot be told apart.
  const isKnown = ({ peer }: MeshPeer) => peer.publicKey.kind === 'known'
  return [
    ...differences(ends, end => wireGuardKeys(end.file.interface.settings, end.publicKey)).map(one => change(one)),
    ...pairs.flatMap(pair =>
      differences(pair, ({ peer }) => wireGuardKeys(peer.settings)).map(one =>
        change(one, ` of ${nameOfPeer(pair.after)}`),
      ),
    ),
    ...added.filter(isKnown).map(one => whole(one, 'after')),
    ...removed.filter(isKnown).map(one => whole(one, 'before')),
  ]
}

const nameOfPeer = ({ to, peer }: MeshPeer) => to?.host.name ?? peer.allowedIps[0]?.text ?? 'without addresses'

/** Secrets never leave the parser: a private key is told by its public half, a preshared one only by being there. */
function wireGuardKeys(settings: readonly WireGuardSetting[], publicKey = ''): ReadonlyMap<string, Written> {
  const lines = new Map<string, WireGuardSetting[]>()
  for (const one of settings) addTo(lines, one.key, one)
  return new Map(
    [...lines].map(([key, all]) => {
      const text = all.map(({ value }) => value).join(',')
      const meaning =
        key === 'AllowedIPs' || key === 'Address'
          ? text
              .split(',')
              .map(each => spelled(key, each.trim()))
              .sort()
              .join(', ')
          : text
      const isHidden = /(?:Key|Up|Down)$/.test(key)
      return [
        key,
        {
          meaning: key === 'PrivateKey' ? publicKey : meaning,
          shown: isHidden ? undefined : meaning,
          at: all[0]!.valueSpan,
        },
      ]
    }),
  )
}

function spelled(key: string, text: string): string {
  const prefix = key === 'AllowedIPs' ? readPrefix(text) : undefined
  return prefix ? showPrefix(prefix) : text
}
