/** Keystores and truststores among the options of encryption: their places, and passwords that are filled in later. */

import type { Node } from '../model/node/node.ts'
import { setting, textSetting } from '../model/node/setting.ts'
import { knownValue } from '../source/fact.ts'

type Store = 'keystore' | 'truststore'

const sides = { server_encryption_options: 'internode', client_encryption_options: 'client' } as const
type Options = keyof typeof sides

/** What the code of every release takes where nothing is written: EncryptionOptions. */
export const usualKeystore = 'conf/.keystore'

/** The node's own file has the key, whatever its value. */
function isWritten(node: Node, options: string, key: string): boolean {
  const fact = setting(node, `${options}.${key}`)
  return fact.kind !== 'absent' && fact.span !== undefined
}

/**
 * A keystore at the usual place is opened for nodes and for clients alike, switched on or not: a side without its
 * password stops the node. Measured with 4.1.10 and 5.0.9.
 */
function stopsOtherSide(node: Node, options: Options): boolean {
  const all = Object.keys(sides)
  return (
    all.every(side => (knownValue(textSetting(node, `${side}.keystore`)) ?? usualKeystore) === usualKeystore) &&
    knownValue(textSetting(node, `${options}.keystore`)) !== undefined &&
    all.some(side => side !== options && !isWritten(node, side, 'keystore_password'))
  )
}

/** Keys and values that are missing of the stores; passwords are placeholders to fill in. */
export function missingStores(
  node: Node,
  options: Options,
  stores: readonly Store[],
): readonly (readonly [string, string])[] {
  return stores.flatMap(store => {
    const password = `${store}_password`
    const stays = isWritten(node, options, store) && !(store === 'keystore' && stopsOtherSide(node, options))
    return [
      ...(stays ? [] : [[store, `conf/${sides[options]}.${store}`] as const]),
      ...(isWritten(node, options, password) ? [] : [[password, `\${${password.toUpperCase()}}`] as const]),
    ]
  })
}
