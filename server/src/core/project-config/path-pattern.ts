/**
 * Glob patterns of foretell.yaml. `*` and `?` match within a path segment, `**` matches across folders, and `{name}`
 * captures part of a folder or file name.
 *
 * Matching uses dynamic programming, segment by segment. It takes O(pattern length × path length) time even for
 * untrusted patterns.
 */
import { matchesWildcards } from '../strings/wildcards.ts'

type SegmentPart = { readonly kind: 'text'; readonly char: string } | { readonly kind: 'any' } | CapturePart
interface CapturePart {
  readonly kind: 'named'
  readonly name: string
}
type Segment = '**' | { readonly text: string; readonly parts: readonly SegmentPart[]; readonly hasCaptures: boolean }

export interface ConfigGlobPattern {
  readonly segments: readonly Segment[]
}

export function parsePathPattern(pattern: string): ConfigGlobPattern {
  const texts = pattern.replace(/^\.\//, '').replace(/\/$/, '').split('/')
  return { segments: texts.map(text => (text === '**' ? text : parseSegment(text))) }
}

function parseSegment(text: string): Segment {
  const parts: SegmentPart[] = []
  for (const [char, name] of text.matchAll(/\{(\w+)\}|\*+|./gs)) {
    if (name !== undefined) parts.push({ kind: 'named', name })
    else parts.push(char.startsWith('*') ? { kind: 'any' } : { kind: 'text', char })
  }
  return { text: text.replace(/\*+/g, '*'), parts, hasCaptures: parts.some(({ kind }) => kind === 'named') }
}

/**
 * Validates a pattern from foretell.yaml. If it is invalid, returns a description of what is expected. `names` lists
 * the names that may appear in braces.
 */
export function validatePathPattern(pattern: string, names: readonly string[]): string | undefined {
  const bracesMessage =
    names.length === 0
      ? 'a pattern without braces, and list each alternative as a separate pattern'
      : `only {${names.join('} and {')}} in braces, and * for any other name`
  const checks: readonly (readonly [boolean, string])[] = [
    [pattern.length > 1000, 'a pattern of at most 1000 characters'],
    [pattern.includes('\\'), 'a pattern with / between folders'],
    [
      /^(?:\/|[A-Za-z]:)/.test(pattern) || pattern.split('/').includes('..'),
      'a relative pattern inside the folder of this file',
    ],
    [pattern.startsWith('!'), 'a pattern without a leading !, because negation is not supported'],
    [
      pattern.replace(/\{(\w+)\}/g, (match, name) => (names.includes(name) ? '' : match)).search(/[{}]/) >= 0,
      bracesMessage,
    ],
  ]
  return checks.find(([isInvalid]) => isInvalid)?.[1]
}

/**
 * Matches a path and returns its captures, or undefined if it does not match. A name that occurs twice must capture the
 * same text.
 */
export function matchConfigGlobPattern(
  pattern: ConfigGlobPattern,
  path: string,
): ReadonlyMap<string, string> | undefined {
  const folders = path.split('/')
  const { segments } = pattern
  const matches = (segment: Segment, folder: string) => segment !== '**' && matchSegment(segment, folder) !== undefined
  const suffixMatches = computeSuffixMatches(segments.length, folders.length, (s, f) => {
    if (segments[s] === '**') return 'any'
    return f < folders.length && matches(segments[s]!, folders[f]!)
  })
  if (!suffixMatches(0, 0)) return undefined
  const captures = new Map<string, string>()
  let position = 0
  for (const [s, segment] of segments.entries()) {
    if (segment === '**') {
      // Consume as many folders as the rest of the pattern allows.
      let next = folders.length
      while (!suffixMatches(s + 1, next)) next--
      position = next
      continue
    }
    for (const [name, value] of matchSegment(segment, folders[position++]!)!) {
      if ((captures.get(name) ?? value) !== value) return undefined
      captures.set(name, value)
    }
  }
  return captures
}

/**
 * Computes, for every pair of positions, whether the rest of the pattern matches the rest of the path. The table is
 * filled backward from the ends. `matchesAt` compares one element of each, and returns `any` for a wildcard that
 * matches any number of elements.
 */
function computeSuffixMatches(
  patternLength: number,
  pathLength: number,
  matchesAt: (patternIndex: number, pathIndex: number) => boolean | 'any',
): (patternIndex: number, pathIndex: number) => boolean {
  const width = pathLength + 1
  const table = new Uint8Array((patternLength + 1) * width)
  table[patternLength * width + pathLength] = 1
  for (let p = patternLength - 1; p >= 0; p--)
    for (let s = pathLength; s >= 0; s--) {
      const match = matchesAt(p, s)
      const matchesWildcard =
        match === 'any' && (table[(p + 1) * width + s] === 1 || (s < pathLength && table[p * width + s + 1] === 1))
      if (matchesWildcard || (match === true && s < pathLength && table[(p + 1) * width + s + 1] === 1))
        table[p * width + s] = 1
    }
  return (p, s) => table[p * width + s] === 1
}

const noCaptures: readonly (readonly [string, string])[] = []

/** Matches one folder or file name and returns its captures, or undefined if it does not match. Captures are greedy. */
function matchSegment(
  segment: Exclude<Segment, '**'>,
  pathSegment: string,
): readonly (readonly [string, string])[] | undefined {
  const { text, parts, hasCaptures } = segment
  if (!hasCaptures) {
    const getMatchLength = (position: number, character: string) =>
      text[position] === '?' || text[position] === character ? 1 : 0
    return matchesWildcards(text, pathSegment, getMatchLength) ? noCaptures : undefined
  }
  // A capture is one character followed by a wildcard, so it is never empty.
  const steps = parts.flatMap((part): readonly SegmentPart[] =>
    part.kind === 'named' ? [part, { kind: 'any' }] : [part],
  )
  const suffixMatches = computeSuffixMatches(steps.length, pathSegment.length, (s, w) => {
    const step = steps[s]!
    if (step.kind === 'any') return 'any'
    return w < pathSegment.length && (step.kind === 'named' || step.char === '?' || step.char === pathSegment[w])
  })
  return suffixMatches(0, 0) ? extractCaptures(steps, pathSegment, suffixMatches) : undefined
}

function extractCaptures(
  steps: readonly SegmentPart[],
  pathSegment: string,
  suffixMatches: (step: number, position: number) => boolean,
): readonly (readonly [string, string])[] {
  const captures: (readonly [string, string])[] = []
  let position = 0
  for (const [s, step] of steps.entries()) {
    if (step.kind !== 'any') {
      position++
      continue
    }
    let next = pathSegment.length
    while (!suffixMatches(s + 1, next)) next--
    const previous = steps[s - 1]
    if (previous?.kind === 'named') captures.push([previous.name, pathSegment.slice(position - 1, next)])
    position = next
  }
  return captures
}

/**
 * Checks whether a path matches one of the patterns, each relative to `folder`. A pattern without wildcards also
 * matches everything below it.
 */
export function matchesAnyPathPattern(path: string, patterns: readonly string[], folder: string): boolean {
  const prefix = folder === '' ? '' : `${folder}/`
  if (!path.startsWith(prefix)) return false
  const relative = path.slice(prefix.length)
  return patterns.some(pattern => {
    const { segments } = parsePathPattern(pattern)
    return (
      matchConfigGlobPattern({ segments }, relative) !== undefined ||
      matchConfigGlobPattern({ segments: [...segments, '**'] }, relative) !== undefined
    )
  })
}
