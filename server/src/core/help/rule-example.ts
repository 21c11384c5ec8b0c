/**
 * Converts a rule's example to page blocks: a sentence that describes the setup, then each file under its path. The
 * fixture notation is described in docs/writing-rules.md.
 */
import { capitalize, pluralize } from '../format/text-format.ts'
import { markLine } from '../rules/example-edit.ts'
import { type CodeLine, createTextBlock, type LineMark, type PageBlock } from './page-blocks.ts'

/** A `#- header` line and the lines up to the next one. */
interface Section {
  readonly header: string
  readonly lines: CodeLine[]
}

/** Converts a fixture. Only the marks of the given rule are kept. */
export function buildRuleExample(fixture: string, ruleId: string): readonly PageBlock[] {
  const sections = splitSections(fixture, ruleId)
  const editIndex = sections.findIndex(({ header }) => header === 'edit')
  if (editIndex < 0) return buildRevision(sections)
  const after = buildRevision(sections.slice(editIndex + 1))
  return [
    ...buildRevision(sections.slice(0, editIndex)),
    createTextBlock(after.length > 0 ? 'After the edit:' : 'The edit changes nothing.'),
    ...after,
  ]
}

function splitSections(fixture: string, ruleId: string): Section[] {
  const sections: Section[] = []
  for (const text of fixture.split('\n')) {
    const lines = sections.at(-1)?.lines ?? []
    const match = markLine.exec(text)
    if (text.startsWith('#- ')) sections.push({ header: text.slice(3).trim(), lines: [] })
    else if (!match) lines.push({ text, marks: [] })
    else if (match[6] === ruleId) {
      const marked = lines.pop()
      if (marked) lines.push({ text: marked.text, marks: [...marked.marks, toLineMark(match, marked.text)] })
    }
  }
  return sections
}

/** Carets that touch the comment marker also cover its columns, and `...` extends them to the end of the line. */
function toLineMark(match: RegExpExecArray, markedText: string): LineMark {
  const [, indent = '', commentMarker = '', gap = '', carets = '', toLineEnd] = match
  const caretStart = indent.length + commentMarker.length + gap.length
  const column = gap === '' ? indent.length : caretStart
  return { column, length: (toLineEnd ? markedText.length : caretStart + carets.length) - column }
}

/** Builds the blocks for the sections on one side of `#- edit`. */
function buildRevision(sections: readonly Section[]): PageBlock[] {
  const setup: string[] = []
  const blocks: PageBlock[] = []
  let hasCluster = false
  for (const section of sections) {
    const [directive, value = ''] = section.header.split(': ')
    if (directive === 'cluster') {
      setup.unshift(describeCluster(value))
      hasCluster = true
    } else if (directive === 'mesh')
      setup.push(hasCluster ? 'connected by a full WireGuard mesh' : `a healthy WireGuard mesh of ${value} hosts`)
    else if (directive === 'cassandra') setup.push(`Cassandra ${value}`)
    else if (directive === 'today') setup.push(`checked on ${value}`)
    else if (directive === 'removed') blocks.push(createTextBlock(`\`${value}\` is removed.`))
    else if (directive !== 'isolated' && directive !== 'outside-git') blocks.push(buildFile(section))
  }
  if (setup.length === 0) return blocks
  return [createTextBlock(capitalize(setup.join(', ')) + (blocks[0]?.kind === 'code' ? ', with:' : '.')), ...blocks]
}

/** `size` is datacenters × nodes, such as `2x3`. */
function describeCluster(size: string): string {
  const [datacenters, nodes] = size.split('x').map(Number)
  const nodeCount = pluralize(nodes!, 'node')
  return `a healthy cluster of ${datacenters === 1 ? nodeCount : `${datacenters} datacenters with ${nodeCount} each`}`
}

const languageByExtension: readonly (readonly [RegExp, string])[] = [
  [/\.ya?ml(?:\.j2)?$/, 'yaml'],
  [/\.cql$/, 'sql'],
  [/\.sh$/, 'bash'],
  [/\.(?:conf|properties)$/, 'ini'],
]

function buildFile({ header, lines: allLines }: Section): PageBlock {
  const [, path = header, patch, removedKey] =
    /^(\S+) \((?:just saved|(patch)(?:, without (\w+))?)\)$/.exec(header) ?? []
  const hasText = ({ text }: CodeLine) => text.trim() !== ''
  const lines = allLines.slice(Math.max(0, allLines.findIndex(hasText)), allLines.findLastIndex(hasText) + 1)
  if (removedKey && lines.length === 0) return createTextBlock(`\`${removedKey}\` is removed from \`${path}\`.`)
  const removal = removedKey ? `; \`${removedKey}\` is not set` : ''
  const note = patch ? ` (excerpt${removal})` : ''
  const language = languageByExtension.find(([extension]) => extension.test(path))?.[1] ?? 'text'
  return { kind: 'code', caption: `\`${path}\`${note}`, language, lines }
}
