/** Reads foretell.yaml and the files that it references. Their paths come from a workspace that may be untrusted. */
import { err } from '../../core/control-flow/result.ts'
import { dirName, isOutsideRoot, type SourceFile } from '../../core/source/source-file.ts'
import type { CliHost } from '../host.ts'

interface ReferencedPath {
  readonly purpose: 'baseline' | 'tokens' | 'config'
  readonly path: string
}

/**
 * Returns the reason why a path must not be used, if there is one. It must stay inside the workspace of the
 * foretell.yaml in `directory`. A baseline may be anywhere in the same repository.
 */
export function validateReferencedPath(
  { purpose, path }: ReferencedPath,
  directory: string,
  root: string,
  host: CliHost,
): string | undefined {
  const workspace = isOutsideRoot(directory) ? directory : ''
  const rejection = host.validateConfiguredPath(root, workspace, path)
  const repository =
    rejection !== undefined && purpose === 'baseline' ? host.findRepositoryRoot(root, directory) : undefined
  return repository === undefined ? rejection : host.validateConfiguredPath(root, repository, path)
}

/** Reads a file. If it is rejected or unreadable, the result has no text and records the reason. */
export function readReferencedFile(
  reference: ReferencedPath,
  configPath: string,
  root: string,
  host: CliHost,
): SourceFile {
  const { path } = reference
  const rejection = validateReferencedPath(reference, dirName(configPath), root, host)
  const result = rejection === undefined ? host.readFile(root, path) : err({ path, reason: rejection })
  return result.ok ? result.value : { path, text: '', readError: result.error.reason }
}
