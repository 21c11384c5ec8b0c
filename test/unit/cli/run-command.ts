/** Test helper that runs the CLI on in-memory files and captures its output, error output and exit status. */

import type { CliHost } from '../../../server/src/cli/host.ts'
import { runCommandLine } from '../../../server/src/cli/main.ts'
import { err, ok } from '../../../server/src/core/control-flow/result.ts'
import { dirName, isInFolder } from '../../../server/src/core/source/source-file.ts'
import { shouldReadFile } from '../../../server/src/core/syntax/file-kind.ts'

export interface CommandResult {
  readonly status: number
  readonly output: string
  readonly errorOutput: string
  /** The files after the command has run. */
  readonly files: ReadonlyMap<string, string>
}

export interface RunOptions {
  readonly standardInput?: string
  readonly columns?: number
  readonly isAscii?: boolean
  readonly today?: string
  /** The path of a file that is read-only, and of one that turns out not to be writable. */
  readonly readOnlyPath?: string
  readonly failingPath?: string
  readonly showProgress?: (phase: string, step?: string) => void
  /** Replaces parts of the host of the files. `createHost` gives one for other files. */
  readonly adapt?: (host: CliHost, createHost: (files: Map<string, string>) => CliHost) => CliHost
}

export async function runCommand(
  argv: readonly string[],
  initialFiles: Iterable<readonly [string, string]>,
  options: RunOptions = {},
): Promise<CommandResult> {
  const workspaceFiles = new Map(initialFiles)
  let output = ''
  let errorOutput = ''
  const createHost = (files: Map<string, string>): CliHost => ({
    version: '0.0.0',
    write: text => {
      output += text
    },
    writeStderr: text => {
      errorOutput += text
    },
    ...(options.showProgress && { showProgress: options.showProgress }),
    terminal: { colors: false, columns: options.columns ?? 80, isAscii: options.isAscii ?? false },
    today: () => options.today ?? '2026-06-01',
    readStdin: async () => ({ text: options.standardInput ?? '' }),
    readLog: async (path, { onText }) => {
      const text = path === '-' ? (options.standardInput ?? '') : files.get(path)
      if (text === undefined) return err({ path, reason: 'no such file or folder' })
      onText(text)
      return ok('all')
    },
    readPaths: (_, paths, exclude) => {
      const matchedFiles = new Map<string, string>()
      const explicitFiles = new Set<string>()
      const openErrors: { path: string; reason: string }[] = []
      for (const path of paths) {
        const text = files.get(path)
        const descendants = [...files].filter(([filePath]) => path === '.' || filePath.startsWith(`${path}/`))
        if (text !== undefined) {
          matchedFiles.set(path, text)
          explicitFiles.add(path)
        } else if (descendants.length === 0 && path !== '.') openErrors.push({ path, reason: 'no such file or folder' })
        for (const [filePath, content] of descendants)
          if (shouldReadFile(filePath) && !exclude(filePath)) matchedFiles.set(filePath, content)
      }
      return {
        files: [...matchedFiles].map(([path, text]) => ({ path, text })),
        openErrors,
        unreadable: [],
        skipped: [],
        explicitFiles,
      }
    },
    readFile: (_, path) => {
      const text = files.get(path)
      return text === undefined ? err({ path, reason: 'no such file or folder' }) : ok({ path, text })
    },
    getFileState: () => ({ ageSeconds: 0, git: 'unknown' }),
    validateConfiguredPath: () => undefined,
    findRepositoryRoot: () => undefined,
    getFileId: (_, path) => (files === workspaceFiles && files.has(path) ? path : undefined),
    isFolder: path => [...files.keys()].some(file => file.startsWith(`${path}/`)),
    validateEditable: (_, path) => (path === options.readOnlyPath ? 'it is read-only' : undefined),
    resolveWorkspaceRoot: path => {
      const folders = [...files.keys()].filter(filePath => /(?:^|\/)foretell\.yaml$/.test(filePath)).map(dirName)
      return folders.sort((a, b) => b.length - a.length).find(folder => isInFolder(path, folder)) ?? ''
    },
    writeFile: (_, path, text) => {
      if (path === options.failingPath) return { path, reason: 'the disk is full' }
      files.set(path, text)
      return undefined
    },
    findForetellFileAbove: _ => (files.has('foretell.yaml') ? { root: '', name: 'foretell.yaml' } : undefined),
    toRootRelativePath: (_, path) => (path === '.' ? '' : path),
    formatPath: (_, path) => path,
    openComparison: (base, path) => {
      const getFilesUnder = (folder: string) => {
        const descendants = [...files].filter(([filePath]) => filePath.startsWith(`${folder}/`))
        return new Map(descendants.map(([filePath, text]) => [filePath.slice(folder.length + 1), text]))
      }
      const before = getFilesUnder(base)
      if (before.size === 0) return err({ path: base, reason: 'no such folder' })
      return ok({
        before: createHost(before),
        after: createHost(path === '.' ? files : getFilesUnder(path)),
        missing: [],
      })
    },
    readPageAssets: () => ({ style: '', script: '' }),
    startLanguageServer: async () => undefined,
    startMcpServer: async () => undefined,
  })
  const host = createHost(workspaceFiles)
  const status = await runCommandLine(argv, options.adapt?.(host, createHost) ?? host)
  return { status, output, errorOutput, files: workspaceFiles }
}

/** Runs a command and returns a terminal transcript: the command line, its output and any nonzero exit status. */
export async function captureTranscript(command: string, files: Iterable<readonly [string, string]>): Promise<string> {
  // As in a shell, a command may end in `< FILE` and a comment.
  const [words = '', piped = ''] = command.split(' # ')[0]!.split(' < ')
  const byPath = new Map(files)
  const standardInput = byPath.get(piped) ?? ''
  const { output, errorOutput, status } = await runCommand(words.split(' '), byPath, { standardInput })
  return `$ foretell ${command}\n${output}${errorOutput}${status === 0 ? '' : `(exit status ${status})\n`}`
}
