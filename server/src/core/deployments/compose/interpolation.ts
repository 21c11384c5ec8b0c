/**
 * Compose variable interpolation: `$NAME`, `${NAME:-default}` and related forms. A variable that has neither a `.env`
 * value nor a default stays as the placeholder `${NAME}`, because the caller's environment may set it.
 */
import {
  concatMappedText,
  createComputedMappedText,
  createInterpolationBudget,
  emptyMappedText,
  findMappedSpan,
  type MappedText,
  sliceMappedText,
} from '../../source/mapped-text.ts'
import type { Span } from '../../source/span.ts'

/** The known variables, by name. */
export type ComposeInterpolationVariables = ReadonlyMap<string, MappedText>

const referencePattern = /\$(?:\$|(?<name>[A-Za-z_]\w*)|\{(?<braced>[A-Za-z_]\w*)(?<sign>:?[-?+])?)/g
const maxDepth = 10

export function interpolateCompose(text: MappedText, environment: ComposeInterpolationVariables): MappedText {
  return interpolate(text, { environment, hasRoom: createInterpolationBudget(text) }, 0)
}

interface InterpolationContext {
  readonly environment: ComposeInterpolationVariables
  readonly hasRoom: (value: MappedText) => boolean
}

function interpolate(text: MappedText, context: InterpolationContext, depth: number): MappedText {
  if (!text.text.includes('$') || depth > maxDepth) return text
  const parts: MappedText[] = []
  let offset = 0
  referencePattern.lastIndex = 0
  for (const match of text.text.matchAll(referencePattern)) {
    const { index, groups = {} } = match
    if (index < offset) continue
    const reference = parseReference(text, match[0], index, groups)
    // An unclosed default extends to the end of the text.
    if (!reference && groups.sign) break
    if (!reference) continue
    parts.push(sliceMappedText(text, offset, index), resolveReference(text, reference, context, depth))
    offset = reference.end
  }
  return concatMappedText([...parts, sliceMappedText(text, offset)])
}

interface VariableReference {
  /** Undefined for `$$`. */
  readonly name: string | undefined
  readonly operator: string
  /** The text after the operator. */
  readonly word: MappedText
  readonly start: number
  readonly end: number
}

function parseReference(
  text: MappedText,
  matched: string,
  index: number,
  { name, braced, sign: operator = '' }: { readonly [group: string]: string | undefined },
): VariableReference | undefined {
  const end = index + matched.length
  if (braced === undefined) return { name, operator: '', word: emptyMappedText, start: index, end }
  if (operator === '' && text.text[end] !== '}') return undefined
  const close = findClosingBrace(text.text, end)
  if (close === undefined) return undefined
  return { name: braced, operator, word: sliceMappedText(text, end, close), start: index, end: close + 1 }
}

function findClosingBrace(text: string, from: number): number | undefined {
  let depth = 1
  for (let offset = from; offset < text.length; offset++) {
    if (text.startsWith('${', offset)) depth++
    else if (text[offset] === '}' && --depth === 0) return offset
  }
  return undefined
}

function resolveReference(
  text: MappedText,
  reference: VariableReference,
  context: InterpolationContext,
  depth: number,
): MappedText {
  const { name, operator, word, start: from, end } = reference
  const source = sliceMappedText(text, from, end)
  const span = findMappedSpan(source)!
  if (name === undefined) return createComputedMappedText('$', span)
  const value = context.environment.get(name)
  const isSet = value !== undefined && !(operator.startsWith(':') && value.text === '')
  const expandWord = () => interpolate(word, context, depth + 1)
  if (operator.endsWith('+') && value !== undefined) return isSet ? expandWord() : emptyMappedText
  if (operator.endsWith('+')) return keepPlaceholder(name, source, span)
  if (isSet) return context.hasRoom(value) ? prependOriginSpan(value, span) : keepPlaceholder(name, source, span)
  if (operator.endsWith('-')) return expandWord()
  return value ?? keepPlaceholder(name, source, span)
}

function keepPlaceholder(name: string, source: MappedText, span: Span): MappedText {
  const placeholder = `\${${name}}`
  return source.text === placeholder ? source : createComputedMappedText(placeholder, span)
}

/** Prepends a span to the origins of a value, to record the reference through which the value is used. */
export function prependOriginSpan(value: MappedText, span: Span): MappedText {
  return {
    text: value.text,
    segments: value.segments.map(segment => ({ ...segment, origins: [span, ...segment.origins] })),
  }
}
