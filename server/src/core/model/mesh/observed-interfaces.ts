/** Matches the saved output of `wg show` to the interfaces that files declare. The output names no host. */
import { groupBy } from '../../collections/group-by.ts'
import { knownValue } from '../../source/fact.ts'
import { type NotAnalyzed, notAnalyzedAt } from '../../source/not-analyzed.ts'
import { dirName } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import type { WireGuardOutput } from '../../syntax/saved-output/saved-output.ts'
import type { Mesh, MeshInterface, MeshPeer } from './mesh.ts'

export function listWireGuardOutputs(files: readonly ParsedFile[]): readonly WireGuardOutput[] {
  return files.flatMap(parsed =>
    parsed.kind === 'saved-output' ? parsed.outputs.filter(output => output.kind === 'wg-show') : [],
  )
}

/**
 * An output belongs to the interface with its public key. If no file reveals that key, it belongs to the only
 * interface of its name in the same folder. Of several outputs for one interface, the last whole one is used.
 */
export function matchWireGuardOutputs(
  interfaces: readonly MeshInterface[],
  outputs: readonly WireGuardOutput[],
): ReadonlyMap<MeshInterface, WireGuardOutput> {
  const matches = new Map<MeshInterface, WireGuardOutput>()
  if (outputs.length === 0) return matches
  const ownersByKey = groupBy(interfaces, iface => iface.publicKey)
  // A file that keeps its private key on the host is known by the key that its peers list for it.
  const peersByKey = groupBy(
    interfaces.flatMap(({ peers }) => peers.filter(({ remote }) => remote && remote.publicKey === undefined)),
    ({ section }) => knownValue(section.publicKey),
  )
  const interfacesByFolder = groupBy(interfaces, iface => dirName(iface.file.file.path))
  const findOwners = (output: WireGuardOutput): readonly MeshInterface[] => {
    const key = output.publicKey?.value ?? ''
    const inFolder = interfacesByFolder.get(dirName(output.span.file.path)) ?? []
    const byPeers = peersByKey.get(key)?.map(({ remote }) => remote!)
    return ownersByKey.get(key) ?? byPeers ?? inFolder.filter(iface => mayDescribe(output, iface))
  }
  const outputsByOwner = groupBy(outputs, output => {
    const [owner, ...others] = new Set(findOwners(output))
    return others.length === 0 ? owner : undefined
  })
  for (const [iface, candidates] of outputsByOwner)
    if (iface && new Set(candidates.map(({ publicKey }) => publicKey?.value)).size === 1)
      matches.set(iface, candidates.findLast(({ isIncomplete }) => !isIncomplete) ?? candidates.at(-1)!)
  return matches
}

/** Finds the section of a file for the peer whose record in saved output contains a span. */
export function findObservedPeer({ observed }: Mesh, { file, start }: Span): MeshPeer | undefined {
  const [iface, output] =
    [...observed].find(([, { span }]) => span.file === file && span.start <= start && start < span.end) ?? []
  const record = output?.peers.findLast(({ span }) => span.start <= start)
  return record && iface!.peers.find(({ section }) => knownValue(section.publicKey) === record.publicKey.value)
}

function mayDescribe({ interfaceName, publicKey, peers }: WireGuardOutput, iface: MeshInterface): boolean {
  const peerKeys = new Set(iface.peers.map(({ section }) => knownValue(section.publicKey)))
  return (
    (interfaceName ?? iface.interfaceName) === iface.interfaceName &&
    !(publicKey && peerKeys.has(publicKey.value)) &&
    peers.some(peer => peerKeys.has(peer.publicKey.value))
  )
}

/** Lists the outputs that were not compared with any file, in a workspace that has WireGuard files. */
export function listUnmatchedWireGuardOutputs(
  meshes: readonly Mesh[],
  files: readonly ParsedFile[],
): readonly NotAnalyzed[] {
  if (meshes.length === 0) return []
  const matchedKeys = new Set(
    meshes.flatMap(mesh => [...mesh.observed.values()].map(output => output.publicKey?.value)),
  )
  const reason =
    'This WireGuard interface matches no configuration file, so it was not checked for drift. ' +
    'Save the output in the folder of its file.'
  return listWireGuardOutputs(files)
    .filter(({ publicKey }) => !matchedKeys.has(publicKey?.value))
    .map(({ span }) => notAnalyzedAt(span, reason, ['network']))
}
