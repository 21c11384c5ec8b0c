/** Decides which nodes own a companion file, such as cassandra-rackdc.properties, jvm.options or wg0.conf. */
import { addToGroup } from '../../collections/group-by.ts'
import { baseName, dirName, isInFolder } from '../../source/source-file.ts'
import {
  addCompanionFile,
  type CompanionFile,
  findHostInFileName,
  getHostFolder,
  type NodeDraft,
} from './node-draft.ts'

/**
 * Assigns each companion file to the nearest node next to it or above it, or else to the node that it is named after.
 * Returns the files that belong to no node. `root` is the folder that contains all files, which identifies no
 * particular host.
 */
export function assignCompanionFiles(
  drafts: readonly NodeDraft[],
  companions: readonly CompanionFile[],
  root: string,
): CompanionFile[] {
  const byFolder = new Map<string, NodeDraft[]>()
  const register = (folder: string, draft: NodeDraft) => {
    const group = byFolder.get(folder)
    if (!group) byFolder.set(folder, [draft])
    else if (!group.includes(draft)) group.push(draft)
  }
  for (const draft of drafts) {
    if (!draft.yaml) continue
    register(dirName(draft.yaml.file.path), draft)
    if (!isInFolder(root, draft.hostFolder)) register(draft.hostFolder, draft)
  }
  // A file such as conf/cassandra.yaml gets the files that no other node claims, except the WireGuard files of several
  // hosts.
  const rootDrafts = drafts.filter(draft => draft.yaml && isInFolder(root, draft.hostFolder))
  const isMesh = companions.filter(({ kind }) => kind === 'wireguard').length > 1
  const findRootOwners = (companion: CompanionFile) => {
    const isAmbiguous =
      companion.kind === 'wireguard' ? isMesh : companion.kind === 'jvm-options' && !companion.belongsToCassandra
    return isAmbiguous ? undefined : pickOwners(rootDrafts, companion, root)
  }
  const byName = new Map<string, NodeDraft[]>()
  for (const draft of drafts) if (draft.name !== '') addToGroup(byName, draft.name, draft)

  const unowned: CompanionFile[] = []
  for (const companion of companions) {
    const owners =
      findNearestOwners(companion, byFolder) ?? findOwnersByName(companion, byName) ?? findRootOwners(companion)
    if (owners) for (const owner of owners) addCompanionFile(owner, companion)
    else unowned.push(companion)
  }
  return unowned
}

/** Finds the owners of a file in the nearest folder that has nodes. Returns undefined if they are ambiguous. */
function findNearestOwners(
  companion: CompanionFile,
  byFolder: ReadonlyMap<string, NodeDraft[]>,
): readonly NodeDraft[] | undefined {
  for (let folder = dirName(companion.file.path); ; folder = dirName(folder)) {
    const candidates = byFolder.get(folder)
    if (candidates) return pickOwners(candidates, companion, folder)
    if (folder === '' || (companion.kind === 'jvm-options' && !companion.belongsToCassandra)) return undefined
  }
}

function pickOwners(
  candidates: readonly NodeDraft[],
  companion: CompanionFile,
  folder: string,
): readonly NodeDraft[] | undefined {
  if (candidates.length === 1) return candidates
  const hosts = candidates.filter(draft => draft.yamlIsShared)
  if (hosts.length > 0) return pickSharingHosts(companion, hosts, folder)
  const host = findHostInFileName(companion.file.path)
  const named = candidates.filter(draft => host !== undefined && draft.name === host)
  if (named.length === 1) return named
  const counted = candidates.filter(draft => draft.role === 'node')
  return counted.length === 1 ? counted : undefined
}

/** Finds the owners of a file among hosts that share a cassandra.yaml. */
function pickSharingHosts(
  companion: CompanionFile,
  hosts: readonly NodeDraft[],
  folder: string,
): readonly NodeDraft[] | undefined {
  const fileFolder = dirName(companion.file.path)
  const exact = hosts.filter(draft => isInFolder(fileFolder, draft.hostFolder))
  if (exact.length > 0) return exact
  // A file next to the shared cassandra.yaml belongs to every host, unless it is in the folder of some other host.
  return folder === fileFolder || folder === getHostFolder(companion.file.path) ? hosts : undefined
}

function findOwnersByName(
  companion: CompanionFile,
  byName: ReadonlyMap<string, NodeDraft[]>,
): readonly NodeDraft[] | undefined {
  const stem = baseName(companion.file.path).replace(/\.(?:conf|properties|options|sh|netdev|yaml)(?:\.\w+)?$/, '')
  for (const name of [baseName(getHostFolder(companion.file.path)), findHostInFileName(companion.file.path), stem]) {
    const group = name ? byName.get(name) : undefined
    if (group?.length === 1) return group
  }
  return undefined
}
