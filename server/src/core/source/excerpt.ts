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
import { memoize } from '../cache/memo.ts'
import type { RenderedFile } from './rendered-file.ts'
import type { SourceFile } from './source-file.ts'
import { createSpan, type Span } from './span.ts'

interface Excerpt extends RenderedFile {
  readonly isExcerpt: true
  segments: RenderedFile['segments']
  declaration: Span
}

const keyPrefix = 'excerpt of '

/**
 * Whether a cache key is that of an excerpt of one of these files. Who reads other texts of them apart may not
 * share their excerpts: these would tell the places of that reading from then on.
 */
export function isExcerptKey(key: string, paths: ReadonlySet<string>): boolean {
  return key.startsWith(keyPrefix) && paths.has(key.slice(keyPrefix.length, key.indexOf('\n')))
}

export type ExcerptFactory = (start: number, end: number) => RenderedFile

/**
 * Gives excerpts of one reading of a file; several of equal text are told apart by their order. The file may be an
 * excerpt itself: then `owner` tells its parts from equal ones elsewhere.
 */
export function createExcerptFactory(file: SourceFile, cache: GenerationalCache, owner = ''): ExcerptFactory {
  const countByText = new Map<string, number>()
  return (start, end) => {
    const text = file.text.slice(start, end)
    const count = countByText.get(text) ?? 0
    countByText.set(text, count + 1)
    const key = `${keyPrefix}${file.path}\n${count} ${owner}\n${text}`
    const excerpt = cache.getOrCompute(key, [], () => createUnmappedExcerpt(file, text))
    excerpt.declaration = createSpan(file, start, end)
    excerpt.segments = [{ end: text.length, kind: 'verbatim', origins: [excerpt.declaration] }]
    return excerpt
  }
}

function createUnmappedExcerpt({ path }: SourceFile, text: string): Excerpt {
  return { path, text, isExcerpt: true, segments: [], declaration: createSpan({ path, text }, 0, 0) }
}

/** All of an excerpt, as one place that stays the same object. */
export const getExcerptSpan = memoize((excerpt: SourceFile): Span => createSpan(excerpt, 0, excerpt.text.length))
