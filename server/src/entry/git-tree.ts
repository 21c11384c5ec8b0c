/** Lists the files of a commit as a checkout would have them, including those of submodules. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { isInFolder } from '../core/source/source-file.ts'
import { queryGit } from './run-git.ts'

export interface GitBlob {
  readonly id: string
  /** The folder of the repository or submodule that has the object. */
  readonly repository: string
}

/** All paths start at the root of the outermost repository, with `/` separators. */
export interface GitTree {
  readonly files: Map<string, GitBlob>
  readonly links: Map<string, GitBlob>
  /** Submodules that are checked out, but lack the commit. */
  readonly unavailable: string[]
}

/** Lists a commit. Only the submodules in `folder` are entered. Returns undefined if git fails. */
export function listGitTree(root: string, commit: string, folder: string): GitTree | undefined {
  const tree: GitTree = { files: new Map(), links: new Map(), unavailable: [] }
  return addCommit(tree, { repository: root, prefix: '', commit }, folder) ? tree : undefined
}

interface Checkout {
  readonly repository: string
  readonly prefix: string
  readonly commit: string
}

function addCommit(tree: GitTree, { repository, prefix, commit }: Checkout, folder: string): boolean {
  const listing = queryGit(repository, ['ls-tree', '-r', '-z', '--full-tree', commit])
  if (listing === undefined) return false
  const notCheckedOut = listSparsePaths(repository)
  for (const row of listing.split('\0')) {
    const [, mode, id = '', name = ''] = /^(\d{6}) \w+ ([0-9a-f]+)\t([\s\S]+)$/.exec(row) ?? []
    const path = prefix + name
    if (mode === undefined || notCheckedOut.has(name)) continue
    if (mode.startsWith('100')) tree.files.set(path, { id, repository })
    else if (mode === '120000') tree.links.set(path, { id, repository })
    else if (isInFolder(path, folder)) {
      const submodule = { repository: join(repository, name), prefix: `${path}/`, commit: id }
      const isCheckedOut = existsSync(join(submodule.repository, '.git'))
      if (isCheckedOut && !addCommit(tree, submodule, folder)) tree.unavailable.push(path)
    }
  }
  return true
}

/** A sparse checkout leaves files off the disk, and they must not look as if the edit had removed them. */
function listSparsePaths(repository: string): ReadonlySet<string> {
  if (queryGit(repository, ['config', '--bool', 'core.sparseCheckout']) !== 'true') return new Set()
  const rows = queryGit(repository, ['ls-files', '-t', '-z'])?.split('\0') ?? []
  return new Set(rows.flatMap(row => (row.startsWith('S ') ? row.slice(2) : [])))
}

export interface StagedChange {
  readonly path: string
  readonly isSubmodule: boolean
}

/** Lists the entries that the index has new or different. It compares ids, and so runs no filter. */
export function listStagedChanges(root: string, commit: string): readonly StagedChange[] {
  const options = ['--cached', '--raw', '-z', '--no-renames', '--diff-filter=AM', '--ignore-submodules=none']
  const fields = queryGit(root, ['diff-index', ...options, commit, '--'])?.split('\0') ?? []
  return fields.flatMap((path, i) => (i % 2 === 1 ? { path, isSubmodule: fields[i - 1]!.includes(' 160000 ') } : []))
}
