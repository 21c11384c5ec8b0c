/** One file that a task writes for one host: whether it does, where the template is, and the text that it becomes. */

import { withoutTemplateSuffix } from '../../../source/placeholder.ts'
import { type RenderedFile, renderedText } from '../../../source/rendered-file.ts'
import { baseName, joinPath, type SourceFile } from '../../../source/source-file.ts'
import { spanOf } from '../../../source/span.ts'
import { evaluationOf, type HostView } from '../inventory/host-variables.ts'
import { decide } from '../jinja/evaluation.ts'
import { parseExpression } from '../jinja/expression-parser.ts'
import { filled } from '../jinja/filling.ts'
import type { Evaluation } from '../jinja/filter.ts'
import { type Text, truthOf, type Value } from '../jinja/value.ts'
import { filledTemplate } from './filled-template.ts'
import { nameOf, type Target, targetNamed } from './target-file.ts'
import type { WrittenFile } from './written-files.ts'

export interface HostFile {
  readonly target: Target
  /** Missing where it cannot be told what is written there. */
  readonly file?: RenderedFile
}

export interface FileSearch {
  readonly byPath: ReadonlyMap<string, SourceFile>
  /** All templates, for a path of which only the end is known. */
  readonly templates: readonly SourceFile[]
  /** What was looked for: another file there makes another text. */
  readonly looked: Map<string, SourceFile | undefined>
}

/** The files that come of one task: one, or one for each of its items. */
export function filesOfTask(written: WrittenFile, view: HostView, search: FileSearch): readonly HostFile[] {
  const evaluation = evaluationOf(view)
  const items = written.items && filled(written.items, evaluation)
  if (items && items.kind !== 'list') return []
  const all = items?.kind === 'list' ? items.items : [undefined]
  return all.slice(0, 50).flatMap(item => fileOfTask(written, view, search, item && withItem(evaluation, item)) ?? [])
}

const withItem = (evaluation: Evaluation, item: Value): Evaluation => ({
  budget: evaluation.budget,
  lookup: name => (name === 'item' ? item : evaluation.lookup(name)),
})

function fileOfTask(
  written: WrittenFile,
  view: HostView,
  search: FileSearch,
  own: Evaluation | undefined,
): HostFile | undefined {
  const evaluation = own ?? evaluationOf(view)
  const runs = written.when.map(condition => isMet(condition, evaluation))
  if (runs.includes(false)) return undefined
  const target = targetOf(written, evaluation)
  if (!target) return undefined
  const source = sourceOf(written, evaluation, search)
  if (!source) return { target }
  const { host, site } = view
  const place = { path: `${site.path}/${host.name}/${target.name}`, declaration: host.span }
  return { target, file: written.kind === 'copy' ? copied(source, place) : filledTemplate(source, evaluation, place) }
}

function targetOf({ from, to }: WrittenFile, evaluation: Evaluation): Target | undefined {
  const name = nameOf(to, evaluation)
  const found = name === undefined ? undefined : targetNamed(name)
  if (found) return found
  // A name of another file; else a folder, or what only the machine knows: the template's own name is kept there.
  if (name !== undefined && /\.\w+$/.test(name) && !name.endsWith('.conf')) return undefined
  const own = nameOf(from, evaluation)
  return own === undefined ? undefined : targetNamed(withoutTemplateSuffix(own))
}

function isMet(condition: Value, evaluation: Evaluation): boolean | undefined {
  if (condition.kind !== 'text') return truthOf(filled(condition, evaluation))
  const { text, at } = condition
  const source = { text, spanOf: () => at! }
  const expression = parseExpression(source, 0, text.length)
  return expression && decide(expression, evaluation)
}

function sourceOf(written: WrittenFile, evaluation: Evaluation, search: FileSearch): SourceFile | undefined {
  const path = filled(written.from, evaluation)
  if (path.kind === 'text') {
    for (const folder of written.folders) {
      const place = joinPath(folder, path.text)
      const file = search.byPath.get(place)
      search.looked.set(place, file)
      if (file) return file
    }
    return undefined
  }
  const name = nameOf(written.from, evaluation)
  const possible = search.templates.filter(
    file => baseName(file.path) === name && written.folders.some(folder => file.path.startsWith(`${folder}/`)),
  )
  return possible.length < 2 ? possible[0] : ofRelease(possible, evaluation)
}

/** Templates of one name in folders of releases: `4.1.x`, `5.0`. */
function ofRelease(possible: readonly SourceFile[], evaluation: Evaluation): SourceFile | undefined {
  const version = releaseOf(evaluation)
  if (version === undefined) return undefined
  return possible.find(({ path }) =>
    path.split('/').some(part => {
      const line = /^v?(\d+(?:\.\d+)*)(?:\.x)?$/.exec(part)?.[1]
      return line !== undefined && `${version.text}.`.startsWith(`${line}.`)
    }),
  )
}

/** As roles call it, and as packages do: `4.1.3`, `41x`. */
export function releaseOf({ lookup }: Evaluation): Text | undefined {
  for (const name of ['cassandra_version', 'cassandra_release']) {
    const value = lookup(name)
    const written = value.kind === 'fraction' ? { ...value, kind: 'text' as const, text: String(value.value) } : value
    if (written.kind !== 'text') continue
    const short = /^([3-9])(\d{1,2})x$/.exec(written.text)
    const text = short ? `${short[1]}.${short[2]}` : /^\d+\.\d+(?:\.\d+)?(?=$|[-+~])/.exec(written.text)?.[0]
    if (text !== undefined) return { kind: 'text', text, at: written.at }
  }
  return undefined
}

function copied(source: SourceFile, { path, declaration }: Pick<RenderedFile, 'path' | 'declaration'>): RenderedFile {
  const output = renderedText()
  output.copy(spanOf(source, 0, source.text.length))
  return output.finish(path, declaration)
}
