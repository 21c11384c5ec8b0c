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
import { memoize } from '../cache/memoize.ts'
import { isRendered, type RenderedFile } from './rendered-file.ts'
import type { SourceFile } from './source-file.ts'
import { createSpan, type Span } from './span.ts'

interface Excerpt extends RenderedFile {
  readonly isExcerpt: true
  segments: RenderedFile['segments']
  declaration: Span
}

/** A cache moves only the excerpts that it has created. Those that a fork inherits are still in use elsewhere. */
const getOwnExcerpts = memoize((_cache: GenerationalCache) => new WeakSet<Excerpt>())

/** The files and excerpts from which a cache has moved a part to another text. */
const getVacated = memoize((_cache: GenerationalCache) => new WeakSet<SourceFile>())

/**
 * An undo brings back a file whose excerpts an abandoned build may have moved. What is cached for it would then point
 * into the undone text, so it gets a new identity.
 */
export const renewIfVacated = (file: SourceFile, cache: GenerationalCache): SourceFile =>
  getVacated(cache).has(file) ? { ...file } : file

function vacate(file: SourceFile, cache: GenerationalCache): void {
  getVacated(cache).add(file)
  if (isRendered(file)) vacate(file.declaration.file, cache)
}

/** Returns the excerpt between two offsets of a file. */
export type ExcerptFactory = (start: number, end: number) => RenderedFile

/**
 * Creates the excerpt factory for one parse of a file. Excerpts with equal text are distinguished by their order. If
 * the file is itself an excerpt, `owner` distinguishes its parts from equal parts elsewhere.
 */
export function createExcerptFactory(file: SourceFile, cache: GenerationalCache, owner = ''): ExcerptFactory {
  const countByText = new Map<string, number>()
  return (start, end) => {
    const text = file.text.slice(start, end)
    const count = countByText.get(text) ?? 0
    countByText.set(text, count + 1)

    const own = getOwnExcerpts(cache)
    const create = (): Excerpt => {
      const created = createUnmappedExcerpt(file, text)
      own.add(created)
      return created
    }
    const isUsable = (cached: Excerpt): boolean =>
      own.has(cached)
        ? !getVacated(cache).has(cached)
        : cached.declaration.file === file && cached.declaration.start === start

    const excerpt = cache.getOrCompute(`excerpt of ${file.path}\n${count} ${owner}\n${text}`, [], create, isUsable)
    if (excerpt.declaration.file !== file) vacate(excerpt.declaration.file, cache)
    excerpt.declaration = createSpan(file, start, end)
    excerpt.segments = [{ end: text.length, kind: 'verbatim', origins: [excerpt.declaration] }]
    return excerpt
  }
}

function createUnmappedExcerpt(file: SourceFile, text: string): Excerpt {
  return { path: file.path, text, isExcerpt: true, segments: [], declaration: createSpan(file, 0, 0) }
}

/** Returns the span of a whole excerpt, always as the same object. */
export const getExcerptSpan = memoize((excerpt: SourceFile): Span => createSpan(excerpt, 0, excerpt.text.length))
