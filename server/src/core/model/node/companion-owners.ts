/** Decides which nodes get a companion file, such as cassandra-rackdc.properties, jvm.options or wg0.conf. */

import { lazy } from '../../cache/memoize.ts'
import { addToGroup, groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { baseName, dirName, isInFolder, listAncestorFolders } from '../../source/source-file.ts'
import { findOwnAddress, type HostContext, isNamedAfterDatacenter } from './host-drafts.ts'
import type { CompanionFile, NodeDraft } from './node-draft.ts'
import { addCompanionFile, getHostFolder, getNodeDraftPath } from './node-draft.ts'
import {
  chooseSharedFile,
  findFileLabel,
  getLabel,
  getScopeFolder,
  isCommon,
  listPathNames,
  namesEnvironment,
  namesPlace,
  readPlace,
} from './path-labels.ts'
import { agreesWithPlace, findPlaceDifference } from './rack-files.ts'

/**
 * Gives each node its own files, and then the shared ones of the kinds that it lacks. Returns the files that reach no
 * node. `root` is the folder that contains all files, which identifies no particular host.
 */
export function assignCompanionFiles(
  all: readonly NodeDraft[],
  companions: readonly CompanionFile[],
  root: string,
  { listDatacenters }: Pick<HostContext, 'listDatacenters'>,
): CompanionFile[] {
  const fragments = new Set(all.flatMap(({ fragment }) => fragment ?? []))
  const drafts = all.filter(({ yaml }) => !yaml || !fragments.has(yaml))
  const byFolder = new Map<string, NodeDraft[]>()
  for (const draft of drafts.filter(({ yaml, ownPath }) => yaml ?? ownPath)) {
    const folders = [
      dirName(getNodeDraftPath(draft)),
      ...(isInFolder(root, draft.hostFolder) ? [] : [draft.hostFolder]),
    ]
    for (const folder of unique(folders)) addToGroup(byFolder, folder, draft)
  }

  // A file such as conf/cassandra.yaml gets the files that no other node claims, except the WireGuard files of several
  // hosts.
  const rootDrafts = drafts.filter(draft => draft.yaml && isInFolder(root, draft.hostFolder))
  const isMesh = companions.filter(({ kind }) => kind === 'wireguard').length > 1
  const findByName = createNameLookup(drafts)

  const isDatacenter = (draft: NodeDraft): boolean =>
    draft.yaml !== undefined &&
    findOwnAddress(draft.yaml) !== undefined &&
    isNamedAfterDatacenter(draft, listDatacenters)
  const getTunnelsByFolder = lazy(() =>
    groupBy(
      companions.filter(({ kind }) => kind === 'wireguard'),
      ({ file }) => getHostFolder(file.path),
    ),
  )

  /** The host in `sites/riga` does not own `riga-2.conf`. It gets such a WireGuard file by its address. */
  const mayOwn = (draft: NodeDraft, { kind, file: { path } }: CompanionFile): boolean => {
    if (!isDatacenter(draft) || (!isMesh && isInFolder(root, draft.hostFolder))) return true
    const isInOwnFolder = getHostFolder(path) === draft.hostFolder
    const namesOtherHost = (name: string): boolean => name !== draft.name && name.includes(draft.name)
    if (kind !== 'wireguard') return !namesOtherHost(getLabel(path))
    return (
      isInOwnFolder && (/^wg\d*\./.test(baseName(path)) || getTunnelsByFolder().get(draft.hostFolder)!.length === 1)
    )
  }

  // The rack files come first, because they tell which nodes are named after their datacenter.
  const owned = new Set<CompanionFile>()
  for (const companion of companions.toSorted((a, b) => Number(b.kind === 'rackdc') - Number(a.kind === 'rackdc'))) {
    const folders = listAncestorFolders(companion.file.path).slice(0, mayBeForeign(companion) ? 1 : undefined)
    const nearest = byFolder.get(folders.find(folder => byFolder.has(folder))!) ?? []
    const isAmbiguous = companion.kind === 'wireguard' ? isMesh : mayBeForeign(companion)
    const owner = findOnly(nearest) ?? findByName(companion) ?? (isAmbiguous ? undefined : findOnly(rootDrafts))
    if (!owner || !mayOwn(owner, companion)) continue
    addCompanionFile(owner, companion)
    owned.add(companion)
  }
  const loose = companions.filter(companion => !owned.has(companion))

  const shared = shareFiles(
    drafts.filter(({ role }) => role === 'node'),
    loose,
  )
  return loose.filter(companion => !shared.has(companion))
}

/** Elasticsearch and Logstash have a jvm.options too. */
const mayBeForeign = (companion: CompanionFile): boolean =>
  companion.kind === 'jvm-options' && !companion.belongsToCassandra

function findOnly(candidates: readonly NodeDraft[]): NodeDraft | undefined {
  const counted = candidates.length === 1 ? candidates : candidates.filter(({ role }) => role === 'node')
  return counted.length === 1 ? counted[0] : undefined
}

/** Creates a lookup for the node whose name is in a file's name or folder. Of namesakes, it finds the nearest. */
export function createNameLookup(drafts: readonly NodeDraft[]): (companion: CompanionFile) => NodeDraft | undefined {
  const byName = groupBy(
    drafts.filter(({ name }) => !isCommon(name)),
    ({ name }) => name,
  )
  return ({ file: { path } }) => {
    const names = [baseName(getHostFolder(path)), ...listPathNames(baseName(path))]
    const namesakes = names.map(name => byName.get(name)).find(Boolean) ?? []
    return chooseSharedFile(namesakes, getNodeDraftPath, { path })
  }
}

/** Gives each node one shared file of every kind that it lacks, and returns the files that some node got. */
export function shareFiles(
  drafts: readonly NodeDraft[],
  companions: readonly CompanionFile[],
): ReadonlySet<CompanionFile> {
  const getSlot = ({ kind, file }: CompanionFile): string =>
    kind === 'jvm-options' ? file.path.slice(file.path.toLowerCase().lastIndexOf('jvm')) : kind
  const bySlot = groupBy(
    companions.filter(({ kind }) => kind !== 'wireguard'),
    getSlot,
  )
  const used = new Set<CompanionFile>()
  // The rack file comes first, because it tells which other files are those of the node's datacenter.
  for (const slot of [...bySlot.keys()].sort((a, b) => Number(b === 'rackdc') - Number(a === 'rackdc')))
    for (const draft of drafts) {
      if (listCompanions(draft).some(own => getSlot(own) === slot)) continue

      const datacenter = draft.listed?.datacenter?.value ?? readPlace(draft.rackdc, 'dc')
      const choose = (files: readonly CompanionFile[]) =>
        chooseSharedFile(files, ({ file }) => file.path, { path: getNodeDraftPath(draft), datacenter })
      const candidates = bySlot.get(slot)!.filter(companion => isSharedWith(draft, companion, datacenter))
      const chosen = choose(candidates.filter(file => file.kind !== 'rackdc' || agreesWithPlace(file, draft)))

      if (chosen) {
        addCompanionFile(draft, chosen)
        used.add(chosen)
      } else noteRival(draft, choose(candidates))
    }
  return used
}

/** Records a rack file that is meant for a node, if it contradicts the node's stated or saved place. */
export function noteRival(draft: NodeDraft, file: CompanionFile | undefined): void {
  if (file?.kind === 'rackdc' && findPlaceDifference(file, draft)) draft.rivalRackdc ??= file
}

export const listCompanions = ({
  rackdc,
  topology,
  environmentScript,
  jvmOptions,
  wireguard,
}: NodeDraft): readonly CompanionFile[] =>
  [rackdc, topology, environmentScript, ...jvmOptions, ...wireguard].filter(file => file !== undefined)

/** A file under any other name may be that of a host or tool of which nothing else is known. */
function isSharedWith(draft: NodeDraft, companion: CompanionFile, datacenter: string | undefined): boolean {
  const { path } = companion.file
  const isUnlabeled = findFileLabel(path) === undefined
  if (isUnlabeled && draft.yaml && dirName(path) === dirName(draft.yaml.file.path)) return true
  if (mayBeForeign(companion) || companion.template) return false
  const paths = [getNodeDraftPath(draft), draft.yaml?.file.path ?? '']
  if (isUnlabeled && paths.some(own => isInFolder(own, getScopeFolder(path)))) return true
  const label = getLabel(path)
  return namesPlace(label, datacenter) || (namesEnvironment(label) && listPathNames(paths[0]!).includes(label))
}
