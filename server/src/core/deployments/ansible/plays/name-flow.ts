/**
 * Finds the variables that may carry the name of a node's file, from the lines of the files alone. Scopes and
 * precedence are ignored, so the result has too many names rather than too few.
 */

import { memoize } from '../../../cache/memoize.ts'
import { addToGroup } from '../../../collections/group-by.ts'
import type { SourceFile } from '../../../source/source-file.ts'
import type { Span } from '../../../source/span.ts'

/** The name of a node's file, or the part of it that a variable may hold, as `cassandra` in `{{ service }}.yaml`. */
const fileNamePartPattern =
  /(?<![\w-]|groups\[['"]|groups\.)cassandra(?:[_-](?:env|latest|[\d{])|(?![\w/-]))|rackdc|topology|(?<![\w/-])jvm\d{0,2}(?:-server)?(?![\w/.-])|(?:jvm\d{0,2}|-server|\})\.options|wireguard|(?<![a-z])wg(?![a-z])/i

/** A line that has such a part or reads a variable. */
interface NameFlow {
  readonly start: number
  readonly end: number
  readonly hasNamePart: boolean
  /** The variables and aliases that the line reads. */
  readonly reads: readonly string[]
  /** The variables and anchors whose value the line is a part of. */
  readonly listDefined: () => readonly string[]
}

interface Line {
  readonly text: string
  readonly indent: number
  /** The line that this one is indented under. */
  readonly parent: Line | undefined
}

const listNameFlows = memoize((file: SourceFile): readonly NameFlow[] => {
  const flows: NameFlow[] = []
  let last: Line | undefined
  let isInExpression = false
  let isMapping: boolean | undefined
  for (const { 0: text, index: start } of file.text.matchAll(/.+/g)) {
    const indent = text.search(/[^\s-]/)
    if (indent < 0 || text[indent] === '#' || text.trim() === '{') continue
    isMapping ??= !text.trimStart().startsWith('-')
    while (last && last.indent >= indent) last = last.parent
    const line: Line = { text, indent, parent: last }
    last = line
    const codeStart: number = isInExpression ? 0 : text.search(/\{[{%]|(?:^|[\s[,])\*\w/)
    const hasNamePart = fileNamePartPattern.test(text)
    if (codeStart < 0 && !hasNamePart) continue
    const [opening, closing] = [findLast(text, '{{', '{%'), findLast(text, '}}', '%}')]
    if (opening !== closing) isInExpression = opening > closing
    const code = codeStart < 0 ? '' : text.slice(codeStart).replace(/\}\}[^{]*/g, ' ')
    const listDefined = () => listDefinedNames(line, isMapping!)
    flows.push({ start, end: start + text.length, hasNamePart, reads: listNames(code), listDefined })
  }
  return flows
})

const findLast = (text: string, ...marks: readonly string[]): number =>
  Math.max(...marks.map(mark => text.lastIndexOf(mark)))

const listNames = (text: string): readonly string[] => text.match(/\b[a-z_]\w*/gi) ?? []

/** The keywords under which any key may be a variable. Elsewhere, only the outermost keys of a mapping are. */
const variableHolders = ['vars', 'set_fact', 'hosts', 'roles', 'dependencies', 'include']
const keywords = new Set([...variableHolders, 'when', 'tags', 'groups'])

const readLine = memoize(({ text }: Line) => ({
  // In an item of a list, `role` and `name` say which role is meant.
  keys: [...text.replace(/^[ \t]*-[ \t{]*(?:role|name)\b/, '').matchAll(/\b([a-z_]\w*)["']?[ \t]?[:=]/gi)].map(
    match => match[1]!,
  ),
  anchors: [...text.matchAll(/[ \t]&(\w+)/g)].map(match => match[1]!),
}))

function listDefinedNames(last: Line, isMapping: boolean): readonly string[] {
  const path: Line[] = []
  for (let line: Line | undefined = last; line; line = line.parent) path.push(line)
  let holdsVariables = false
  return path.reverse().flatMap((line, depth) => {
    const { keys, anchors } = readLine(line)
    holdsVariables ||= keys.some(key => variableHolders.includes(key))
    const areVariables = holdsVariables || (depth === 0 && isMapping)
    return [...anchors, ...(areVariables ? keys.filter(key => !keywords.has(key)) : [])]
  })
}

/** `vars` reads any variable, and the name of a group may be that of a file. */
const builtInCarriers = ['vars', 'group_names']

export const hasFileNamePart = memoize(({ text }: SourceFile): boolean => fileNamePartPattern.test(text))

const listWords = memoize(({ text }: SourceFile): readonly string[] => [...new Set(listNames(text))])

/** Most files have neither a part of a name nor any of the variables, so their lines need no look. */
function mayCarryName(file: SourceFile, variables: ReadonlySet<string>): boolean {
  return hasFileNamePart(file) || listWords(file).some(word => variables.has(word))
}

const carriesName = ({ hasNamePart, reads }: NameFlow, variables: ReadonlySet<string>): boolean =>
  hasNamePart || reads.some(name => variables.has(name))

/** Checks whether a text has a part of the name of a node's file, or reads one of the variables that may hold one. */
export const mayNameNodeFile = ({ file, start, end }: Span, variables: ReadonlySet<string>): boolean =>
  mayCarryName(file, variables) &&
  listNameFlows(file).some(flow => flow.end > start && flow.start < end && carriesName(flow, variables))

export function findNodeVariables(files: readonly SourceFile[]): ReadonlySet<string> {
  const variables = new Set(builtInCarriers)
  const readers = new Map<string, NameFlow[]>()
  const follow = (flows: readonly NameFlow[]): void => {
    for (const flow of flows) for (const name of flow.reads) addToGroup(readers, name, flow)
    const carriers = new Set(flows.filter(flow => carriesName(flow, variables)))
    // The loop also visits the lines that it adds.
    for (const flow of carriers)
      for (const name of flow.listDefined()) {
        if (!variables.has(name)) for (const reader of readers.get(name) ?? []) carriers.add(reader)
        variables.add(name)
      }
  }
  const unread = new Set(files)
  for (let count = 0; count < variables.size; ) {
    count = variables.size
    for (const file of unread) if (mayCarryName(file, variables) && unread.delete(file)) follow(listNameFlows(file))
  }
  return variables
}
