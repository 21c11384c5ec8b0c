/** Follows the symbolic links of a Git revision, in the way that `folder-walk.ts` follows those on disk. */
import { posix } from 'node:path'
import { inputLimits } from '../core/source/limits.ts'
import { dirName, type FileLink, isInFolder, joinPath } from '../core/source/source-file.ts'

export interface RevisionTree {
  /** The paths of the regular files, from the repository root. */
  readonly files: readonly string[]
  /** The text of each symbolic link, by path. */
  readonly links: ReadonlyMap<string, string>
  /** The folder that links must stay in. */
  readonly workspace: string
}

export interface LinkedRevisionFile {
  readonly realPath: string
  readonly link: FileLink
}

/** The limit of Linux on the links in one path. */
const maxLinksInPath = 40

export interface FollowedLinks {
  /** The files that are reached through a link, by the path that leads through the link. */
  readonly linkedFiles: ReadonlyMap<string, LinkedRevisionFile>
  /** The first link that was not followed because of the limit. */
  readonly firstSkipped: string | undefined
}

export function followRevisionLinks(tree: RevisionTree): FollowedLinks {
  const linkedFiles = new Map<string, LinkedRevisionFile>()
  let entryCount = 0
  let firstSkipped: string | undefined
  /** `path` is how the walk reaches the link at `linkPath`, and `outerLink` is the first link on that way. */
  const follow = (path: string, linkPath: string, outerLink: string, linkParents: readonly string[]): void => {
    const target = resolvePath(linkPath, tree.links)
    if (target === undefined || !isInFolder(target, tree.workspace)) return
    if (++entryCount > inputLimits.linkedEntries.max) {
      firstSkipped ??= path
      return
    }
    const parents = [...linkParents, dirName(linkPath)]
    if (parents.some(parent => isInFolder(parent, target))) return
    for (const realPath of tree.files.filter(file => isInFolder(file, target))) {
      const alias = path + realPath.slice(target.length)
      const depth = alias.split('/').length - outerLink.split('/').length
      const toRelative = (other: string) => posix.relative(`/${dirName(alias)}`, `/${other}`)
      const folderTarget = toRelative(dirName(realPath === target ? linkPath : realPath))
      linkedFiles.set(alias, { realPath, link: { target: toRelative(realPath), folderTarget, depth } })
      entryCount++
    }
    for (const inner of tree.links.keys())
      if (isInFolder(inner, target)) follow(path + inner.slice(target.length), inner, outerLink, parents)
  }
  for (const path of tree.links.keys()) if (isInFolder(path, tree.workspace)) follow(path, path, path, [])
  return { linkedFiles, firstSkipped }
}

/** Returns the path without links, or undefined if it leaves the repository or loops. */
function resolvePath(path: string, links: RevisionTree['links']): string | undefined {
  const pending = path.split('/')
  let resolved = ''
  let linkCount = 0
  while (pending.length > 0) {
    const next = joinPath(resolved, pending.shift()!)
    const text = links.get(next)
    if (next === '..' || text?.startsWith('/') || (text !== undefined && ++linkCount > maxLinksInPath)) return undefined
    if (text === undefined) resolved = next
    else pending.unshift(...text.split('/'))
  }
  return resolved
}
