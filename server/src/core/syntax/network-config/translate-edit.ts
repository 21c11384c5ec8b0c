/** Translates an edit that is written in the syntax of wg-quick into that of systemd-networkd or netplan. */
import { createSpan } from '../../source/span.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import type { YamlNode } from '../yaml/yaml-tree.ts'
import { detectNetworkTool } from './detection.ts'
import { findBlockEnd, findChild, isWireGuardTunnel, listNetplanTunnels } from './netplan-tree.ts'

const assignmentPattern = /^(\w{1,30}) = (.*)$/gm
const peerKeyPattern = /^(?:PublicKey|AllowedIPs|Endpoint|PersistentKeepalive)$/

/** Returns the edit unchanged for any other file, and undefined if it has no equivalent. */
export function translateWireGuardEdit(edit: TextEdit): readonly TextEdit[] | undefined {
  const tool = detectNetworkTool(edit.span.file)
  if (!tool) return [edit]
  const values = new Map([...edit.newText.matchAll(assignmentPattern)].map(match => [match[1]!, match[2]!]))
  if ([...values.keys()].some(key => !peerKeyPattern.test(key))) return undefined
  if (tool === 'systemd-networkd')
    return [{ ...edit, newText: edit.newText.replace(assignmentPattern, '$1=$2').replace('[Peer]', '[WireGuardPeer]') }]
  if (values.size === 0) {
    // Deleting lines can remove the dash of a list item, and some values would need quotes.
    const isSafe = edit.span.start === edit.span.end || /^[\w./+][\w.:/+=-]*$/.test(edit.newText)
    return isSafe || edit.newText.includes('foretell:') ? [edit] : undefined
  }
  return edit.newText.includes('[Peer]') ? addNetplanPeer(edit, values) : extendNetplanPeer(edit, values)
}

function formatPeerLine(key: string, value: string): string {
  if (key === 'PublicKey') return `keys: { public: "${value}" }`
  if (key === 'AllowedIPs') return `allowed-ips: [${quoteList(value).join(', ')}]`
  return key === 'Endpoint' ? `endpoint: "${value}"` : `keepalive: ${value}`
}

const quoteList = (list: string): readonly string[] => list.split(', ').map(item => `"${item}"`)

function appendToBlock(node: YamlNode | undefined, lines: readonly string[]): readonly TextEdit[] | undefined {
  const end = findBlockEnd(node)
  return end && [{ span: end.span, newText: lines.map(line => `\n${end.indent}${line}`).join('') }]
}

function listPeerLists({ span }: TextEdit): readonly (YamlNode | undefined)[] {
  return listNetplanTunnels(span.file).flatMap(tunnel =>
    isWireGuardTunnel(tunnel) ? [findChild(tunnel.body, 'peers')] : [],
  )
}

/** The edit appends to the file, which identifies the tunnel only if there is one. */
function addNetplanPeer(edit: TextEdit, values: ReadonlyMap<string, string>): readonly TextEdit[] | undefined {
  const [peers, ...others] = listPeerLists(edit)
  const comments = edit.newText.match(/^#.*/gm) ?? []
  const lines = [...values].map(([key, value], index) => `${index === 0 ? '-' : ' '} ${formatPeerLine(key, value)}`)
  return others.length === 0 ? appendToBlock(peers, [...comments, ...lines]) : undefined
}

function extendNetplanPeer(edit: TextEdit, values: ReadonlyMap<string, string>): readonly TextEdit[] | undefined {
  const peers = listPeerLists(edit).flatMap(list => (list?.kind === 'sequence' ? list.items : []))
  const peer = peers.findLast(item => item && item.span.start <= edit.span.start)
  if (!peer || edit.span.start > (findBlockEnd(peer)?.span.start ?? -1)) return undefined
  const allowedIps = values.get('AllowedIPs')
  const list = findChild(peer, 'allowed-ips')
  if (allowedIps === undefined || !list) {
    const lines = [...values].map(([key, value]) => formatPeerLine(key, value))
    return appendToBlock(peer, lines)
  }
  const last = list.kind === 'sequence' && values.size === 1 ? list.items.at(-1) : undefined
  if (!last) return undefined
  const items = quoteList(allowedIps)
  const afterLast = createSpan(last.span.file, last.span.end, last.span.end)
  return (
    appendToBlock(
      list,
      items.map(item => `- ${item}`),
    ) ?? [{ span: afterLast, newText: `, ${items.join(', ')}` }]
  )
}
