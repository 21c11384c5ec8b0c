/**
 * Globs of foretell.yaml: `*` and `?` within a folder, `**` across folders, `{name}` for a named part of a folder's or
 * file's name. Matched folder by folder in time that grows with pattern times path, whatever a stranger writes.
 */
import { matchesWildcards } from '../../strings/wildcards.ts'

type Part = { readonly kind: 'text'; readonly sign: string } | { readonly kind: 'any' } | NamedPart
interface NamedPart {
  readonly kind: 'named'
  readonly name: string
}
type Segment = '**' | { readonly text: string; readonly parts: readonly Part[]; readonly isNaming: boolean }

export interface PathPattern {
  readonly segments: readonly Segment[]
}

export function parsePathPattern(pattern: string): PathPattern {
  const words = pattern.replace(/^\.\//, '').replace(/\/$/, '').split('/')
  return { segments: words.map(word => (word === '**' ? word : parseSegment(word))) }
}

function parseSegment(text: string): Segment {
  const parts: Part[] = []
  for (const [sign, name] of text.matchAll(/\{(\w+)\}|\*+|./gs)) {
    if (name !== undefined) parts.push({ kind: 'named', name })
    else parts.push(sign.startsWith('*') ? { kind: 'any' } : { kind: 'text', sign })
  }
  return { text: text.replace(/\*+/g, '*'), parts, isNaming: parts.some(({ kind }) => kind === 'named') }
}

/** What is wrong with a pattern as it stands in foretell.yaml, as what it should be; `names` may stand in braces. */
export function whatPatternTakes(pattern: string, names: readonly string[]): string | undefined {
  const braces =
    names.length === 0
      ? 'one pattern for each, without braces'
      : `{${names.join('} and {')} in braces, * for any other name`
  const wrong: readonly (readonly [boolean, string])[] = [
    [pattern.length > 1000, 'a pattern of at most 1000 characters'],
    [pattern.includes('\\'), 'a pattern with / between folders'],
    [/^(?:\/|[A-Za-z]:)/.test(pattern) || pattern.split('/').includes('..'), 'a pattern below the folder of this file'],
    [pattern.startsWith('!'), 'a pattern of what is meant: nothing is taken out by !'],
    [pattern.replace(/\{(\w+)\}/g, (all, name) => (names.includes(name) ? '' : all)).search(/[{}]/) >= 0, braces],
  ]
  return wrong.find(([isWrong]) => isWrong)?.[1]
}

/** The named parts of a path; undefined when it does not match. A name that stands twice must stand for the same. */
export function namesInPath(pattern: PathPattern, path: string): ReadonlyMap<string, string> | undefined {
  const folders = path.split('/')
  const { segments } = pattern
  const matches = (segment: Segment, folder: string) => segment !== '**' && matchSegment(segment, folder) !== undefined
  const rest = restMatches(segments.length, folders.length, (s, f) => {
    if (segments[s] === '**') return 'any'
    return f < folders.length && matches(segments[s]!, folders[f]!)
  })
  if (!rest(0, 0)) return undefined
  const names = new Map<string, string>()
  let at = 0
  for (const [s, segment] of segments.entries()) {
    if (segment === '**') {
      // As many folders as the rest of the pattern leaves.
      let next = folders.length
      while (!rest(s + 1, next)) next--
      at = next
      continue
    }
    for (const [name, value] of matchSegment(segment, folders[at++]!)!) {
      if ((names.get(name) ?? value) !== value) return undefined
      names.set(name, value)
    }
  }
  return names
}

/**
 * Whether the pattern from one place on matches the path from another on, worked out once for all pairs, from their
 * ends. `fits` answers for one part of each; `any` stands for as many as there are.
 */
function restMatches(
  patternLength: number,
  pathLength: number,
  fits: (inPattern: number, inPath: number) => boolean | 'any',
): (inPattern: number, inPath: number) => boolean {
  const width = pathLength + 1
  const table = new Uint8Array((patternLength + 1) * width)
  table[patternLength * width + pathLength] = 1
  for (let p = patternLength - 1; p >= 0; p--)
    for (let s = pathLength; s >= 0; s--) {
      const fit = fits(p, s)
      const skips =
        fit === 'any' && (table[(p + 1) * width + s] === 1 || (s < pathLength && table[p * width + s + 1] === 1))
      if (skips || (fit === true && s < pathLength && table[(p + 1) * width + s + 1] === 1)) table[p * width + s] = 1
    }
  return (p, s) => table[p * width + s] === 1
}

const noNames: readonly (readonly [string, string])[] = []

/** The named parts of one folder's or file's name; undefined when it does not match. Each takes what it can. */
function matchSegment(
  segment: Exclude<Segment, '**'>,
  word: string,
): readonly (readonly [string, string])[] | undefined {
  const { text, parts, isNaming } = segment
  if (!isNaming) {
    const signsFor = (at: number, character: string) => (text[at] === '?' || text[at] === character ? 1 : 0)
    return matchesWildcards(text, word, signsFor) ? noNames : undefined
  }
  // A named part is one character, then any: it is never empty.
  const steps = parts.flatMap((part): readonly Part[] => (part.kind === 'named' ? [part, { kind: 'any' }] : [part]))
  const rest = restMatches(steps.length, word.length, (s, w) => {
    const step = steps[s]!
    if (step.kind === 'any') return 'any'
    return w < word.length && (step.kind === 'named' || step.sign === '?' || step.sign === word[w])
  })
  return rest(0, 0) ? namesOfSteps(steps, word, rest) : undefined
}

function namesOfSteps(
  steps: readonly Part[],
  word: string,
  rest: (step: number, at: number) => boolean,
): readonly (readonly [string, string])[] {
  const names: (readonly [string, string])[] = []
  let at = 0
  for (const [s, step] of steps.entries()) {
    if (step.kind !== 'any') {
      at++
      continue
    }
    let next = word.length
    while (!rest(s + 1, next)) next--
    const before = steps[s - 1]
    if (before?.kind === 'named') names.push([before.name, word.slice(at - 1, next)])
    at = next
  }
  return names
}

/**
 * Whether a path matches one of the patterns, each relative to `folder`. A pattern without wildcards also matches what
 * lies below it.
 */
export function matchesPattern(path: string, patterns: readonly string[], folder: string): boolean {
  const prefix = folder === '' ? '' : `${folder}/`
  if (!path.startsWith(prefix)) return false
  const relative = path.slice(prefix.length)
  return patterns.some(pattern => {
    const { segments } = parsePathPattern(pattern)
    return (
      namesInPath({ segments }, relative) !== undefined ||
      namesInPath({ segments: [...segments, '**'] }, relative) !== undefined
    )
  })
}
