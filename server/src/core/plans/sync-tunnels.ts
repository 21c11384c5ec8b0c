/**
 * How running interfaces take up their files without cutting a tunnel that stays. `wg syncconf` takes away what a file
 * does not have, the private key too: where a hook sets it, it is read from the hook's file (measured).
 */

import { addTo } from '../collections/groups.ts'
import { list } from '../format/words.ts'
import type { MeshEnd } from '../model/mesh/mesh.ts'
import { shellWord } from './operator-commands.ts'
import type { Action } from './procedure.ts'

/** `on` says which hosts in words; where they need different commands, each group is named. */
export function syncTunnels(ends: readonly MeshEnd[], on: string): readonly Action[] {
  const groups = new Map<string | undefined, string[]>()
  for (const end of ends) {
    const command = commandFor(end)
    addTo(groups, command, end.host.name)
  }
  return [...groups].map(([command, hosts]): Action => {
    const where = groups.size === 1 ? on : list(hosts, 8)
    return command === undefined
      ? { kind: 'do', says: `Restart the interface with wg-quick on ${where}: no file there tells its private key.` }
      : { kind: 'run', on: where, command }
  })
}

function commandFor(end: MeshEnd): string | undefined {
  const { file, interfaceName } = end
  const name = shellWord(interfaceName)
  if (file.interface.privateKey.kind !== 'absent') return `wg syncconf ${name} <(wg-quick strip ${name})`
  const path = keyFileOf(end)
  if (path === undefined) return undefined
  const key = `printf '[Interface]\\nPrivateKey = %s\\n' "$(cat ${shellWord(path)})"`
  return `wg syncconf ${name} <(wg-quick strip ${name}; ${key})`
}

/** The file that a hook reads the private key from, where it is not in the configuration itself. */
export function keyFileOf({ file, interfaceName }: MeshEnd): string | undefined {
  const path = file.interface.hooks.map(({ command }) => /\bprivate-key\s+([^\s;&|<>]+)/.exec(command)?.[1])
  return path.find(Boolean)?.replaceAll('%i', interfaceName)
}
