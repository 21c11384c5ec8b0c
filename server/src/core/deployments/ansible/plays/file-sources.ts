/** Finds and renders the content that a `template` or `copy` task writes. */

import { unique } from '../../../collections/lists.ts'
import { hasCustomDelimiters } from '../../../source/placeholder.ts'
import { createRenderedFileBuilder, type RenderedFile } from '../../../source/rendered-file.ts'
import { baseName, type SourceFile } from '../../../source/source-file.ts'
import { createSpan } from '../../../source/span.ts'
import { detectFileEncryption } from '../../../syntax/encrypted-file.ts'
import type { JinjaEvaluationContext } from '../jinja/evaluation-context.ts'
import type { JinjaStringValue } from '../jinja/value.ts'
import { renderJinjaText } from '../jinja/value-rendering.ts'
import { isTrue } from './file-edits.ts'
import { type FileLocation, spliceFile } from './host-file.ts'
import { getSearchPath } from './playbook-run.ts'
import { renderJinjaFile } from './rendered-template.ts'
import { findFile, listPathsWithPrefix, readFile } from './repository.ts'
import { isKnownPath, renderPath, type TaskIteration } from './task-iterations.ts'
import type { AnsibleTask } from './tasks.ts'

/** Renders the content of a file. Returns a clause that names the cause if the content is unknown. */
export function renderFileContent(
  task: AnsibleTask,
  sourcePath: string,
  iteration: TaskIteration,
  location: FileLocation,
): RenderedFile | string {
  const { context } = iteration
  const readArgument = (name: string) => {
    const value = task.args.get(name)
    return value && renderJinjaText(value, context)
  }

  if (task.args.has('content')) {
    const content = readArgument('content')
    const empty = { ...location, text: '', segments: [] }
    return content
      ? spliceFile(empty, [{ start: 0, end: 0, parts: [content] }], task.span)
      : 'Its `content` is not a text'
  }

  if (isTrue(readArgument('remote_src'))) return 'This task copies a file that is only on the host'
  const source = task.builtInTemplate ?? findSourceFile(task, sourcePath, iteration)
  if (!source) return describeMissingSource(task, iteration)
  if (detectFileEncryption(source.text)) return 'The source file of this task is encrypted'

  if (task.module === 'copy') return copyFile(source, location)
  if (hasCustomDelimiters(source.text)) return 'The template of this task sets its own Jinja delimiters'
  const trimBlocks = readArgument('trim_blocks')
  const whitespace = {
    trimBlocks: !trimBlocks || isTrue(trimBlocks),
    lstripBlocks: isTrue(readArgument('lstrip_blocks')),
  }
  return renderJinjaFile(source, context, location, whitespace)
}

function describeMissingSource(task: AnsibleTask, iteration: TaskIteration): string {
  return isKnownPath(renderPath(task.args.get('src'), iteration))
    ? 'The source file of this task is not in the workspace'
    : 'The name of the source file of this task is only known at run time'
}

function findSourceFile(task: AnsibleTask, path: string, iteration: TaskIteration): SourceFile | undefined {
  const folders = getSearchPath(iteration.scope, task.module === 'template' ? 'templates' : 'files')
  if (isKnownPath(path)) return findFile(path, folders, iteration)

  const below = unique(folders.flatMap(folder => listPathsWithPrefix(`${folder}/`, iteration)))
  const candidates = below.filter(candidate => baseName(candidate) === baseName(path)).sort()
  const selected = candidates.length < 2 ? candidates[0] : selectByVersion(candidates, iteration.context)
  return selected === undefined ? undefined : readFile(selected, iteration)
}

/** Chooses among templates with the same name in version folders, such as `4.1.x` and `5.0`. */
function selectByVersion(paths: readonly string[], context: JinjaEvaluationContext): string | undefined {
  const version = findAnsibleCassandraVersion(context)
  if (version === undefined) return undefined
  return paths.find(path =>
    path.split('/').some(part => {
      const series = /^v?(\d+(?:\.\d+)*)(?:\.x)?$/.exec(part)?.[1]
      return series !== undefined && `${version.text}.`.startsWith(`${series}.`)
    }),
  )
}

/**
 * Finds the Cassandra version in the variables that roles commonly use. Accepts both `4.1.3` and the package form
 * `41x`.
 */
export function findAnsibleCassandraVersion({ lookup }: JinjaEvaluationContext): JinjaStringValue | undefined {
  for (const name of ['cassandra_version', 'cassandra_release', 'cassandra_repo_apache_release']) {
    const value = lookup(name)
    const version = value.kind === 'fraction' ? { ...value, kind: 'text' as const, text: String(value.value) } : value
    if (version.kind !== 'text') continue
    const packageMatch = /^([3-9])(\d{1,2})x$/.exec(version.text)
    const text = packageMatch
      ? `${packageMatch[1]}.${packageMatch[2]}`
      : /^\d+\.\d+(?:\.\d+)?(?=$|[-+~])/.exec(version.text)?.[0]
    if (text !== undefined) return { kind: 'text', text, span: version.span }
  }
  return undefined
}

export function copyFile(source: SourceFile, { path, declaration }: FileLocation): RenderedFile {
  const output = createRenderedFileBuilder()
  output.appendVerbatim(createSpan(source, 0, source.text.length))
  return output.build(path, declaration)
}
