/**
 * Parser and matcher for .gitignore files. As in git, the last matching pattern decides. Matching time is proportional
 * to the pattern length times the path length.
 */

import { trimEndChars } from '../core/strings/trim.ts'
import { matchesWildcards } from '../core/strings/wildcards.ts'

export interface IgnoreFile {
  /**
   * The folder that contains the file, with `/` separators. It is absolute or relative, like the paths that are
   * matched.
   */
  readonly folder: string
  readonly patterns: readonly IgnorePattern[]
}

interface IgnorePattern {
  readonly negated: boolean
  readonly foldersOnly: boolean
  /** The path segments. `**` matches any number of segments. */
  readonly segments: readonly string[]
}

export function parseIgnoreFile(folder: string, text: string): IgnoreFile {
  const patterns: IgnorePattern[] = []
  for (const line of text.split(/\r?\n/)) {
    let pattern = /\\\s$/.test(line) ? line : trimEndChars(line, ' \t')
    if (pattern === '' || pattern.startsWith('#')) continue
    const negated = pattern.startsWith('!')
    if (negated) pattern = pattern.slice(1)
    const foldersOnly = pattern.endsWith('/')
    if (foldersOnly) pattern = pattern.slice(0, -1)
    const anchored = pattern.includes('/')
    if (pattern.startsWith('/')) pattern = pattern.slice(1)
    if (pattern === '') continue
    patterns.push({ negated, foldersOnly, segments: anchored ? pattern.split('/') : ['**', pattern] })
  }
  return { folder, patterns }
}

/** Checks whether a path is ignored. `ignoreFiles` are the files in its parent folders, outermost first. */
export function isIgnored(path: string, isFolder: boolean, ignoreFiles: readonly IgnoreFile[]): boolean {
  for (let i = ignoreFiles.length - 1; i >= 0; i--) {
    const { folder, patterns } = ignoreFiles[i]!
    const prefix = folder === '' || folder.endsWith('/') ? folder : `${folder}/`
    if (!path.startsWith(prefix)) continue
    const segments = path.slice(prefix.length).split('/')
    for (let p = patterns.length - 1; p >= 0; p--) {
      const pattern = patterns[p]!
      if (pattern.foldersOnly && !isFolder) continue
      if (matchesSegments(pattern.segments, segments)) return !pattern.negated
    }
  }
  return false
}

function matchesSegments(pattern: readonly string[], path: readonly string[]): boolean {
  // Most patterns are a bare name, which only the last segment can match.
  if (pattern.length === 2 && pattern[0] === '**') return matchesSegment(pattern[1]!, path.at(-1)!)
  let patternIndex = 0
  let pathIndex = 0
  let starIndex = -1
  let retryIndex = 0
  while (pathIndex < path.length) {
    if (pattern[patternIndex] === '**') {
      if (patternIndex === pattern.length - 1) return true
      starIndex = patternIndex++
      retryIndex = pathIndex
    } else if (patternIndex < pattern.length && matchesSegment(pattern[patternIndex]!, path[pathIndex]!)) {
      patternIndex++
      pathIndex++
    } else if (starIndex >= 0) {
      patternIndex = starIndex + 1
      pathIndex = ++retryIndex
    } else return false
  }
  while (pattern[patternIndex] === '**' && patternIndex < pattern.length - 1) patternIndex++
  return patternIndex === pattern.length
}

/** Matches one segment against a pattern with `*`, `?`, `[…]` and `\`. */
function matchesSegment(pattern: string, segment: string): boolean {
  return matchesWildcards(pattern, segment, (offset, character) => matchCharacter(pattern, offset, character))
}

/** Returns the number of pattern characters at `offset` that match the character, or 0 if they do not match. */
function matchCharacter(pattern: string, offset: number, character: string): number {
  const token = pattern[offset]!
  if (token === '?') return 1
  if (token === '\\') return pattern[offset + 1] === character ? 2 : 0
  if (token !== '[') return token === character ? 1 : 0
  const close = pattern.indexOf(']', offset + 2)
  if (close < 0) return token === character ? 1 : 0
  let members = pattern.slice(offset + 1, close)
  const negated = members.startsWith('!') || members.startsWith('^')
  if (negated) members = members.slice(1)
  let isMember = false
  for (let i = 0; i < members.length; i++) {
    if (members[i + 1] === '-' && i + 2 < members.length) {
      isMember ||= members[i]! <= character && character <= members[i + 2]!
      i += 2
    } else isMember ||= members[i] === character
  }
  return isMember !== negated ? close - offset + 1 : 0
}
