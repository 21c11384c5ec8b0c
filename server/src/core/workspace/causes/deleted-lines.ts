/** Deleted lines that differ from host to host, but that some of the other hosts still show. */

import { groupBy } from '../../collections/group-by.ts'
import type { Mesh, MeshPeer } from '../../model/mesh/mesh.ts'
import type { Node } from '../../model/node/node.ts'
import { findNodeSubnet } from '../../model/node/node-subnet.ts'
import type { SuspectedCause } from '../../rules/drift/odd-one-out.ts'
import { insertLineAbove, insertLinesBelow, replaceSpan } from '../../rules/shared/line-edits.ts'
import { createSpan, getSpanText, toAnchorSpan } from '../../source/span.ts'
import { getSettingLineText, getValueSpan, readSettingSections } from './setting-lines.ts'

/** A node has a rack but no `dc`, and all other nodes of its subnet are in one datacenter. */
export function listDeletedDatacenterLines(nodes: readonly Node[]): readonly SuspectedCause[] {
  const read = ({ rackdc }: Node, key: string) => rackdc && readSettingSections(rackdc.file)[0]!.lines.get(key)
  return [...groupBy(nodes, node => findNodeSubnet(node) ?? node).values()].flatMap(alike => {
    const [lacking, ...more] = alike.filter(node => !read(node, 'dc'))
    const rack = lacking && more.length === 0 ? read(lacking, 'rack') : undefined
    const column = alike.flatMap(node => read(node, 'dc') ?? [])
    const [model] = column
    if (!rack || !model || column.length < 2 || column.some(({ value }) => value !== model.value)) return []

    const span = toAnchorSpan(createSpan(rack.file, rack.start, rack.end))
    const edit = insertLineAbove(span, getSettingLineText(model))
    const [evidence, witness] = ['the other nodes of its subnet have', getValueSpan(model)]
    return { span, edit, host: lacking!.name, key: 'dc', found: undefined, expected: model.value, evidence, witness }
  })
}

/** A section has no value for `key`, and the other hosts' sections with the same `knownKey` agree on it. */
export function listDeletedPeerLines({ interfaces }: Mesh, key: string, knownKey: string): readonly SuspectedCause[] {
  const list = ({ section }: MeshPeer, name: string) =>
    section.settings.filter(setting => setting.key === name && !setting.empty)
  const peers = interfaces.flatMap(iface => (iface.file.managed ? [] : iface.peers))
  return [...groupBy(peers, peer => list(peer, knownKey)[0]?.value ?? peer).values()].flatMap(alike => {
    const [lacking, ...more] = alike.filter(peer => list(peer, key).length === 0)
    const [model, ...others] = alike.flatMap(peer => list(peer, key))
    if (!lacking || more.length > 0 || !model || others.some(({ value }) => value !== model.value)) return []

    const empty = lacking.section.settings.find(setting => setting.key === key)?.lineSpan
    const line = getSpanText(model.lineSpan)
    const edit = empty ? replaceSpan(empty, line) : insertLinesBelow(list(lacking, knownKey)[0]!.lineSpan, line)
    const [span, witness] = [empty ?? lacking.section.header, model.valueSpan]
    const [host, expected] = [lacking.iface.host.name, getSpanText(witness)]
    return { span, edit, host, key, found: undefined, expected, evidence: 'other hosts have', witness }
  })
}
