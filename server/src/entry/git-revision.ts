/**
 * Files of a Git revision that an operator names, from the repository's objects: the working tree is not touched, and
 * nothing runs that a repository could bring: no hook, no filter, no textconv, no fetch.
 */

import { spawnSync } from 'node:child_process'
import { dirname } from 'node:path'
import type { Unopened } from '../cli/host.ts'
import { err, ok, type Result } from '../core/control-flow/result.ts'
import type { SourceFile } from '../core/source/source-file.ts'
import { biggestFile, textOfBytes } from './file-text.ts'

export interface GitRevision {
  /** The folder of the repository, absolute. */
  readonly root: string
  /** Objects of plain files, by path from the root with `/`. Links and submodules are left out. */
  readonly objects: ReadonlyMap<string, string>
  /** Texts of files, in the order asked for; a reason where there is none. */
  readonly read: (paths: readonly string[]) => readonly Result<SourceFile, Unopened>[]
}

export function gitRevision(folder: string, name: string): Result<GitRevision> {
  const root = git(folder, ['rev-parse', '--show-toplevel'])
  if (root === 'no git') return err('no such folder, and git cannot be started to look for a revision')
  if (!root) return err('no such folder, and no Git repository is here')
  const commit = name.startsWith('-')
    ? undefined
    : git(folder, ['rev-parse', '--verify', '--quiet', `${name}^{commit}`])
  if (!commit || commit === 'no git')
    return err('no such folder or revision; a shallow clone has its own commits only: fetch the other ones first')
  const tree = git(folder, ['ls-tree', '-r', '-z', '--full-tree', lineOf(commit)])
  if (!tree || tree === 'no git') return err('its files cannot be listed')
  const objects = objectsIn(tree.toString('utf8'))
  return ok({ root: lineOf(root), objects, read: paths => readObjects(folder, objects, paths) })
}

const lineOf = (output: Buffer) => output.toString('utf8').trim()

/** `100644 blob ID<tab>PATH`; anything but a plain file is left out. */
function objectsIn(listing: string): ReadonlyMap<string, string> {
  return new Map(
    listing.split('\0').flatMap(row => {
      const found = /^100\d{3} blob ([0-9a-f]+)\t([\s\S]+)$/.exec(row)
      return found ? [[found[2]!, found[1]!] as const] : []
    }),
  )
}

function readObjects(
  folder: string,
  objects: ReadonlyMap<string, string>,
  paths: readonly string[],
): ReturnType<GitRevision['read']> {
  const wanted = new Set(paths.flatMap(path => objects.get(path) ?? []))
  const checked = git(folder, ['cat-file', '--batch-check'], [...wanted].join('\n'))
  const small = rowsOf(checked).filter(row => Number(/ blob (\d+)$/.exec(row)?.[1] ?? Number.NaN) <= biggestFile)
  const ids = small.map(row => row.slice(0, row.indexOf(' ')))
  const texts = ids.length === 0 ? new Map() : bytesById(git(folder, ['cat-file', '--batch'], ids.join('\n')))
  return paths.map(path => {
    const bytes = texts.get(objects.get(path) ?? '')
    return bytes ? ok({ path, ...textOfBytes(bytes, path) }) : err({ path, why: 'its text is not in this clone' })
  })
}

const rowsOf = (output: Buffer | 'no git' | undefined) =>
  output && output !== 'no git' ? output.toString('latin1').split('\n') : []

/** `ID blob SIZE<newline>BYTES<newline>`, again and again. */
function bytesById(output: Buffer | 'no git' | undefined): ReadonlyMap<string, Buffer> {
  const found = new Map<string, Buffer>()
  if (!output || output === 'no git') return found
  for (let at = 0; at < output.length; ) {
    const end = output.indexOf(0x0a, at)
    if (end < 0) break
    const [id = '', kind, size] = output.toString('latin1', at, end).split(' ')
    if (kind === 'missing') {
      at = end + 1
      continue
    }
    const from = end + 1
    found.set(id, output.subarray(from, from + Number(size)))
    at = from + Number(size) + 1
  }
  return found
}

/** What git prints; undefined where it fails. */
function git(folder: string, words: readonly string[], input = ''): Buffer | 'no git' | undefined {
  const { status, stdout, error } = spawnSync('git', ['-C', folder, ...words], {
    input,
    // Windows looks for a program in the working directory first, which may be a stranger's repository.
    cwd: dirname(process.execPath),
    env: environment(),
    maxBuffer: 2 ** 31 - 1,
    stdio: ['pipe', 'pipe', 'ignore'],
  })
  if ((error as { code?: string } | undefined)?.code === 'ENOENT') return 'no git'
  return status === 0 ? stdout : undefined
}

/** Without what a hook that runs this has set for its own repository, and without any way to the network. */
function environment(): NodeJS.ProcessEnv {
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
