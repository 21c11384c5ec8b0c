/**
 * The command that reloads the file of a running WireGuard interface, for plans, findings, errors and generated files.
 *
 * `wg syncconf` removes everything that the file lacks, including the private key (measured). If a hook sets the key,
 * the command therefore reads it from the hook's key file.
 */

import { unique } from '../../collections/lists.ts'
import { quoteShellWord } from '../../format/escape.ts'
import { code, joinSentences } from '../../format/message-template.ts'
import type { MeshInterface } from '../../model/mesh/mesh.ts'
import { knownValue } from '../../source/fact.ts'

export const getUsualKeyFile = (interfaceName: string): string => `/etc/wireguard/${interfaceName}.key`

/** `keyFile` is the file from which a hook sets the private key. The command needs bash. */
export function formatReloadCommand(interfaceName: string, keyFile?: string): string {
  const name = quoteShellWord(interfaceName)
  const key = keyFile && `; printf '[Interface]\\nPrivateKey = %s\\n' "$(cat ${quoteShellWord(keyFile)})"`
  return `wg syncconf ${name} <(wg-quick strip ${name}${key ?? ''})`
}

/** Returns undefined if no reload is known to keep the key, so that the interface must be restarted. */
export function findReloadCommand(iface: MeshInterface): string | undefined {
  if (hasInlineKey(iface)) return formatReloadCommand(iface.interfaceName)
  const keyFile = findPrivateKeyFile(iface)
  return keyFile && formatReloadCommand(iface.interfaceName, keyFile)
}

/** A hook runs after the file is loaded, so its key replaces that of the file. */
export const hasInlineKey = ({ file }: MeshInterface): boolean =>
  file.interface.privateKey.kind !== 'absent' &&
  !file.interface.hooks.some(({ command }) => /\bprivate-key\s/.test(command))

/** Finds the file from which a hook reads the private key. */
export function findPrivateKeyFile({ file, interfaceName }: MeshInterface): string | undefined {
  const paths = file.interface.hooks.map(({ command }) => /\bprivate-key\s+([^\s;&|<>]+)/.exec(command)?.[1])
  const path = paths
    .find(Boolean)
    ?.replaceAll('%i', interfaceName)
    .replace(/^["']|["']$/g, '')
  // A hook may also pipe the key in, or compute the path.
  return path === undefined || path.startsWith('/dev/') || /[$`"']/.test(path) ? undefined : path
}

/** Formats the arguments of `ip route` for the route that wg-quick would add. Undefined if it adds no routes. */
export function formatRoute({ file, interfaceName }: MeshInterface, destination: string): string | undefined {
  const table = knownValue(file.interface.table) ?? 'auto'
  if (table === 'off') return undefined
  const target = destination.replace(destination.includes(':') ? /\/128$/ : /\/32$/, '')
  return `${target} dev ${quoteShellWord(interfaceName)}${table === 'auto' ? '' : ` table ${quoteShellWord(table)}`}`
}

/** For advice that leads to a hook, and for interfaces whose files are unknown. */
export const hookReloadWarning = joinSentences(
  'If a hook sets the private key, a plain `wg syncconf` or `systemctl reload` removes it and stops every tunnel.',
  `Reload such an interface with ${code(formatReloadCommand('wg0', getUsualKeyFile('wg0')))}, using its own name and key file.`,
)

/** Says how to reload these interfaces, in full sentences. */
export function describeReload(interfaces: readonly MeshInterface[]): string {
  const ofWgQuick = interfaces.filter(({ file }) => !file.managed)
  const commands = unique(ofWgQuick.map(findReloadCommand))
  if (commands.length !== 1)
    return `${hookReloadWarning} If the file has its \`PrivateKey\`, use ${code(formatReloadCommand('wg0'))}.`
  if (commands[0] === undefined)
    return 'A reload would remove the private key, so restart the interface with `wg-quick down` and `wg-quick up`.'
  return joinSentences(
    `Reload with ${code(commands[0])}.`,
    !ofWgQuick.every(hasInlineKey) && 'A plain `wg syncconf` removes the private key that the hook has set.',
  )
}
