/** Runs a file task for one host: checks the task's conditions, finds its template, and renders the file. */

import { stripTemplateSuffix } from '../../../source/placeholder.ts'
import { createRenderedFileBuilder, type RenderedFile } from '../../../source/rendered-file.ts'
import { baseName, joinPath, type SourceFile } from '../../../source/source-file.ts'
import { createSpan } from '../../../source/span.ts'
import { type AnsibleHostScope, createAnsibleHostContext } from '../inventory/host-variables.ts'
import { evaluateJinjaCondition } from '../jinja/evaluation.ts'
import type { JinjaEvaluationContext } from '../jinja/evaluation-context.ts'
import { parseJinjaExpression } from '../jinja/expression-parser.ts'
import { isJinjaTruthy, type JinjaStringValue, type JinjaValue } from '../jinja/value.ts'
import { renderJinjaValue } from '../jinja/value-rendering.ts'
import type { AnsibleFileTask } from './file-tasks.ts'
import { renderJinjaFile } from './rendered-template.ts'
import { type AnsibleDestinationFile, matchAnsibleTargetFile, renderJinjaFileName } from './target-file.ts'

export interface AnsibleHostFile {
  readonly target: AnsibleDestinationFile
  /** Undefined if the content cannot be determined. */
  readonly file?: RenderedFile
}

export interface AnsibleTemplateSearch {
  readonly byPath: ReadonlyMap<string, SourceFile>
  /** All templates, for resolving a path of which only the file name is known. */
  readonly templates: readonly SourceFile[]
  /** Records the paths that were looked up, because a different file at any of them changes the result. */
  readonly fileReads: Map<string, SourceFile | undefined>
}

/** Renders the files of a task: a single file, or one for each loop item. */
export function renderAnsibleTaskFiles(
  task: AnsibleFileTask,
  scope: AnsibleHostScope,
  search: AnsibleTemplateSearch,
): readonly AnsibleHostFile[] {
  const context = createAnsibleHostContext(scope)
  const items = task.items && renderJinjaValue(task.items, context)
  if (items && items.kind !== 'list') return []
  const loopItems = items?.kind === 'list' ? items.items : [undefined]
  return loopItems
    .slice(0, 50)
    .flatMap(item => renderTaskFile(task, scope, search, item && withItem(context, item)) ?? [])
}

const withItem = (context: JinjaEvaluationContext, item: JinjaValue): JinjaEvaluationContext => ({
  budget: context.budget,
  lookup: name => (name === 'item' ? item : context.lookup(name)),
})

function renderTaskFile(
  task: AnsibleFileTask,
  scope: AnsibleHostScope,
  search: AnsibleTemplateSearch,
  itemContext: JinjaEvaluationContext | undefined,
): AnsibleHostFile | undefined {
  const context = itemContext ?? createAnsibleHostContext(scope)
  const conditions = task.when.map(condition => evaluateWhen(condition, context))
  if (conditions.includes(false)) return undefined
  const target = resolveTarget(task, context)
  if (!target) return undefined
  const source = findSourceFile(task, context, search)
  if (!source) return { target }
  const { host, store } = scope
  const location = { path: `${store.path}/${host.name}/${target.name}`, declaration: host.span }
  return {
    target,
    file: task.kind === 'copy' ? copyFile(source, location) : renderJinjaFile(source, context, location),
  }
}

function resolveTarget(
  { src, dest }: AnsibleFileTask,
  context: JinjaEvaluationContext,
): AnsibleDestinationFile | undefined {
  const name = renderJinjaFileName(dest, context)
  const target = name === undefined ? undefined : matchAnsibleTargetFile(name)
  if (target) return target
  // Skip a destination that names an unrelated file. For a folder, or a name only known at run time, use the template's
  // own name.
  if (name !== undefined && /\.\w+$/.test(name) && !name.endsWith('.conf')) return undefined
  const sourceName = renderJinjaFileName(src, context)
  return sourceName === undefined ? undefined : matchAnsibleTargetFile(stripTemplateSuffix(sourceName))
}

function evaluateWhen(condition: JinjaValue, context: JinjaEvaluationContext): boolean | undefined {
  if (condition.kind !== 'text') return isJinjaTruthy(renderJinjaValue(condition, context))
  const { text, span } = condition
  const source = { text, getSpan: () => span! }
  const expression = parseJinjaExpression(source, 0, text.length)
  return expression && evaluateJinjaCondition(expression, context)
}

function findSourceFile(
  task: AnsibleFileTask,
  context: JinjaEvaluationContext,
  search: AnsibleTemplateSearch,
): SourceFile | undefined {
  const path = renderJinjaValue(task.src, context)
  if (path.kind === 'text') {
    for (const folder of task.folders) {
      const candidatePath = joinPath(folder, path.text)
      const file = search.byPath.get(candidatePath)
      search.fileReads.set(candidatePath, file)
      if (file) return file
    }
    return undefined
  }
  const name = renderJinjaFileName(task.src, context)
  const candidates = search.templates.filter(
    file => baseName(file.path) === name && task.folders.some(folder => file.path.startsWith(`${folder}/`)),
  )
  return candidates.length < 2 ? candidates[0] : selectByVersion(candidates, context)
}

/** Chooses among templates with the same name in version folders, such as `4.1.x` and `5.0`. */
function selectByVersion(candidates: readonly SourceFile[], context: JinjaEvaluationContext): SourceFile | undefined {
  const version = findAnsibleCassandraVersion(context)
  if (version === undefined) return undefined
  return candidates.find(({ path }) =>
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
  for (const name of ['cassandra_version', 'cassandra_release']) {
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

function copyFile(source: SourceFile, { path, declaration }: Pick<RenderedFile, 'path' | 'declaration'>): RenderedFile {
  const output = createRenderedFileBuilder()
  output.appendVerbatim(createSpan(source, 0, source.text.length))
  return output.build(path, declaration)
}
