/** The command line's host for whom a folder was given and nothing else: it reads below that, and writes nowhere. */

import { resolve } from 'node:path'
import type { Host, Unopened } from '../cli/host.ts'
import { run } from '../cli/main.ts'
import { err } from '../core/control-flow/result.ts'
import { whyOutside } from './disk-files.ts'
import { hostIn } from './node-host.ts'

/** Runs a command line that reads below `root` (absolute, without links), and keeps what it writes. */
export const askBelow = (root: string) => async (words: readonly string[]) => {
  let output = ''
  let complaints = ''
  const host = hostBelow(root, {
    write: text => {
      output += text
    },
    complain: text => {
      complaints += text
    },
  })
  const status = await run(words, host)
  return { status, output, complaints }
}

function hostBelow(root: string, streams: Pick<Host, 'write' | 'complain'>): Host {
  const host = hostIn(root, {
    ...streams,
    terminal: { colours: false, columns: 100 },
    standardInput: async () => '',
    startLanguageServer: async () => undefined,
    startToolServer: async () => undefined,
  })
  const refusal = (from: string, path: string): Unopened | undefined => {
    const why = whyOutside(root, resolve(root, from, path))
    return why === undefined ? undefined : { path, why }
  }
  return {
    ...host,
    readPaths(from, paths, exclude) {
      const refused = paths.flatMap(path => refusal('', path) ?? [])
      const outside = new Set(refused.map(({ path }) => path))
      const inside = paths.filter(path => !outside.has(path))
      const read = host.readPaths(from, inside, exclude)
      return { ...read, unopened: [...refused, ...read.unopened] }
    },
    readFile: (from, path) => {
      const outside = refusal(from, path)
      return outside ? err(outside) : host.readFile(from, path)
    },
    writeFile: (_, path) => ({ path, why: 'nothing is written here' }),
    workspaceAround: path => {
      const folder = host.workspaceAround(path)
      return refusal('', folder) ? '' : folder
    },
    findForetellFileAbove: path => {
      const found = host.findForetellFileAbove(path)
      return found && !refusal('', found.root) ? found : undefined
    },
  }
}
