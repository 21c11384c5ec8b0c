/** The command line on files in memory: what it writes, what it complains about, its exit status. */

import type { Host } from '../../server/src/cli/host.ts'
import { run } from '../../server/src/cli/main.ts'
import { err, ok } from '../../server/src/core/control-flow/result.ts'
import { folderOf, isInFolder } from '../../server/src/core/source/source-file.ts'
import { isRead } from '../../server/src/core/syntax/file-kind.ts'

export interface Answer {
  readonly status: number
  readonly output: string
  readonly complaint: string
  /** After the command. */
  readonly files: ReadonlyMap<string, string>
}

export interface Circumstances {
  readonly standardInput?: string
  readonly columns?: number
  readonly today?: string
}

export async function runCommand(
  words: readonly string[],
  given: Iterable<readonly [string, string]>,
  circumstances: Circumstances = {},
): Promise<Answer> {
  const all = new Map(given)
  let output = ''
  let complaint = ''
  const hostOver = (files: Map<string, string>): Host => ({
    version: '0.0.0',
    write: text => {
      output += text
    },
    complain: text => {
      complaint += text
    },
    terminal: { colours: false, columns: circumstances.columns ?? 80 },
    today: () => circumstances.today ?? '2026-06-01',
    standardInput: async () => circumstances.standardInput ?? '',
    readPaths: (_, paths, exclude) => {
      const found = new Map<string, string>()
      const named = new Set<string>()
      const unopened: { path: string; why: string }[] = []
      for (const path of paths) {
        const text = files.get(path)
        const inside = [...files].filter(([other]) => path === '.' || other.startsWith(`${path}/`))
        if (text !== undefined) {
          found.set(path, text)
          named.add(path)
        } else if (inside.length === 0 && path !== '.') unopened.push({ path, why: 'no such file or folder' })
        for (const [other, content] of inside) if (isRead(other) && !exclude(other)) found.set(other, content)
      }
      return { files: [...found].map(([path, text]) => ({ path, text })), unopened, unreadable: [], skipped: [], named }
    },
    readFile: (_, path) => {
      const text = files.get(path)
      return text === undefined ? err({ path, why: 'no such file or folder' }) : ok({ path, text })
    },
    whyNotTaken: () => undefined,
    workspaceAround: path => {
      const folders = [...files.keys()].filter(one => /(?:^|\/)foretell\.yaml$/.test(one)).map(folderOf)
      return folders.sort((a, b) => b.length - a.length).find(folder => isInFolder(path, folder)) ?? ''
    },
    writeFile: (_, path, text) => {
      files.set(path, text)
      return undefined
    },
    findForetellFileAbove: _ => (files.has('foretell.yaml') ? { root: '', name: 'foretell.yaml' } : undefined),
    pathFrom: (_, path) => (path === '.' ? '' : path),
    shownPath: (_, path) => path,
    compare: (base, path) => {
      const below = (folder: string) => {
        const inside = [...files].filter(([one]) => one.startsWith(`${folder}/`))
        return new Map(inside.map(([one, text]) => [one.slice(folder.length + 1), text]))
      }
      const before = below(base)
      if (before.size === 0) return err({ path: base, why: 'no such folder' })
      return ok({ before: hostOver(before), after: hostOver(path === '.' ? files : below(path)), missing: [] })
    },
    pageParts: () => ({ style: '', script: '' }),
    startLanguageServer: async () => undefined,
    startToolServer: async () => undefined,
  })
  const status = await run(words, hostOver(all))
  return { status, output, complaint, files: all }
}

/** A command with all that a terminal shows of it. */
export async function transcriptOf(command: string, files: Iterable<readonly [string, string]>): Promise<string> {
  const { output, complaint, status } = await runCommand(command.split(' '), files)
  return `$ foretell ${command}\n${output}${complaint}${status === 0 ? '' : `(exit status ${status})\n`}`
}
