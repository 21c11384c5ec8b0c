/** Entry point of the command line on Node. It provides the host that `cli/` needs and sets the exit status. */

import { runCommandLine } from '../cli/main.ts'
import { toolVersion } from '../cli/tool-version.ts'
import { inspectOpenFile } from './file-state.ts'
import { decodeFileText, type FileText } from './file-text.ts'
import { createNodeJsCliHost, findFileBesideCli } from './node-host.ts'
import { createSandboxedCliRunner } from './sandboxed-host.ts'
import { getStderr, getStdout, getTerminalStream, writeStdout } from './standard-streams.ts'
import { createTerminalProgress } from './terminal-progress.ts'

function shouldUseColors(): boolean {
  const { NO_COLOR, FORCE_COLOR, TERM } = process.env
  if (NO_COLOR !== undefined && NO_COLOR !== '') return false
  if (FORCE_COLOR !== undefined) return FORCE_COLOR !== '0' && FORCE_COLOR !== 'false'
  return getTerminalStream()?.isTTY === true && TERM !== 'dumb'
}

/** Without a locale, as on Windows and in many containers, UTF-8 is assumed. */
function lacksUnicode(): boolean {
  const { LC_ALL, LC_CTYPE, LANG, TERM } = process.env
  const locale = LC_ALL || LC_CTYPE || LANG
  return TERM === 'dumb' || TERM === 'linux' || (Boolean(locale) && !/utf-?8/i.test(locale!))
}

function getTerminalWidth(): number {
  const width = getTerminalStream()?.columns ?? Number(process.env.COLUMNS ?? 80)
  return Number.isInteger(width) && width > 0 ? Math.min(Math.max(width, 40), 160) : 80
}

async function readStdin(): Promise<FileText> {
  const chunks: Buffer[] = []
  for await (const chunk of process.stdin) chunks.push(chunk as Buffer)
  return decodeFileText(Buffer.concat(chunks))
}

const output: string[] = []

const argv = process.argv.slice(2)
const progress = createTerminalProgress(argv)

/** Loads a server from its own bundle. Servers write to the standard streams directly. */
function loadServer(file: string): unknown {
  getStdout()
  getStderr()
  // In the installed command, this `require` has the code cache.
  return require(findFileBesideCli(file))
}

const host = createNodeJsCliHost(process.cwd(), {
  write: text => {
    output.push(text)
  },
  writeStderr: text => {
    progress.clear()
    getStderr().write(text)
  },
  showProgress: progress.show,
  terminal: { colors: shouldUseColors(), columns: getTerminalWidth(), isAscii: lacksUnicode() },
  readStdin,
  inspectStdin: () => inspectOpenFile(0),
  openStdin: () => process.stdin,
  startLanguageServer: async () => {
    loadServer('server.cjs')
    await new Promise(resolve => process.stdin.once('close', resolve))
  },
  startMcpServer: folder => {
    const { serveTools } = loadServer('mcp.cjs') as typeof import('./mcp.ts')
    return serveTools(toolVersion, createSandboxedCliRunner(folder))
  },
})

runCommandLine(argv, host).then(
  status => {
    progress.clear()
    process.exitCode = status
    if (output.length > 0) writeStdout(output.join(''))
  },
  (error: unknown) => {
    progress.clear()
    process.exitCode = 2
    // The error message is omitted, because it may quote a file.
    const { name, stack = '' } = error instanceof Error ? error : { name: 'unknown' }
    const frames = stack.split('\n').slice(1, 3).join('\n')
    getStderr().write(
      `foretell: Internal error (${name}). This is a bug in Foretell, not a problem in your files.\n${frames}\n`,
    )
  },
)

// All output is written by then. Exiting explicitly keeps Node from tearing down its heap and waiting for its compiler.
process.once('beforeExit', () => process.exit())
