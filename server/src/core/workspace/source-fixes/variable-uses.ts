/**
 * Finds out whether a variable that a fix edits has another use. Rendering shows its effect on the files of nodes and
 * tunnels, but not on a task, another service or a template that is not rendered.
 */

import { memoize, memoizeByKey } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import { findLineAt, getLineText } from '../../source/line-index.ts'
import { hasTemplateSuffix } from '../../source/placeholder.ts'
import { isRendered, resolveOrigin } from '../../source/rendered-file.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, type Span } from '../../source/span.ts'
import type { Snapshot } from '../snapshot.ts'

type Files = Pick<Snapshot, 'parsed' | 'renderedFiles'>

interface RenderedUses {
  /** By path, the references that lead to a rendered value, such as `{{ address }}`. */
  readonly references: ReadonlyMap<string, readonly Span[]>
  /** By path, the values that they lead to. */
  readonly values: ReadonlyMap<string, readonly Span[]>
}

const indexRenderedUses = memoize((renderedFiles: Files['renderedFiles']): RenderedUses => {
  const chains = renderedFiles.flatMap(({ file }) =>
    isRendered(file)
      ? file.segments.flatMap(({ origins }) => (origins.length > 1 ? [origins.map(resolveOrigin)] : []))
      : [],
  )
  const index = (spans: readonly Span[]) => groupBy([...new Set(spans)], ({ file }) => file.path)
  return {
    references: index(chains.flatMap(chain => chain.slice(0, -1))),
    values: index(chains.map(chain => chain.at(-1)!)),
  }
})

const isAmong = (spans: RenderedUses['values'], { file, start, end }: Span): boolean =>
  spans.get(file.path)?.some(other => other.start <= end && start <= other.end) ?? false

/** Checks whether a span is in the value of a variable that something uses which is not rendered. */
export function hasOtherUse(span: Span, files: Files): boolean {
  const { references, values } = indexRenderedUses(files.renderedFiles)
  if (!isAmong(values, span)) return false

  // A variable that is computed from it passes the edit on, so its uses count too.
  const names = new Set([findVariableName(span)])
  for (const name of names)
    for (const use of name === undefined ? [] : listUses(files.parsed, name)) {
      const { path } = use.file
      if (variablesPathPattern.test(path)) names.add(findVariableName(use))
      // A condition of a rendered template leads to no value, but rendering shows its effect.
      else if (!isAmong(references, use) && !(hasTemplateSuffix(path) && references.has(path))) return true
    }
  return false
}

const variablesPathPattern = /(?:^|\/)(?:group_vars|host_vars|vars|defaults)[/.]/

/** Reads the name before a value, as in `name: value` or `host name=value`. An item has the name of its list. */
function findVariableName({ file, start }: Span): string | undefined {
  const { line, start: lineStart } = findLineAt(file, start)
  const findLastKey = (text: string) => [...text.matchAll(/\b([a-z_]\w{0,99})(?:=|:(?= |$))/gi)].at(-1)?.[1]
  let name = findLastKey(file.text.slice(lineStart, start).split('{{', 1)[0]!)
  for (let above = line - 1; name === undefined && above >= 0; above--) name = findLastKey(getLineText(file, above))
  return name
}

const listUses = memoizeByKey((parsed: Files['parsed'], name: string): readonly Span[] =>
  [...parsed.values()].flatMap(({ file }) => (file.text.includes(name) ? listUsesIn(file, name) : [])),
)

/** A use is in a Jinja expression, which may be a bare condition or loop of a task, or follows a `$`. */
function listUsesIn(file: SourceFile, name: string): readonly Span[] {
  const { text } = file
  const uses: Span[] = []
  for (let start = text.indexOf(name); start >= 0; start = text.indexOf(name, start + name.length)) {
    const end = start + name.length
    if (/\w/.test(text.charAt(start - 1) + text.charAt(end))) continue

    const before = text.slice(Math.max(findLineAt(file, start).start, start - 500), start)
    const findLast = (...marks: readonly string[]) => Math.max(...marks.map(mark => before.lastIndexOf(mark)))
    const isInExpression = findLast('{{', '{%') > findLast('}}', '%}') || bareExpressionPattern.test(before.trimStart())
    const isComment = before.trimStart().startsWith('#')
    if (!isComment && (isInExpression || /\$\{?$/.test(before))) uses.push(createSpan(file, start, end))
  }
  return uses
}

const bareExpressionPattern = /^(?:- )?(?:when|until|loop|with_items|failed_when):/
