/** Runs the command line in this process on the folder of a case. */

import { run } from '../../server/src/cli/main.ts'
import { hostIn, type Surroundings } from '../../server/src/entry/node-host.ts'

export const silent: Surroundings = {
  write: () => undefined,
  complain: () => undefined,
  terminal: { colours: false, columns: 80 },
  standardInput: async () => '',
  startLanguageServer: async () => undefined,
  startToolServer: async () => undefined,
}

export async function runCli(folder: string, words: readonly string[]) {
  let output = ''
  let complaint = ''
  const host = hostIn(folder, {
    ...silent,
    write: text => {
      output += text
    },
    complain: text => {
      complaint += text
    },
  })
  return { status: await run(words, host), output, complaint }
}
