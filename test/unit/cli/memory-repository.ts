/** Test helper for a repository with commits that exists only in memory, so that its tests need neither Git nor a disk. */
import type { CliHost } from '../../../server/src/cli/host.ts'
import { err, ok } from '../../../server/src/core/control-flow/result.ts'
import type { SourceFile } from '../../../server/src/core/source/source-file.ts'
import { createFileEditor, createKey } from '../../support/file-editor.ts'
import { readSampleFiles } from '../plans/plan-fixtures.ts'
import { type RunOptions, runCommand } from './run-command.ts'

export type MemoryRepository = ReturnType<typeof commitFiles>

interface RepositoryOptions extends RunOptions {
  /** Git ignores this path. */
  readonly ignoredPath?: string
  /** `--base` names a commit that HEAD does not have. */
  readonly isBesideHead?: boolean
}

/** The commits are called c0, c1 and so on. */
export function commitFiles(initial: readonly SourceFile[]) {
  let files = new Map(initial.map(({ path, text }) => [path, text]))
  const commits = [new Map(files)]
  const options: { -readonly [Key in keyof RepositoryOptions]: RepositoryOptions[Key] } = { columns: 120 }
  const privatePaths: string[] = []

  const listCommits = () => ({
    isShallow: false,
    commits: commits
      .slice(1)
      .map((commit, parent) => ({
        parent: `c${parent}`,
        paths: [...commit.keys(), ...commits[parent]!.keys()].filter(
          path => commit.get(path) !== commits[parent]!.get(path),
        ),
      }))
      .reverse(),
  })

  async function foretell(...argv: string[]) {
    const created = new Map<string, string>()
    const createFile: CliHost['createFile'] = (_, path, text, isPrivate) => {
      if (path === options.failingPath) return err('the disk is full')
      if (isPrivate) privatePaths.push(path)
      created.set(path, text)
      return ok(() => created.delete(path))
    }

    const adapt: RunOptions['adapt'] = (plain, createHost) => {
      const inRepository = (host: CliHost): CliHost => ({
        ...host,
        findRepositoryRoot: () => '',
        isFolder: path => path === '.' || host.isFolder!(path),
        getFileState: (_, { path, text }) => ({
          ageSeconds: 0,
          git: commits.some(commit => commit.get(path) === text) ? 'unchanged' : 'changed',
        }),
      })
      const after = {
        ...inRepository(plain),
        listCommits,
        createFile,
        isIgnored: (_: string, path: string) => path === options.ignoredPath,
      }

      return {
        ...after,
        openComparison(base) {
          const index = base === 'HEAD' ? commits.length - 1 : Number(base.slice(1))
          if (!commits[index]) return err({ path: base, reason: 'no such folder or Git revision' })
          const before = inRepository(createHost(commits[index]))
          return ok({
            commit: `c${index}`,
            before,
            after,
            missing: [],
            ignored: [...files.keys()].filter(path => path === options.ignoredPath),
            isBesideHead: () => options.isBesideHead === true,
          })
        },
      }
    }

    const result = await runCommand(argv, files, { ...options, adapt })
    files = new Map([...result.files, ...created])
    return { status: result.status, output: result.output + result.errorOutput }
  }

  const editor = createFileEditor({
    listPaths: () => [...files.keys()],
    read: path => files.get(path)!,
    write: (path, text) => void files.set(path, text),
    remove(path) {
      for (const other of [...files.keys()]) if (other === path || other.startsWith(`${path}/`)) files.delete(other)
    },
  })
  const listEdits = () => [...files].flatMap(([path, text]) => (commits.at(-1)!.get(path) === text ? [] : path))
  return { ...editor, foretell, options, privatePaths, listEdits, commit: () => void commits.push(new Map(files)) }
}

export const commitSample = (name: string): MemoryRepository => commitFiles(readSampleFiles(name))

/** Commits the files of `foretell new`, without its assertions, which not every RF of a test could meet. */
export async function commitNewCluster(datacenters: string, ...options: string[]): Promise<MemoryRepository> {
  const written: SourceFile[] = []
  let count = 0
  const clusterWriter: CliHost['clusterWriter'] = {
    createKeyPair: () => ({ privateKey: createKey(`private ${count}`), publicKey: createKey(`public ${count++}`) }),
    writeFolder: (_, files) => void written.push(...files),
  }

  const argv = ['new', '.', '--datacenters', datacenters, ...options]
  const { status, errorOutput } = await runCommand(argv, [], { adapt: host => ({ ...host, clusterWriter }) })
  if (status !== 0) throw new Error(errorOutput)
  return commitFiles(
    written.map(({ path, text }) => ({ path, text: text.replace(/# `foretell check` fails[\s\S]*/, '') })),
  )
}
