/** Finds the lines of WireGuard files on which one node differs from the others. */

import { groupBy } from '../../../collections/group-by.ts'
import { type Entity, peerEntity, settingEntity } from '../../../model/entity.ts'
import { mayShow } from '../../../model/node/may-show.ts'
import type { Node } from '../../../model/node/node.ts'
import type { DriftedLine } from '../../../rules/drift/odd-one-out.ts'
import { insertLinesBelow, replaceSpan } from '../../../rules/shared/line-edits.ts'
import { knownValue } from '../../../source/fact.ts'
import { containsPlaceholder } from '../../../source/placeholder.ts'
import { baseName } from '../../../source/source-file.ts'
import { getSpanText, type Span, toAnchorSpan } from '../../../source/span.ts'
import type { WireGuardSetting } from '../../../syntax/wireguard/syntax-tree.ts'
import { findLoner, isSlip } from './find-loner.ts'

interface Section {
  readonly node: Node
  readonly header: Span
  readonly settings: readonly WireGuardSetting[]
  readonly getEntity: (key: string) => Entity
}

export function listDriftedTunnelLines(nodes: readonly Node[]): readonly DriftedLine[] {
  const files = nodes.flatMap(node =>
    node.wireguard.flatMap(file => {
      const [header] = file.interface.headers
      return header && !file.managed && !file.linesMayBeElsewhere ? { node, file, header } : []
    }),
  )

  return [...groupBy(files, ({ file }) => baseName(file.file.path)).values()].flatMap(alike => {
    if (alike.length < 3) return []
    const interfaces = alike.map(
      ({ node, file, header }): Section => ({
        node,
        header,
        settings: file.interface.settings,
        getEntity: key => settingEntity(file, key),
      }),
    )
    const peers = alike.flatMap(({ node, file }) =>
      file.peers.flatMap(peer => {
        const [{ header, settings }, key] = [peer, knownValue(peer.publicKey)]
        return key === undefined ? [] : { key, node, header, settings, getEntity: () => peerEntity(file, peer) }
      }),
    )

    // Addresses, ports, routes and hooks may differ, and so may the way by which each host reaches a peer.
    return [
      ...['MTU', 'DNS'].flatMap(key => compareLine(interfaces, key)),
      ...['PreUp', 'PostUp', 'PreDown', 'PostDown'].flatMap(key => compareHooks(interfaces, key)),
      ...[...groupBy(peers, ({ key }) => key).values()].flatMap(sections => [
        ...compareLine(sections, 'PersistentKeepalive'),
        ...compareLine(sections, 'Endpoint').filter(({ found }) => found === undefined),
      ]),
    ]
  })
}

const readValue = ({ settings }: Section, key: string): string | undefined =>
  settings.findLast(setting => setting.key === key)?.value

function compareLine(sections: readonly Section[], key: string): readonly DriftedLine[] {
  const { loner, model } = findLoner(sections, section => readValue(section, key)) ?? {}
  const [own, theirs] = [loner, model].map(section => section?.settings.findLast(setting => setting.key === key))
  // A line that only one host has is for its own network, as a keepalive behind NAT is.
  if (!loner || !theirs) return []
  const [found, expected] = [own && getSpanText(own.lineSpan), getSpanText(theirs.lineSpan)]
  if ([found ?? '', expected].some(containsPlaceholder)) return []

  return [
    {
      node: loner.node,
      key,
      entity: loner.getEntity(key),
      span: own?.valueSpan ?? toAnchorSpan(loner.header),
      found,
      expected,
      expectedValue: theirs.value,
      witness: theirs.valueSpan,
      isHidden: [own, theirs].some(
        line => line && !mayShow({ place: 'wireguard', key, text: line.value, span: line.valueSpan }),
      ),
      edit: own
        ? replaceSpan(own.valueSpan, getSpanText(theirs.valueSpan))
        : insertLinesBelow(loner.settings.at(-1)?.lineSpan ?? loner.header, expected),
      note: key === 'MTU' && own ? 'If its path needs a lower MTU, set that on the other hosts too' : undefined,
    },
  ]
}

/** Commands may differ between hosts, so only a mistyped path in one is reported. */
function compareHooks(sections: readonly Section[], key: string): readonly DriftedLine[] {
  const listHooks = ({ settings }: Section) => settings.filter(setting => setting.key === key)
  const listWords = (section: Section) =>
    listHooks(section).flatMap(({ valueSpan }) => getSpanText(valueSpan).split(' '))
  const { loner, model } = findLoner(sections, section => listWords(section).join(' ')) ?? {}
  if (!loner || !model) return []

  const [own, theirs] = [listWords(loner), listWords(model)]
  const index = own.findIndex((word, at) => word !== theirs[at])
  const [found = '', expected = ''] = [own[index], theirs[index]]
  if (
    index < 0 ||
    own.with(index, expected).join() !== theirs.join() ||
    !expected.startsWith('/') ||
    !isSlip(found, expected)
  )
    return []

  const { valueSpan } = listHooks(loner).find(({ valueSpan }) => getSpanText(valueSpan).split(' ').includes(found))!
  const start = valueSpan.start + getSpanText(valueSpan).indexOf(found)
  const span = { ...valueSpan, start, end: start + found.length }
  const edit = replaceSpan(span, expected)
  const isHidden = !mayShow({ place: 'wireguard', key, text: `${own[index - 1]} ${found}`, span })
  const entity = loner.getEntity(key)
  return [{ node: loner.node, key, entity, span, found, expected, edit, isMistake: true, isHidden }]
}
