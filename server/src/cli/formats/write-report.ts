/** Writes a report to standard output or to a file, and keeps any output file from replacing an input. */
import { isWellKnownConfigName } from '../../core/syntax/file-kind.ts'
import { listReferencedPaths } from '../../core/workspace/files/project-config-file.ts'
import { UsageError } from '../arguments/usage.ts'
import type { CliHost } from '../host.ts'
import type { ReadWorkspace } from '../input/read-workspace.ts'

/** Lists the ids of the files that a workspace was read from. */
export function listInputFileIds({ files, snapshot, root, options }: ReadWorkspace, host: CliHost): readonly string[] {
  const referenced = new Set(snapshot.configs.all.flatMap(listReferencedPaths))
  // The report of an earlier run is read too if it quotes a CQL statement, but it is not configuration.
  const mayBeReport = (path: string) =>
    /\.txt$/i.test(path) &&
    !referenced.has(path) &&
    !options.neverExcluded?.has(path) &&
    snapshot.parsed.get(path)?.kind !== 'cql'
  return [
    ...files.filter(({ path }) => !mayBeReport(path)).map(({ path }) => host.getFileId(root, path)),
    options.configFile && host.getFileId(root, options.configFile.path),
  ].filter(id => id !== undefined)
}

/** Returns the reason why a path, relative to the working directory, must not be overwritten, if there is one. */
export function validateOutputPath(path: string, inputIds: readonly string[], host: CliHost): string | undefined {
  const id = host.getFileId('', path)
  if (id === undefined) return undefined
  if (inputIds.includes(id)) return 'it is an input of this command. Choose another path'
  const isConfiguration = isWellKnownConfigName(host.formatPath('', path)) || /\.cql$/i.test(path)
  return isConfiguration ? 'it is an existing configuration file. Choose another path' : undefined
}

/** Throws a UsageError if writing to `path` would overwrite one of the inputs. */
export function requireSafeOutput(
  path: string | undefined,
  listInputIds: () => readonly string[],
  host: CliHost,
): void {
  const rejection = path === undefined ? undefined : validateOutputPath(path, listInputIds(), host)
  if (rejection !== undefined) throw new UsageError(`Cannot write ${path}: ${rejection}.`)
}

/** Writes the report. If the file cannot be written, prints an error and returns true. */
export function writeReport(text: string, outputFile: string | undefined, host: CliHost): boolean {
  if (outputFile === undefined) {
    host.write(text)
    return false
  }
  const writeError = host.writeFile('', outputFile, text)
  if (writeError) host.writeStderr(`foretell: Cannot write --output-file ${outputFile}: ${writeError.reason}\n`)
  return writeError !== undefined
}
