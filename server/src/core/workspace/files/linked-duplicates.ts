/**
 * Symbolic links make one file appear under several paths. This module decides which of those paths stand for nodes,
 * so that a node is not counted once for the link and once for its target.
 *
 * A link to a file counts as the file of the node that it is placed in, and its target is only their shared source. A
 * link to a folder is usually an alias, as in `current -> v2`, so its target counts instead.
 */
import { memoize, memoizeByKey } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { hasText } from '../../source/file-interner.ts'
import { hasTemplateSuffix } from '../../source/placeholder.ts'
import { baseName, dirName, getLinkTarget, isInFolder, joinPath, type SourceFile } from '../../source/source-file.ts'
import { removeDigits } from '../../strings/trim.ts'
import { detectFileKindByName, isWellKnownConfigName } from '../../syntax/file-kind.ts'

interface LinkContext {
  /** The folders with files that identify a node, grouped by their path without digits. */
  readonly nodeFolders: ReadonlyMap<string, readonly string[]>
  /** The folders with a file that identifies a node and is neither a link nor the target of one. */
  readonly independentFolders: ReadonlySet<string>
  /** Checks whether a Compose file, manifest or playbook contains a text. */
  isMentioned(text: string): boolean
}

/** Returns the paths that only repeat another path, each with the reason for leaving it out. */
export function findLinkedDuplicates(files: readonly SourceFile[]): ReadonlyMap<string, string> {
  const duplicates = new Map<string, string>()
  const linkedFiles = files.filter(({ link }) => link)
  if (linkedFiles.length === 0) return duplicates
  const paths = new Set(files.map(({ path }) => path))
  const context = createLinkContext(files)
  for (const [target, links] of groupBy(linkedFiles, getNextTarget)) {
    const counted = links.filter(file => !isAlias(file, context))
    // If the target is not in the workspace under its own name, the first alias stands in for it.
    const original = paths.has(target) ? target : (counted[0] ?? links[0]!).path
    for (const { path } of links.filter(file => !counted.includes(file) && file.path !== original))
      duplicates.set(path, `it is the same file as ${original}, through a symbolic link`)
    const replacement = paths.has(target) && counted.find(file => replacesTarget(file, context))
    if (replacement && !isTargetOwnNode(counted, context))
      duplicates.set(target, `it is checked as ${replacement.path}, which is a symbolic link to it`)
  }
  return duplicates
}

/** Resolves only the folders of a path in a linked folder, because the file there may be a link of its own. */
function getNextTarget(file: SourceFile): string {
  if (!file.link?.depth) return getLinkTarget(file)
  return joinPath(joinPath(dirName(file.path), file.link.folderTarget), baseName(file.path))
}

const nodeKinds: ReadonlySet<unknown> = new Set(['cassandra-yaml', 'rackdc', 'wireguard'])
const identifiesNode = (path: string): boolean =>
  nodeKinds.has(detectFileKindByName(path)) && isWellKnownConfigName(path)

const listPathLines = memoize(({ text }: SourceFile) => text.split('\n').filter(line => line.includes('/')))

function createLinkContext(files: readonly SourceFile[]): LinkContext {
  const targets = new Set(files.flatMap(file => (file.link ? getNextTarget(file) : [])))
  const nodeFiles = files.filter(({ path }) => identifiesNode(path))
  const listFolders = (list: readonly SourceFile[]) => new Set(list.map(({ path }) => dirName(path)))
  const deployments = files.filter(({ path }) => /\.ya?ml$/i.test(path) && detectFileKindByName(path) === undefined)

  // A linked folder repeats all its texts, and asks about the path of each of its files.
  const pathLines = unique(deployments.flatMap(listPathLines)).join('\n')
  const search = memoizeByKey((_files: object, text: string) =>
    text.includes('/') ? pathLines.includes(text) : deployments.some(file => hasText(file, text)),
  )
  return {
    nodeFolders: groupBy([...listFolders(nodeFiles)], removeDigits),
    independentFolders: listFolders(nodeFiles.filter(({ path, link }) => !link && !targets.has(path))),
    isMentioned: text => search(files, text),
  }
}

/** Returns the path of the link itself, which is one of the file's folders if a folder is linked. */
const getLinkPath = ({ path, link }: SourceFile): string =>
  link!.depth === 0 ? path : path.split('/').slice(0, -link!.depth).join('/')

const ansibleSupportPattern = /(?:^|\/)(?:group_vars|host_vars|vars|roles|tasks|defaults|templates|files)(?:\/|$)/

/** Checks whether a path only supplies values to the files around it, and therefore matters in every location. */
function isSupportPath(path: string): boolean {
  const kind = detectFileKindByName(path)
  if (kind === 'foretell-yaml' || kind === 'image-script' || hasTemplateSuffix(path)) return true
  return ansibleSupportPattern.test(path) || baseName(path).includes('.env')
}

/** Checks whether a folder has a sibling like `db2` for `db1`. */
const hasPeers = (folder: string, { nodeFolders }: LinkContext): boolean =>
  (nodeFolders.get(removeDigits(folder))?.length ?? 0) > 1

/** Checks whether a linked path is only a second name for its target. */
function isAlias(file: SourceFile, context: LinkContext): boolean {
  const [linkPath, target] = [getLinkPath(file), getNextTarget(file)]
  if (isSupportPath(linkPath) || context.isMentioned(`/${baseName(linkPath)}`)) return false
  const [folder, targetFolder] = [dirName(file.path), dirName(target)]
  if (file.link!.depth > 0) return !hasPeers(folder, context) || hasPeers(targetFolder, context)
  if (detectFileKindByName(file.path) !== detectFileKindByName(target)) return false
  if (folder === targetFolder) return baseName(target).length < baseName(file.path).length
  // A shortcut from a parent folder to the file of one node.
  return isInFolder(target, folder) && !context.independentFolders.has(folder) && hasPeers(targetFolder, context)
}

function replacesTarget(file: SourceFile, { isMentioned }: LinkContext): boolean {
  const target = getNextTarget(file)
  const [name, folderName] = [baseName(target), baseName(dirName(target))]
  if (isSupportPath(getLinkPath(file)) || isSupportPath(target)) return false
  if (detectFileKindByName(file.path) !== detectFileKindByName(target)) return false
  return (
    !isMentioned(dirName(file.path) === dirName(target) ? name : `${folderName}/${name}`) &&
    !isMentioned(`/${folderName}:`)
  )
}

/** Checks whether the links point at the file of another node, as in `db2/jvm.options -> ../db1/jvm.options`. */
function isTargetOwnNode(links: readonly SourceFile[], { independentFolders }: LinkContext): boolean {
  const targetFolder = dirName(getNextTarget(links[0]!))
  const folders = links.map(({ path }) => dirName(path))
  if (folders.includes(targetFolder)) return false
  return (
    independentFolders.has(targetFolder) || folders.some(folder => removeDigits(folder) === removeDigits(targetFolder))
  )
}
