/**
 * How running interfaces take up their files without cutting a tunnel that stays. `wg syncconf` takes away what a file
 * does not have, the private key too: where a hook sets it, it is read from the hook's file (measured).
 */

import { addToGroup } from '../collections/groups.ts'
import { formatList } from '../format/words.ts'
import type { MeshInterface } from '../model/mesh/mesh.ts'
import { quoteShellWord } from './operator-commands.ts'
import type { StepAction } from './procedure.ts'

/** `on` says which hosts in words; where they need different commands, each group is named. */
export function buildTunnelSyncActions(interfaces: readonly MeshInterface[], on: string): readonly StepAction[] {
  const groups = new Map<string | undefined, string[]>()
  for (const iface of interfaces) {
    const command = buildSyncCommand(iface)
    addToGroup(groups, command, iface.host.name)
  }
  return [...groups].map(([command, hosts]): StepAction => {
    const target = groups.size === 1 ? on : formatList(hosts, 8)
    return command === undefined
      ? {
          kind: 'do',
          instruction: `Restart the interface with wg-quick on ${target}: no file there tells its private key.`,
        }
      : { kind: 'run', on: target, command }
  })
}

function buildSyncCommand(iface: MeshInterface): string | undefined {
  const { file, interfaceName } = iface
  const name = quoteShellWord(interfaceName)
  if (file.interface.privateKey.kind !== 'absent') return `wg syncconf ${name} <(wg-quick strip ${name})`
  const path = findPrivateKeyFile(iface)
  if (path === undefined) return undefined
  const key = `printf '[Interface]\\nPrivateKey = %s\\n' "$(cat ${quoteShellWord(path)})"`
  return `wg syncconf ${name} <(wg-quick strip ${name}; ${key})`
}

/** The file that a hook reads the private key from, where it is not in the configuration itself. */
export function findPrivateKeyFile({ file, interfaceName }: MeshInterface): string | undefined {
  const paths = file.interface.hooks.map(({ command }) => /\bprivate-key\s+([^\s;&|<>]+)/.exec(command)?.[1])
  return paths.find(Boolean)?.replaceAll('%i', interfaceName)
}
