/** Outlines of line-based files: scripts, templates, properties, variables, inventories and WireGuard files. */
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, getSpanText, type Span } from '../../source/span.ts'
import { parseUnitFile } from '../../syntax/network-config/unit-file.ts'
import { createLeafPart, createParentPart, type Outline, type OutlinePart } from './outline.ts'

interface Line {
  readonly text: string
  readonly span: Span
}

/** Lists the lines of a span without comments and surrounding whitespace. */
function listCodeLines(source: Span, commentStarts: string): readonly Line[] {
  return [...getSpanText(source).matchAll(/\S[^\r\n]*/g)].flatMap(({ 0: line, index }) => {
    // A template runs its control statements even inside a comment.
    const hasStatement = line.includes('{%') || line.includes('<%')
    if (commentStarts.includes(line[0]!) && !line.startsWith('#!') && !hasStatement) return []
    const text = (hasStatement ? line : stripTrailingComment(line)).trimEnd()
    const start = source.start + index
    return { text, span: createSpan(source.file, start, start + text.length) }
  })
}

function stripTrailingComment(line: string): string {
  let quote: string | undefined
  for (let index = 0; index < line.length; index++) {
    const character = line[index]!
    if (character === quote) quote = undefined
    else if (quote === undefined && (character === '"' || character === "'")) quote = character
    else if (quote === undefined && character === '#' && /\s/.test(line[index - 1] ?? '')) return line.slice(0, index)
  }
  return line
}

/** Outlines a script or a template, in which the order of lines matters. */
export function outlineLines(source: Span, keepsIndentation = false): Outline {
  const getIndentation = ({ file, start }: Span) => file.text.slice(file.text.lastIndexOf('\n', start) + 1, start)
  const parts = listCodeLines(source, '#').map(({ text, span }) =>
    createLeafPart(getFirstWord(text), keepsIndentation ? getIndentation(span) + text : text, span),
  )
  return { parts, isOrdered: true }
}

const getFirstWord = (text: string): string => /^[^\s=:]*/.exec(text)![0]

/** Outlines lines of the form `key=value`, in which only the last line of each key counts. */
export function outlineAssignments(source: Span): Outline {
  const parts = listCodeLines(source, '#!').map(({ text, span }) => toAssignment(text.replace(/^export\s+/, ''), span))
  return { parts: [...new Map(parts.map(part => [part.key, part])).values()], isOrdered: false }
}

function toAssignment(text: string, span: Span): OutlinePart {
  const key = getFirstWord(text)
  const value = text.slice(key.length).trimStart().replace(/^[=:]/, '').trimStart()
  return createLeafPart(key, value, span)
}

/** Outlines an INI inventory. The key of a section is its header without brackets. */
export function outlineInventory(source: Span): Outline {
  return outlineSections(listCodeLines(source, '#;'), ({ text, span }) => toAssignment(text.replace(/\s+/g, ' '), span))
}

/** Outlines a WireGuard file. Keys ignore case, and whitespace matters only in hooks. */
export function outlineWireGuard(source: Span): Outline {
  return outlineSections(listCodeLines(source, '#'), ({ text, span }) => {
    const key = getFirstWord(text).toLowerCase()
    const value = text
      .slice(text.indexOf('=') + 1)
      .split('#')[0]!
      .trim()
    const isHook = /^(?:pre|post)(?:up|down)$/.test(key)
    return createLeafPart(key, isHook ? value : value.replace(/\s/g, '').split(',').sort().join(), span)
  })
}

/** Outlines a file of systemd, in which case matters and a comment must have a line of its own. */
export function outlineUnitFile(file: SourceFile): Outline {
  const parts = parseUnitFile(file).sections.map(({ name, header, entries, invalidLines }) => {
    const leaves = entries.map(({ key, keySpan, value, valueSpan }) => {
      const normalized = key === 'AllowedIPs' ? value.split(/[\s,]/).filter(Boolean).sort().join() : value
      return createLeafPart(key, normalized, createSpan(file, keySpan.start, valueSpan.end))
    })
    const children = [...leaves, ...invalidLines.map(span => createLeafPart('', getSpanText(span), span))]
    const span = createSpan(file, header.start, (leaves.at(-1)?.span ?? header).end)
    return createParentPart(name, { parts: children, isOrdered: false }, span)
  })
  return { parts, isOrdered: false }
}

function outlineSections(lines: readonly Line[], toPart: (line: Line) => OutlinePart): Outline {
  const sections: { readonly header: Line | undefined; readonly parts: OutlinePart[] }[] = [
    { header: undefined, parts: [] },
  ]
  for (const line of lines) {
    if (line.text.startsWith('[') && line.text.endsWith(']')) sections.push({ header: line, parts: [] })
    else sections.at(-1)!.parts.push(toPart(line))
  }
  const parts = sections.flatMap(({ header, parts }) => {
    const first = header?.span ?? parts[0]?.span
    if (!first) return []
    const span = createSpan(first.file, first.start, (parts.at(-1)?.span ?? first).end)
    return createParentPart(header?.text.slice(1, -1) ?? '', { parts, isOrdered: false }, span)
  })
  return { parts, isOrdered: false }
}
