/** Keystores and truststores among the options of encryption: their places, and passwords that are filled in later. */

import type { Node } from '../model/node/node.ts'
import { getSetting, getStringSetting } from '../model/node/setting.ts'
import { knownValue } from '../source/fact.ts'

type StoreKind = 'keystore' | 'truststore'

const storeFileNames = { server_encryption_options: 'internode', client_encryption_options: 'client' } as const
type EncryptionSection = keyof typeof storeFileNames

/** What the code of every release takes where nothing is written: EncryptionOptions. */
export const defaultKeystorePath = 'conf/.keystore'

/** The node's own file has the key, whatever its value. */
function isSetInFile(node: Node, section: string, key: string): boolean {
  const fact = getSetting(node, `${section}.${key}`)
  return fact.kind !== 'absent' && fact.span !== undefined
}

/**
 * A keystore at the usual place is opened for nodes and for clients alike, switched on or not: a side without its
 * password stops the node. Measured with 4.1.10 and 5.0.9.
 */
function breaksOtherSection(node: Node, section: EncryptionSection): boolean {
  const sections = Object.keys(storeFileNames)
  return (
    sections.every(
      name => (knownValue(getStringSetting(node, `${name}.keystore`)) ?? defaultKeystorePath) === defaultKeystorePath,
    ) &&
    knownValue(getStringSetting(node, `${section}.keystore`)) !== undefined &&
    sections.some(name => name !== section && !isSetInFile(node, name, 'keystore_password'))
  )
}

/** Keys and values that are missing of the stores; passwords are placeholders to fill in. */
export function listMissingStoreSettings(
  node: Node,
  section: EncryptionSection,
  stores: readonly StoreKind[],
): readonly (readonly [string, string])[] {
  return stores.flatMap(store => {
    const passwordKey = `${store}_password`
    const keepsPath = isSetInFile(node, section, store) && !(store === 'keystore' && breaksOtherSection(node, section))
    return [
      ...(keepsPath ? [] : [[store, `conf/${storeFileNames[section]}.${store}`] as const]),
      ...(isSetInFile(node, section, passwordKey) ? [] : [[passwordKey, `\${${passwordKey.toUpperCase()}}`] as const]),
    ]
  })
}
