/** Runs the CLI in the current process, in the folder of a test case. */

import { runCommandLine } from '../../../server/src/cli/main.ts'
import { createNodeJsCliHost, type ProcessIo } from '../../../server/src/entry/node-host.ts'

/** Process I/O that discards all output and provides no input. */
export const silentIo: ProcessIo = {
  write: () => undefined,
  writeStderr: () => undefined,
  terminal: { colors: false, columns: 80 },
  readStdin: async () => ({ text: '' }),
  startLanguageServer: async () => undefined,
  startMcpServer: async () => undefined,
}

export async function runCli(folder: string, argv: readonly string[]) {
  let output = ''
  let errorOutput = ''
  const host = createNodeJsCliHost(folder, {
    ...silentIo,
    write: text => {
      output += text
    },
    writeStderr: text => {
      errorOutput += text
    },
  })
  return { status: await runCommandLine(argv, host), output, errorOutput }
}
