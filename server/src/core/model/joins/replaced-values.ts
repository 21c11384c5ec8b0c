/** Finds the start script or second file that may replace a value before Cassandra gets it. */

import { memoize } from '../../cache/memoize.ts'
import { getLineText, offsetToPosition } from '../../source/line-index.ts'
import { baseName, type SourceFile } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import { isDocumentation } from '../../syntax/cql/script-mentions.ts'
import { namesFile, type ParsedImageScript } from '../../syntax/image-script.ts'
import { startsDeployment } from '../../syntax/start-commands.ts'
import { listCommands } from './script-commands.ts'

/**
 * Finds a script that writes one of these settings to a cassandra.yaml, and names the file at `path` or its folder. If
 * it is known to write to that file, the settings are unknown already (`workspace/files/image-files.ts`).
 */
export function findEditingScript(
  path: string,
  settings: readonly string[],
  scripts: readonly ParsedImageScript[],
): string | undefined {
  return scripts.find(script => settings.some(name => script.settings.has(name)) && namesFile(script, path))?.file.path
}

/**
 * Finds a file that may replace the value at a span of a Compose file or of Helm values. `applied` has the paths of the
 * files that Foretell has merged already.
 */
export function findOverridingFile(
  { file, start }: Span,
  files: readonly SourceFile[],
  applied: ReadonlySet<string>,
): string | undefined {
  const line = getLineText(file, offsetToPosition(file, start).line)
  const key = /^[\s"'-]{0,99}([\w.]{1,99})/.exec(line)?.[1] ?? line
  const variables = Array.from(line.matchAll(/\$\{?(\w{1,99})/g), ([, name]) => name)
  const findInCommand = ({ path, text }: SourceFile): readonly string[] => {
    const names = Array.from(text.matchAll(fileOptionPattern), ([, argument]) => baseName(argument!))
    if (!names.includes(baseName(file.path))) return []
    if (text.split('--set').some((option, i) => i > 0 && option.includes(`${key}=`))) return [path]
    return names.slice(names.indexOf(baseName(file.path)) + 1).flatMap(name => {
      const named = files.filter(other => baseName(other.path) === name)
      if (named.length === 0) return path
      return named.flatMap(other => (!applied.has(other.path) && other.text.includes(key) ? other.path : []))
    })
  }

  const scripts = listStartScripts(files)
  const exporting = scripts.find(({ text }) => variables.some(name => text.includes(`${name}=`)))
  return exporting?.path ?? scripts.flatMap(listCommands).filter(startsDeployment).flatMap(findInCommand)[0]
}

const listStartScripts = memoize((files: readonly SourceFile[]): readonly SourceFile[] =>
  files.filter(script => startsDeployment(script) && !isDocumentation(script.path)),
)

const fileOptionPattern = /\s(?:-f|--file|--values)[ =]["']?([^\s"']{1,300})/g
