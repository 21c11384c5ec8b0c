/** A read-only command line host that is confined to one folder. The MCP server runs its commands with it. */

import type { CliHost, FileAccessError } from '../cli/host.ts'
import { runCommandLine } from '../cli/main.ts'
import { err, ok } from '../core/control-flow/result.ts'
import { createNodeJsCliHost } from './node-host.ts'
import { resolveRealPath } from './real-paths.ts'
import { validateInsideFolder } from './workspace-boundary.ts'

/**
 * Returns a function that runs a CLI command and captures its output. The command can read only below `root`.
 */
export const createSandboxedCliRunner = (root: string) => async (argv: readonly string[]) => {
  let output = ''
  let errorOutput = ''
  const host = createSandboxedHost(resolveRealPath(root), {
    write: text => {
      output += text
    },
    writeStderr: text => {
      errorOutput += text
    },
  })
  const status = await runCommandLine(argv, host)
  return { status, output, errorOutput }
}

function createSandboxedHost(root: string, streams: Pick<CliHost, 'write' | 'writeStderr'>): CliHost {
  const host = createNodeJsCliHost(root, {
    ...streams,
    terminal: { colors: false, columns: 100 },
    readStdin: async () => ({ text: '' }),
    startLanguageServer: async () => undefined,
    startMcpServer: async () => undefined,
  })

  return confineHost(host, root, root)
}

/** `workingFolder` is that of the host. */
function confineHost(host: CliHost, root: string, workingFolder: string): CliHost {
  const validatePath = (base: string, path: string): FileAccessError | undefined => {
    const reason = validateInsideFolder(root, resolveRealPath(workingFolder, base, path))
    return reason === undefined ? undefined : { path, reason }
  }

  return {
    ...host,
    readPaths(base, paths, exclude) {
      const rejected = paths.flatMap(path => validatePath('', path) ?? [])
      const outside = new Set(rejected.map(({ path }) => path))
      const inside = paths.filter(path => !outside.has(path))
      const result = host.readPaths(base, inside, exclude)
      return { ...result, openErrors: [...rejected, ...result.openErrors] }
    },
    readFile: (base, path) => {
      const error = validatePath(base, path)
      return error ? err(error) : host.readFile(base, path)
    },
    readLog: async (path, request) => {
      const error = validatePath('', path)
      return error ? err(error) : host.readLog(path, request)
    },
    writeFile: (_, path) => ({ path, reason: 'the MCP server is read-only' }),
    createFile: () => err('the MCP server is read-only'),
    clusterWriter: undefined,
    openComparison: (base, path, requested) => {
      const isBaseFolder = host.isFolder?.(base) === true
      const error = validatePath('', path) ?? (isBaseFolder ? validatePath('', base) : undefined)
      const hosts = error ? err(error) : host.openComparison(base, path, requested)
      if (!hosts.ok) return hosts

      const confine = (side: CliHost, folder: string) => confineHost(side, root, resolveRealPath(workingFolder, folder))
      const { before, after } = hosts.value
      return ok({ ...hosts.value, before: confine(before, isBaseFolder ? base : path), after: confine(after, path) })
    },
    resolveWorkspaceRoot: path => {
      const folder = host.resolveWorkspaceRoot(path)
      return validatePath('', folder) ? '' : folder
    },
    findForetellFileAbove: path => {
      const found = host.findForetellFileAbove(path)
      return found && !validatePath('', found.root) ? found : undefined
    },
  }
}
