/** Tells the user about the paths that could not be read, and decides whether the result is incomplete. */
import { escapeControlCharacters } from '../../core/format/escape.ts'
import { createContainerDataTest } from '../../core/workspace/files/container-data.ts'
import { UsageError } from '../arguments/usage.ts'
import type { CliHost, FileAccessError, ReadPathsResult } from '../host.ts'

/** Mentions the unreadable data directories of containers, and counts them as skipped unless they were requested. */
export function skipContainerData(
  result: ReadPathsResult,
  requested: readonly string[],
  formatPath: (path: string) => string,
  host: CliHost,
): ReadPathsResult {
  const isContainerData = createContainerDataTest(result.files)
  const folders = result.openErrors.filter(
    ({ path, isFolder }) => isFolder && !requested.includes(path) && isContainerData(path),
  )
  const skipped = folders.map(({ path, reason }) => ({ path, reason: `a container keeps its data there (${reason})` }))
  reportSkipped(skipped, formatPath, host)
  return {
    ...result,
    openErrors: result.openErrors.filter(error => !folders.includes(error)),
    skipped: [...result.skipped, ...skipped],
  }
}

/**
 * Prints an error for each path that could not be read, so that the rest can still be analyzed. Throws a UsageError if
 * none of the requested paths can be opened. Returns whether anything that was requested is missing.
 */
export function reportReadErrors(
  { openErrors, unreadable }: ReadPathsResult,
  {
    paths,
    isRequested,
    root,
  }: { readonly paths: readonly string[]; isRequested(path: string): boolean; readonly root: string },
  host: CliHost,
): boolean {
  const requestedErrors = openErrors.filter(({ path }) => paths.includes(path))
  if (requestedErrors.length > 0 && requestedErrors.length === new Set(paths).size)
    throw new UsageError(...requestedErrors.map(({ path, reason }) => `Cannot read ${path}: ${reason}`))

  // A path that cannot be opened at all is named as the user gave it.
  const formatPath = (path: string) => (paths.includes(path) ? path : host.formatPath(root, path))
  for (const { path, reason } of openErrors)
    host.writeStderr(`foretell: Cannot read ${escapeControlCharacters(formatPath(path))}: ${reason}\n`)
  reportSkipped(unreadable, formatPath, host)
  return openErrors.some(({ path }) => paths.includes(path) || isRequested(path))
}

function reportSkipped(errors: readonly FileAccessError[], formatPath: (path: string) => string, host: CliHost): void {
  for (const { path, reason } of errors)
    host.writeStderr(`foretell: Skipped ${escapeControlCharacters(formatPath(path))}: ${reason}\n`)
}
