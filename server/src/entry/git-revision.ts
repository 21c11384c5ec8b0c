/**
 * Reads the files of a Git revision from the repository's objects.
 *
 * The working tree is not touched, and nothing that a repository could configure is run: no hooks, filters, textconv or
 * fetches.
 */

import { spawnSync } from 'node:child_process'
import { realpathSync } from 'node:fs'
import { dirname } from 'node:path'
import type { FileAccessError } from '../cli/host.ts'
import { err, ok, type Result } from '../core/control-flow/result.ts'
import type { SourceFile } from '../core/source/source-file.ts'
import { relativePath } from './disk-files.ts'
import { decodeFileText, maxFileSize } from './file-text.ts'
import { followRevisionLinks } from './revision-links.ts'
import { resolveWorkspaceRoot } from './workspace-boundary.ts'

export interface GitRevision {
  /** The absolute path of the repository. */
  readonly root: string
  /**
   * The object ids of regular files, by path from the root with `/` separators. Files behind symbolic links are
   * included, and submodules are omitted.
   */
  readonly objects: ReadonlyMap<string, string>
  /** The paths of the symbolic links. */
  readonly links: readonly string[]
  /** Reads files in the given order. A file whose contents are unavailable gives an error. */
  readonly read: (paths: readonly string[]) => readonly Result<SourceFile, FileAccessError>[]
}

export function openGitRevision(folder: string, name: string): Result<GitRevision> {
  const root = runGit(folder, ['rev-parse', '--show-toplevel'])
  if (root === 'no git')
    return err('it is not a folder, and git could not be started to look for a revision with that name')
  if (!root) return err('it is not a folder, and the workspace is not in a Git repository')
  const commit = name.startsWith('-')
    ? undefined
    : runGit(folder, ['rev-parse', '--verify', '--quiet', `${name}^{commit}`])
  if (!commit || commit === 'no git')
    return err('no such folder or Git revision. If this is a shallow clone, fetch the revision first')
  const tree = runGit(folder, ['ls-tree', '-r', '-z', '--full-tree', toTrimmedText(commit)])
  if (!tree || tree === 'no git') return err('git could not list the files of this revision')
  return ok(createRevision(folder, toTrimmedText(root), tree.toString('utf8')))
}

function createRevision(folder: string, root: string, listing: string): GitRevision {
  const objects = new Map(parseTreeListing(listing, '100'))
  const linkObjects = parseTreeListing(listing, '120')
  const links = [...linkObjects.keys()]
  const linkTexts = links.length === 0 ? [] : readObjects(folder, linkObjects, links)
  const linkedFiles = followRevisionLinks({
    files: [...objects.keys()],
    links: new Map(linkTexts.flatMap(result => (result.ok ? [[result.value.path, result.value.text] as const] : []))),
    workspace: relativePath(root, realpathSync(resolveWorkspaceRoot(folder, '.'))),
  })
  for (const [path, { realPath }] of linkedFiles) objects.set(path, objects.get(realPath)!)
  const addLink = (file: SourceFile): SourceFile => {
    const link = linkedFiles.get(file.path)?.link
    return link ? { ...file, link } : file
  }
  const read: GitRevision['read'] = paths =>
    readObjects(folder, objects, paths).map(result => (result.ok ? ok(addLink(result.value)) : result))
  return { root, objects, links, read }
}

const toTrimmedText = (output: Buffer) => output.toString('utf8').trim()

/** Parses rows of the form `100644 blob ID<tab>PATH`, keeping regular files (100) or symbolic links (120). */
function parseTreeListing(listing: string, type: '100' | '120'): ReadonlyMap<string, string> {
  return new Map(
    listing.split('\0').flatMap(row => {
      const match = /^\d{6} blob ([0-9a-f]+)\t([\s\S]+)$/.exec(row)
      return match && row.startsWith(type) ? [[match[2]!, match[1]!] as const] : []
    }),
  )
}

function readObjects(
  folder: string,
  objects: ReadonlyMap<string, string>,
  paths: readonly string[],
): ReturnType<GitRevision['read']> {
  const requestedIds = new Set(paths.flatMap(path => objects.get(path) ?? []))
  const sizeListing = runGit(folder, ['cat-file', '--batch-check'], [...requestedIds].join('\n'))
  const rowsWithinLimit = splitRows(sizeListing).filter(
    row => Number(/ blob (\d+)$/.exec(row)?.[1] ?? Number.NaN) <= maxFileSize,
  )
  const ids = rowsWithinLimit.map(row => row.slice(0, row.indexOf(' ')))
  const blobs = ids.length === 0 ? new Map() : parseBatchOutput(runGit(folder, ['cat-file', '--batch'], ids.join('\n')))
  return paths.map(path => {
    const bytes = blobs.get(objects.get(path) ?? '')
    return bytes
      ? ok({ path, ...decodeFileText(bytes) })
      : err({ path, reason: 'its content at the base revision is not available in this clone' })
  })
}

const splitRows = (output: Buffer | 'no git' | undefined) =>
  output && output !== 'no git' ? output.toString('latin1').split('\n') : []

/** Parses repeated records of the form `ID blob SIZE<newline>BYTES<newline>`. */
function parseBatchOutput(output: Buffer | 'no git' | undefined): ReadonlyMap<string, Buffer> {
  const blobs = new Map<string, Buffer>()
  if (!output || output === 'no git') return blobs
  for (let offset = 0; offset < output.length; ) {
    const end = output.indexOf(0x0a, offset)
    if (end < 0) break
    const [id = '', kind, size] = output.toString('latin1', offset, end).split(' ')
    if (kind === 'missing') {
      offset = end + 1
      continue
    }
    const contentStart = end + 1
    blobs.set(id, output.subarray(contentStart, contentStart + Number(size)))
    offset = contentStart + Number(size) + 1
  }
  return blobs
}

/** Runs git and returns its standard output, or undefined if it fails. */
function runGit(folder: string, args: readonly string[], input = ''): Buffer | 'no git' | undefined {
  const { status, stdout, error } = spawnSync('git', ['-C', folder, ...args], {
    input,
    // Windows looks for a program in the working directory first, which may be an untrusted repository.
    cwd: dirname(process.execPath),
    env: buildGitEnvironment(),
    maxBuffer: 2 ** 31 - 1,
    stdio: ['pipe', 'pipe', 'ignore'],
  })
  if ((error as { code?: string } | undefined)?.code === 'ENOENT') return 'no git'
  return status === 0 ? stdout : undefined
}

/**
 * Builds the environment for git. It disables all network access, and drops the variables that a calling Git hook has
 * set for its own repository.
 */
function buildGitEnvironment(): NodeJS.ProcessEnv {
  const kept = Object.entries(process.env).filter(([name]) => !name.startsWith('GIT_') || name.startsWith('GIT_CONFIG'))
  return {
    ...Object.fromEntries(kept),
    GIT_NO_LAZY_FETCH: '1',
    GIT_ALLOW_PROTOCOL: 'none',
    GIT_TERMINAL_PROMPT: '0',
    GIT_OPTIONAL_LOCKS: '0',
    GIT_NO_REPLACE_OBJECTS: '1',
  }
}
