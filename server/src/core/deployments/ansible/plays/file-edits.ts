/** The modules that edit a file in place: `lineinfile`, `replace` and `blockinfile`. */

import { memoizeByKey } from '../../../cache/memoize.ts'
import { createJinjaString, type JinjaStringValue } from '../jinja/value.ts'
import {
  compilePythonRegex,
  expandReplacement,
  matchesCompiledRegex,
  replacePythonRegexMatches,
  substitutePythonRegex,
} from '../python-regex.ts'
import type { FileSplice } from './host-file.ts'
import type { AnsibleTask } from './tasks.ts'

export interface FileEdit {
  readonly task: AnsibleTask
  readonly args: ReadonlyMap<string, JinjaStringValue>
  readonly text: string
  /** The text has only the lines that earlier edits added to an unknown file. */
  readonly isPartial: boolean
}

interface Line {
  /** Without the line break. */
  readonly text: string
  readonly start: number
  readonly end: number
}

type LineTest = (line: Line) => boolean

/** Computes the changes that an edit makes. Returns undefined if they are unknown. */
export function computeFileEdit(edit: FileEdit): readonly FileSplice[] | undefined {
  const { task, args, text } = edit
  const hasUnknownOption = [...args].some(([name, { isPartial }]) => isPartial && !contentArguments.includes(name))
  const patterns = ['regexp', 'insertafter', 'insertbefore'].flatMap(name => args.get(name)?.text ?? [])
  if (hasUnknownOption || patterns.some(pattern => !getLineMatcher(task, pattern))) return undefined
  const lines = [...text.matchAll(/[^\n]*\n|[^\n]+/g)].map(({ 0: line, index }) => ({
    text: line.replace(/\n$/, ''),
    start: index,
    end: index + line.length,
  }))
  if (task.module === 'replace') return replaceMatches(edit, lines)
  return task.module === 'lineinfile' ? editLine(edit, lines) : editBlock(edit, lines)
}

const contentArguments = ['line', 'replace', 'block']

export const isTrue = (value: JinjaStringValue | undefined): boolean =>
  /^(?:true|yes|on|y|t|1)$/i.test(value?.text ?? '')

/** Compiles a pattern. The results are kept by line, because the files of all hosts have mostly the same lines. */
const getLineMatcher = memoizeByKey((_task: AnsibleTask, pattern: string) => {
  const regex = compilePythonRegex(pattern)
  if (!regex) return undefined
  const matches = memoizeByKey((_regex: object, line: string) => matchesCompiledRegex(regex, line, 'search'))
  return { regex, test: ({ text }: Line) => matches(regex, text) }
})

const newline = createJinjaString('\n')

/** Applies `replace` to each line. A pattern that names a line break is not supported. */
function replaceMatches({ task, args }: FileEdit, lines: readonly Line[]): readonly FileSplice[] | undefined {
  const pattern = args.get('regexp')?.text
  if (pattern === undefined || /\n|\\n/.test(pattern)) return undefined
  const { regex, test } = getLineMatcher(task, pattern)!
  const replacement = args.get('replace')?.text ?? ''
  if (substitutePythonRegex(regex, '', replacement) === undefined) return undefined
  return lines.filter(test).map(({ text, start }) => {
    const replaced = substitutePythonRegex(regex, text, replacement)!
    return { start, end: start + text.length, parts: [createJinjaString(replaced, task.args.get('replace')?.span)] }
  })
}

function editLine(edit: FileEdit, lines: readonly Line[]): readonly FileSplice[] | undefined {
  const { task, args } = edit
  const [line, pattern, searched] = [args.get('line'), args.get('regexp')?.text, args.get('search_string')?.text]
  const matcher = pattern === undefined ? undefined : getLineMatcher(task, pattern)
  const isSameLine: LineTest = ({ text }) => text === line?.text
  const test: LineTest = matcher?.test ?? (searched === undefined ? isSameLine : ({ text }) => text.includes(searched))

  if (args.get('state')?.text === 'absent')
    return lines.filter(test).map(({ start, end }) => ({ start, end, parts: [] }))
  if (!line) return undefined

  // Like Ansible, this replaces the last matching line unless `firstmatch` is set.
  const match = isTrue(args.get('firstmatch')) ? lines.find(test) : lines.findLast(test)
  // With `backrefs`, the line can use groups such as `\1`, and nothing is added if no line matches.
  if (isTrue(args.get('backrefs'))) {
    if (!match || !matcher) return []
    let expanded: string | undefined
    replacePythonRegexMatches(matcher.regex, match.text, groups => {
      expanded ??= expandReplacement(line.text, groups)
      return ''
    })
    return expanded === undefined
      ? undefined
      : [replaceLine(match, createJinjaString(expanded, task.args.get('line')?.span))]
  }

  if (match) return [replaceLine(match, line)]
  if (lines.some(isSameLine)) return []
  // In an unknown file, only a whole top-level setting that replaces the existing one has a known meaning.
  const isWholeSetting = test !== isSameLine && /^\w+ ?[:=] ?\S/.test(line.text)
  return edit.isPartial && !isWholeSetting ? [] : [insertLines(edit, lines, [line])]
}

function replaceLine({ start, end }: Line, line: JinjaStringValue): FileSplice {
  return { start, end, parts: line.text.endsWith('\n') ? [line] : [line, newline] }
}

function insertLines(
  { task, args, text }: FileEdit,
  lines: readonly Line[],
  parts: readonly JinjaStringValue[],
): FileSplice {
  const [after, before] = [args.get('insertafter')?.text, args.get('insertbefore')?.text]
  const findAnchor = (pattern: string) => {
    const { test } = getLineMatcher(task, pattern)!
    return isTrue(args.get('firstmatch')) ? lines.find(test) : lines.findLast(test)
  }
  let offset: number | undefined
  if (before === 'BOF' || after === 'BOF') offset = 0
  else if (after !== undefined && after !== 'EOF') offset = findAnchor(after)?.end
  else if (before !== undefined) offset = findAnchor(before)?.start
  offset ??= text.length
  const lineBreak = offset > 0 && text[offset - 1] !== '\n' ? [newline] : []
  return { start: offset, end: offset, parts: [...lineBreak, ...parts, newline] }
}

function editBlock(edit: FileEdit, lines: readonly Line[]): readonly FileSplice[] | undefined {
  const { args } = edit
  const marker = args.get('marker')?.text ?? '# {mark} ANSIBLE MANAGED BLOCK'
  const [begin, end] = [marker.replace('{mark}', 'BEGIN'), marker.replace('{mark}', 'END')]
  const [first, last] = [lines.findLast(({ text }) => text === begin), lines.findLast(({ text }) => text === end)]
  const block = args.get('state')?.text === 'absent' ? undefined : args.get('block')
  const body = block?.text ? [block, ...(block.text.endsWith('\n') ? [] : [newline])] : []
  const parts = [createJinjaString(`${begin}\n`), ...body, createJinjaString(end)]
  if (first && last && first.start < last.start)
    return [{ start: first.start, end: last.end, parts: body.length > 0 ? [...parts, newline] : [] }]
  return body.length === 0 || edit.isPartial ? [] : [insertLines(edit, lines, parts)]
}
