/** The files that tasks write to a host, and how the results of alternative tasks are combined. */

import { defaultRackdcText } from '../../../catalog/default-config-files.ts'
import {
  createRenderedFileBuilder,
  type RenderedFile,
  type RenderedFileSegment,
} from '../../../source/rendered-file.ts'
import { createSpan, type Span } from '../../../source/span.ts'
import type { SkippedInput } from '../../skipped-input.ts'
import type { JinjaStringValue } from '../jinja/value.ts'
import type { AnsibleDestinationFile, AnsibleDestinationKind } from './target-file.ts'

export interface AnsibleHostFile {
  readonly target: AnsibleDestinationFile
  /** The task that last changed the file. */
  readonly span: Span
  /**
   * `written`: a task wrote the whole file. `edited`: tasks changed lines of a file that a package installs.
   * `touched`: only a command or an unknown module named the file. `deleted`: a task removed it.
   */
  readonly origin: 'written' | 'edited' | 'touched' | 'deleted'
  /** The content is that of the package's own file, with the edits of the tasks. */
  readonly isStock?: boolean
  /** Undefined if nothing is known about the content. */
  readonly file?: RenderedFile | undefined
  /** The path of the template or copied file. */
  readonly source?: string | undefined
  readonly gaps: readonly SkippedInput[]
  /** For cassandra.yaml and WireGuard files, the variables that describe the host when the file is written. */
  readonly node?: { readonly version: JinjaStringValue | undefined; readonly address: string | undefined } | undefined
}

export type FileLocation = Pick<RenderedFile, 'path' | 'declaration'>

/** A line that stands for any number of unknown lines. */
export const unknownLines = '{{ unknown }}\n'

/** Creates a file in which any setting may have any value. */
export function createUnknownFile(
  kind: AnsibleDestinationKind,
  span: Span,
  { path, declaration }: FileLocation,
): RenderedFile {
  const output = createRenderedFileBuilder()
  output.appendComputed(`${kind === 'wireguard' ? '[Interface]\nAddress = {{ unknown }}\n' : ''}${unknownLines}`, span)
  return output.build(path, declaration)
}

/** Replaces the text between two offsets. */
export interface FileSplice {
  readonly start: number
  readonly end: number
  readonly parts: readonly JinjaStringValue[]
}

/** Applies sorted splices to a file. The rest keeps its origins, and new text without a span comes from `task`. */
export function spliceFile(file: RenderedFile, splices: readonly FileSplice[], task: Span): RenderedFile {
  if (splices.length === 0) return file

  const segments: RenderedFileSegment[] = []
  let text = ''
  const append = (part: string, kind: RenderedFileSegment['kind'], origins: RenderedFileSegment['origins']) => {
    text += part
    if (part !== '') segments.push({ end: text.length, kind, origins })
  }

  let index = 0
  const keep = (from: number, to: number) => {
    for (; index < file.segments.length; index++) {
      const { end, kind, origins } = file.segments[index]!
      const start = file.segments[index - 1]?.end ?? 0
      const [keptStart, keptEnd] = [Math.max(from, start), Math.min(to, end)]
      const isCut = kind === 'verbatim' && keptEnd - keptStart < end - start
      if (keptStart < keptEnd)
        append(
          file.text.slice(keptStart, keptEnd),
          kind,
          isCut ? narrow(origins, keptStart - start, keptEnd - start) : origins,
        )
      if (end > to) return
    }
  }

  let position = 0
  for (const { start, end, parts } of splices) {
    keep(position, start)
    for (const { text: part, span = task } of parts.flatMap(value => value.parts ?? [value])) {
      const isVerbatim = span.end - span.start === part.length && span.file.text.startsWith(part, span.start)
      append(part, isVerbatim ? 'verbatim' : 'made', [span])
    }
    position = end
  }

  keep(position, file.text.length)
  return { path: file.path, declaration: file.declaration, text, segments }
}

function narrow(origins: RenderedFileSegment['origins'], from: number, to: number): RenderedFileSegment['origins'] {
  const { file, start } = origins.at(-1)!
  const [first, ...rest] = [...origins.slice(0, -1), createSpan(file, start + from, start + to)]
  return [first!, ...rest]
}

/** A top-level setting with its nested lines. */
interface SettingBlock {
  readonly key: string
  readonly start: number
  end: number
  /** The text without comments and blank lines. */
  content: string
}

function listSettingBlocks(text: string): readonly SettingBlock[] {
  const blocks: SettingBlock[] = []
  for (const { 0: line, index } of text.matchAll(/[^\n]+\n?/g)) {
    if (/^\s*(?:#|$)/.test(line)) continue
    const last = blocks.at(-1)
    if (last && /^[\s-]/.test(line)) {
      last.end = index + line.length
      last.content += `\n${line.trimEnd()}`
    } else
      blocks.push({ key: /^[^\s:=]*/.exec(line)![0], start: index, end: index + line.length, content: line.trimEnd() })
  }
  return blocks
}

export const isStockRackdcLine = (line: string): boolean => line !== '' && defaultRackdcText.split('\n').includes(line)

/** The kinds of files that consist of independent settings. */
export const hasKeyedSettings = (kind: AnsibleDestinationKind): boolean => ['yaml', 'rackdc', 'topology'].includes(kind)

/**
 * Combines two contents that a file may have. The settings on which they agree are kept, and all others are unknown.
 * Returns `base` itself if they agree on everything. If `other` only edits a file, just the settings that it sets
 * count.
 */
export function mergeAlternatives(base: AnsibleHostFile, other: AnsibleHostFile): AnsibleHostFile {
  const { file, target } = base
  if (!file || file.text === other.file?.text) return base
  const isEdit = base.origin === 'written' && other.origin !== 'written'
  if (!other.file || !hasKeyedSettings(target.kind)) return isEdit ? { ...base } : { ...base, file: undefined }
  const isUntouched = ({ content }: SettingBlock) => isEdit && other.isStock && isStockRackdcLine(content)
  const blocks = listSettingBlocks(file.text)
  const otherBlocks = listSettingBlocks(other.file.text).filter(block => !isUntouched(block))
  const listMissing = (from: readonly SettingBlock[], to: readonly SettingBlock[]) => {
    const contents = new Set(to.map(({ content }) => content))
    return from.filter(({ content }) => !contents.has(content)).map(({ key }) => key)
  }
  const differingKeys = new Set([
    ...listMissing(otherBlocks, blocks),
    ...(isEdit ? [] : listMissing(blocks, otherBlocks)),
  ])
  if (differingKeys.size === 0) return base
  // The blocks do not show which branch of an undecided statement they are in.
  if ([...differingKeys].some(key => key.startsWith('{%'))) return { ...base, file: undefined }
  const removals = blocks
    .filter(({ key }) => differingKeys.has(key))
    .map(({ start, end }) => ({ start, end, parts: [] }))
  const end = file.text.length
  const placeholder: FileSplice = { start: end, end, parts: [{ kind: 'text', text: `\n${unknownLines}` }] }
  return { ...base, file: spliceFile(file, [...removals, placeholder], other.span) }
}
