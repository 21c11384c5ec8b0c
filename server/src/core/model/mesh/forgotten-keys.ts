/** Compares the withheld keys of a host with the keys of the other hosts in its mesh. */

import { memoize, memoizeByKey } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import { areMostFilledIn } from '../../source/withheld-secret.ts'
import type { WireGuardSetting } from '../../syntax/wireguard/syntax-tree.ts'
import { findForgottenKeys, listWithheldKeys } from '../../validation/wireguard/unfilled-values.ts'
import type { Mesh, MeshHost, MeshInterface } from './mesh.ts'

const countKeys = memoizeByKey(
  ({ interfaces }: Mesh | MeshHost, name: string): { readonly real: number; readonly total: number } => {
    const settings = interfaces.flatMap(({ file }) => file.settings.filter(({ key }) => key === name))
    return { real: settings.filter(({ placeholder, empty }) => !placeholder && !empty).length, total: settings.length }
  },
)

/** Names the settings that are withheld in the file of an interface, while the other hosts have real keys there. */
export function listKeysFilledElsewhere(mesh: Mesh, { file, host }: MeshInterface): readonly string[] {
  return unique(listWithheldKeys(file).map(({ key }) => key)).filter(key => {
    const [all, own] = [countKeys(mesh, key), countKeys(host, key)]
    return areMostFilledIn(all.real - own.real, all.total - own.total)
  })
}

const getForgottenKeys = memoize((mesh: Mesh) =>
  memoize((iface: MeshInterface) => findForgottenKeys(iface.file, listKeysFilledElsewhere(mesh, iface))),
)

export const listForgottenKeys = (mesh: Mesh, iface: MeshInterface): readonly WireGuardSetting[] =>
  getForgottenKeys(mesh)(iface)
