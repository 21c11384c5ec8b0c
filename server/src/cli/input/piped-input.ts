/** Standard input as the path `-`, for the output of tools such as `helm template` and `docker compose config`. */

import { unique } from '../../core/collections/lists.ts'
import { isOutsideRoot, type SourceFile } from '../../core/source/source-file.ts'
import {
  detectableFormats,
  detectPathByContent,
  stdinComposePath,
  stdinName,
} from '../../core/syntax/content-detection.ts'
import { UsageError } from '../arguments/usage.ts'
import { createLogInputError } from '../commands/explain.ts'
import type { CliHost, PipedInput } from '../host.ts'

/** Reads standard input, and returns a host that provides it. Throws a UsageError if the text cannot be analyzed. */
export async function attachPipedInput(host: CliHost, isGate: boolean): Promise<CliHost> {
  const input = await host.readStdin()
  if (input.readError !== undefined) throw new UsageError(`Cannot read standard input: ${input.readError}`)
  if (input.text.trim() === '')
    throw new UsageError('Standard input is empty. Check whether the command before the pipe failed.')
  const path = detectPathByContent(input.text)
  if (path === undefined)
    throw (
      createLogInputError('Standard input', input.text, host) ??
      new UsageError(
        `The format of standard input was not recognized. Expected ${detectableFormats}.`,
        'For another format, use "foretell check --stdin --stdin-filename NAME".',
      )
    )
  const file = { ...input, path }
  const stored = isGate ? host.inspectStdin?.() : undefined
  return {
    ...host,
    pipedInput: path === stdinComposePath ? relativizeComposePaths(file, host) : { file, referencedPaths: [], stored },
    formatPath: (root, path) => (path.includes(stdinName) ? stdinName : host.formatPath(root, path)),
  }
}

/** Other mounts hold data or an application, and may be large. */
const configurationMountPattern = /\.(?:cql|sh|ya?ml|properties|options|conf)$|\/etc\/|conf|init|cql|schema|script/i

/** `docker compose config` prints absolute paths, but the paths of a workspace are relative. */
function relativizeComposePaths(file: SourceFile, host: CliHost): PipedInput {
  const referencedPaths: string[] = []
  const lines = file.text.split('\n').map((line, index, allLines) => {
    const [, key, absolutePath] = /^( {1,20}(?:source|context|file): )((?:\/|[A-Z]:\\).*)/.exec(line) ?? []
    if (key === undefined || absolutePath === undefined) return line
    const path = host.toRootRelativePath('', absolutePath)
    if (isOutsideRoot(path)) return line
    const target = key.includes('source') ? (allLines[index + 1] ?? '') : ''
    const isConfiguration = key.includes('context') || configurationMountPattern.test(target.trimEnd())
    const isReadable = path !== '' && host.getFileId('', path) !== undefined
    if (isConfiguration && isReadable) referencedPaths.push(path)
    return `${key}./${path}`
  })
  return { file: { ...file, text: lines.join('\n') }, referencedPaths: unique(referencedPaths) }
}
