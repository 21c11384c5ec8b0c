/**
 * Excerpts: parts of a file, such as an inventory line, a variable or a service, that keep their identity while their
 * text is unchanged, even when an edit above moves them. Everything computed from an excerpt stays cached.
 *
 * An excerpt is the one cached value that is mutated: reading a new version of its file updates its position. So never
 * cache a span that was resolved through an excerpt, and cache excerpts only in the generational cache. Immutable
 * excerpts would make an edit to a compose file of 300 nodes 13 times as slow (446 ms instead of 34 ms), and an edit to
 * an inventory 2.6 times as slow. Both exceed the limit of test/bench/keystroke-declared.bench.ts.
 */
import type { GenerationalCache } from '../cache/generational-cache.ts'
import { memo } from '../cache/memo.ts'
import type { RenderedFile } from './rendered-file.ts'
import type { SourceFile } from './source-file.ts'
import { type Span, spanOf } from './span.ts'

interface Excerpt extends RenderedFile {
  readonly isExcerpt: true
  pieces: RenderedFile['pieces']
  declaration: Span
}

const keyStart = 'excerpt of '

/**
 * Whether a cache key is that of an excerpt of one of these files. Who reads other texts of them apart may not
 * share their excerpts: these would tell the places of that reading from then on.
 */
export function isExcerptOf(key: string, paths: ReadonlySet<string>): boolean {
  return key.startsWith(keyStart) && paths.has(key.slice(keyStart.length, key.indexOf('\n')))
}

export type Excerpts = (start: number, end: number) => RenderedFile

/**
 * Gives excerpts of one reading of a file; several of equal text are told apart by their order. The file may be an
 * excerpt itself: then `owner` tells its parts from equal ones elsewhere.
 */
export function excerptsOf(file: SourceFile, cache: GenerationalCache, owner = ''): Excerpts {
  const seen = new Map<string, number>()
  return (start, end) => {
    const text = file.text.slice(start, end)
    const count = seen.get(text) ?? 0
    seen.set(text, count + 1)
    const key = `${keyStart}${file.path}\n${count} ${owner}\n${text}`
    const excerpt = cache.getOrCompute(key, [], () => empty(file, text))
    excerpt.declaration = spanOf(file, start, end)
    excerpt.pieces = [{ end: text.length, kind: 'verbatim', from: [excerpt.declaration] }]
    return excerpt
  }
}

function empty({ path }: SourceFile, text: string): Excerpt {
  return { path, text, isExcerpt: true, pieces: [], declaration: spanOf({ path, text }, 0, 0) }
}

/** All of an excerpt, as one place that stays the same object. */
export const wholeExcerpt = memo((excerpt: SourceFile): Span => spanOf(excerpt, 0, excerpt.text.length))
