/**
 * The keystore and truststore settings that a node needs for TLS: paths, and password placeholders for the operator to
 * fill in.
 */

import { unique } from '../../collections/lists.ts'
import type { Node } from '../../model/node/node.ts'
import { getSetting, getStringSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { isDeploymentDefault } from '../../source/rendered-file.ts'
import { getSpanText } from '../../source/span.ts'
import { isContainer } from '../deployed/platform.ts'
import { listYamlChanges } from '../output/yaml-changes.ts'
import type { PlanClusterState } from '../procedure.ts'
import { findTypedNode } from '../requests/typed-edit.ts'

type StoreKind = 'keystore' | 'truststore'

const storeFileNames = { server_encryption_options: 'internode', client_encryption_options: 'client' } as const
type EncryptionSection = keyof typeof storeFileNames

/** The path that every version of Cassandra uses if the file sets none. Source: the `EncryptionOptions` class. */
export const defaultKeystorePath = 'conf/.keystore'

/** Returns true if the node's own file sets the key, whatever its value. The defaults of an image do not count. */
function isSetInFile(node: Node, section: string, key: string): boolean {
  const fact = getSetting(node, `${section}.${key}`)
  return fact.kind !== 'absent' && fact.span !== undefined && !isDeploymentDefault(fact.span)
}

/**
 * Returns true if a keystore at the default path would keep the node from starting. Cassandra opens that keystore for
 * both internode and client encryption, enabled or not, and fails if either section lacks the password. Measured with
 * 4.1.10 and 5.0.9.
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

/** The procedures take these through their stages. */
const stagedKeys: readonly string[] = ['enabled', 'optional', 'internode_encryption']

/** Lists the keys and values that a node needs from its first stage on: those that are typed, and those it lacks. */
export function listTlsStoreSettings(
  state: PlanClusterState,
  node: Node,
  section: EncryptionSection,
  stores: readonly StoreKind[],
): readonly (readonly [string, string])[] {
  const typed = findTypedNode(state, node.name)
  const changes = typed && node.yaml ? listYamlChanges(node.yaml.file, typed.yaml!.file.text) : []
  const values = changes.flatMap(({ to }) => {
    const [first, key, deeper] = to?.keys ?? []
    if (first !== section || typeof key !== 'string' || deeper !== undefined || stagedKeys.includes(key)) return []
    return [[key, to!.text.startsWith('[') ? to!.text : getSpanText(to!.span)] as const]
  })
  return [...values, ...listMissingSettings(typed ?? node, section, stores)]
}

/** Passwords are placeholders to fill in. */
function listMissingSettings(
  node: Node,
  section: EncryptionSection,
  stores: readonly StoreKind[],
): readonly (readonly [string, string])[] {
  // A relative path depends on the working directory of the service.
  const folder = isContainer(node) ? '/etc/cassandra-tls' : '/etc/cassandra/tls'
  return stores.flatMap(store => {
    const passwordKey = `${store}_password`
    const keepsPath = isSetInFile(node, section, store) && !(store === 'keystore' && breaksOtherSection(node, section))
    return [
      ...(keepsPath ? [] : [[store, `${folder}/${storeFileNames[section]}.${store}`] as const]),
      ...(isSetInFile(node, section, passwordKey) ? [] : [[passwordKey, `\${${passwordKey.toUpperCase()}}`] as const]),
    ]
  })
}

/** Names the keystore that the user has typed. Each node may have its own. */
export function describeKeystorePlace(state: PlanClusterState, section: EncryptionSection): string {
  const paths = unique(
    state.cluster.nodes.flatMap(({ name }) => {
      const typed = findTypedNode(state, name)
      return (typed && knownValue(getStringSetting(typed, `${section}.keystore`))) ?? []
    }),
  ).filter(path => path !== defaultKeystorePath)
  return paths.length === 1
    ? `at ${paths[0]}`
    : `at the configured path${paths.length > 1 ? `, such as ${paths[0]}` : ''}`
}

/** Returns the last value of `optional`. The user's files may have the final mode without it. */
export function getFinalOptional(
  state: PlanClusterState,
  node: Node,
  section: EncryptionSection,
  isFinal: (typed: Node) => boolean,
): string | undefined {
  const typed = findTypedNode(state, node.name)
  return typed && isFinal(typed) && !isSetInFile(typed, section, 'optional') ? undefined : 'false'
}
