/** Pairs each output with the keys of the nodes that it describes. */
import { memoize } from '../../cache/memoize.ts'
import { baseName, dirName } from '../../source/source-file.ts'
import type { Node } from '../node/node.ts'
import {
  type CassandraOutput,
  findSettingsAddress,
  getKeyKind,
  type IdentityKey,
  indexByUniqueKey,
  isSettingsOutput,
  listNodeKeys,
  listRecordKeys,
  toHostKey,
} from './identity-keys.ts'

export interface KeyedOutput {
  readonly output: CassandraOutput
  /** The keys of each node record. Settings count as one record. */
  readonly keys: readonly (readonly IdentityKey[])[]
}

/** Checks whether an output is only about the node that printed it. */
export function isLocalOutput(output: CassandraOutput): boolean {
  return isSettingsOutput(output) || (output.nodes.length === 1 && output.nodes[0]!.isLocal === true)
}

/** Lists the names that may identify the host that printed an output: from its prompt, its file and its folders. */
export function listHostHints({ host, span: { file } }: CassandraOutput): readonly IdentityKey[] {
  const stem = baseName(file.path).replace(/\.[a-z]{1,8}$/i, '')
  return [...(host === undefined ? [] : [host]), stem, ...dirName(file.path).split('/').reverse()].map(toHostKey)
}

const listPrintedKeys = memoize((output: CassandraOutput): KeyedOutput['keys'] => {
  if (!isSettingsOutput(output)) return listRecordKeys(output)
  const address = findSettingsAddress(output)
  return [address === undefined ? [] : [toHostKey(address)]]
})

/** An output about one node also gets the keys of the node in whose folder it was saved, or whose prompt it has. */
export function addKeysToOutputs(outputs: readonly CassandraOutput[], nodes: readonly Node[]): readonly KeyedOutput[] {
  const byKey = indexByUniqueKey(nodes, listNodeKeys)
  const byFolder = indexByUniqueKey(nodes, ({ draft }) => (draft.hostFolder === '' ? [] : [draft.hostFolder]))
  const findOwner = (output: CassandraOutput) => {
    const named = listHostHints(output).find(key => byKey.has(key))
    if (named) return byKey.get(named)
    for (let folder = dirName(output.span.file.path); folder !== ''; folder = dirName(folder))
      if (byFolder.has(folder)) return byFolder.get(folder)
    return undefined
  }
  return outputs.map(output => {
    const keys = listPrintedKeys(output)
    const owner = isLocalOutput(output) ? findOwner(output) : undefined
    if (!owner) return { output, keys }
    const [printed = [], ownerKeys] = [keys[0], listNodeKeys(owner)]
    if (printed.length === 0) return { output, keys: [ownerKeys] }
    const listAddresses = (all: readonly IdentityKey[]) => all.filter(key => getKeyKind(key) === 'ip')
    const [addresses, ownerAddresses] = [listAddresses(printed), listAddresses(ownerKeys)]
    const canMatchByAddress = addresses.length > 0 && ownerAddresses.length > 0
    return canMatchByAddress ? { output, keys } : { output, keys: [[...printed, `file ${owner.name}`]] }
  })
}
