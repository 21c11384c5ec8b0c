/** Recognizes the files of systemd-networkd and netplan, which can configure WireGuard interfaces. */
import { memoize } from '../../cache/memoize.ts'
import { listTextPieces } from '../../source/file-interner.ts'
import { hasTemplateSuffix, stripTemplateSuffix } from '../../source/placeholder.ts'
import type { SourceFile } from '../../source/source-file.ts'
import type { NetworkTool } from '../wireguard/syntax-tree.ts'

/** The role of a file of systemd-networkd. `unit` is the path of the file that it is, or is a drop-in of. */
export interface NetworkdPath {
  readonly kind: 'netdev' | 'network'
  readonly unit: string
  readonly isDropIn: boolean
}

export function parseNetworkdPath(filePath: string): NetworkdPath | undefined {
  if (!filePath.includes('.net')) return undefined
  const path = stripTemplateSuffix(filePath)
  const folder = path.slice(0, Math.max(0, path.lastIndexOf('/')))
  const isDropIn = path.endsWith('.conf') && folder.endsWith('.d')
  const unit = isDropIn ? folder.slice(0, -2) : path
  const kind = (['netdev', 'network'] as const).find(extension => unit.endsWith(`.${extension}`))
  return kind && { kind, unit, isDropIn }
}

/** The other files of a netplan folder can extend a tunnel or select the renderer, without mentioning WireGuard. */
const isInNetplanFolder = (path: string): boolean => /(?:^|\/)netplan\/[^/]{1,200}\.yaml$/.test(path)

export const hasWireGuardMode = (text: string): boolean => /\bmode["']?[ \t]*:[ \t]+["']?(?:wireguard|wg)\b/i.test(text)

export const hasWireGuardSection = (text: string): boolean => /^\[WireGuard(?:Peer)?\]/m.test(text)

/** Returns the tool that reads a file, or undefined if it is neither. */
export const detectNetworkTool: (file: SourceFile) => NetworkTool | undefined = memoize(file => {
  const { path } = file
  if (parseNetworkdPath(path)) return 'systemd-networkd'
  // A template or a drop-in often has another name than the file that it becomes.
  if (
    (hasTemplateSuffix(path) || path.endsWith('.conf')) &&
    hasWireGuardSection(file.text) &&
    !/^\[Interface\]/im.test(file.text)
  )
    return 'systemd-networkd'
  const mayBeNetplan =
    /\.ya?ml$/.test(stripTemplateSuffix(path)) &&
    (isInNetplanFolder(path) || listTextPieces(file).some(hasWireGuardMode))
  return mayBeNetplan && /^network[ \t]*:/m.test(file.text) ? 'netplan' : undefined
})
