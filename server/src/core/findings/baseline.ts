/**
 * A baseline: findings that are known and not shown, so that only new ones fail a build. An entry is a finding's
 * identity, so lines may move, words may change and nodes may come without it. JSON: `{"version": 2, "findings": ["id",
 * …]}`, sorted.
 */
import { err, ok, type Result } from '../control-flow/result.ts'
import type { SourceFile } from '../source/source-file.ts'
import { createSpan, type Span } from '../source/span.ts'
import { matchesStarPattern } from '../strings/wildcards.ts'
import type { Finding } from './finding.ts'

const baselineVersion = 2

/** Text of a baseline that knows these findings. */
export function serializeBaseline(findings: readonly Pick<Finding, 'id'>[]): string {
  const ids = [...new Set(findings.map(({ id }) => id))].sort()
  const lines = ids.map(id => `\n    ${JSON.stringify(id)}`)
  return `{\n  "version": ${baselineVersion},\n  "findings": [${lines.join(',')}${lines.length === 0 ? '' : '\n  '}]\n}\n`
}

/** Why a text is no baseline; undefined when it is one. */
export function validateBaseline(text: string): string | undefined {
  const parsed = parseBaseline(text)
  return parsed.ok ? undefined : parsed.error
}

/** An entry of a baseline that knows nothing any more. */
export interface UnusedBaselineEntry {
  readonly rule: string
  readonly span: Span
}

/**
 * The findings that a baseline does not know, and its entries that know nothing. An unreadable baseline knows nothing.
 */
export function applyBaseline<F extends Pick<Finding, 'id'>>(
  findings: readonly F[],
  baseline: SourceFile,
): { readonly shown: readonly F[]; readonly unused: readonly UnusedBaselineEntry[] } {
  const parsed = parseBaseline(baseline.text)
  if (!parsed.ok) return { shown: findings, unused: [] }
  const ids = parsed.value
  const listedIds = new Set(ids)
  const usedIds = new Set(findings.map(({ id }) => id))
  // The star stands for the part in which the names of several nodes differ (thing-names.ts): what is left of a fault
  // of several nodes stays known when it is that of a single one.
  const patterns = ids.filter(id => id.includes('*'))
  const shown = findings.filter(({ id }) => {
    if (listedIds.has(id)) return false
    const matches = patterns.filter(pattern => matchesStarPattern(pattern, id))
    for (const pattern of matches) usedIds.add(pattern)
    return matches.length === 0
  })
  const unusedIds = ids.filter(id => !usedIds.has(id))
  const unused = unusedIds.map(id => ({ rule: id.split(' ')[0]!, span: locateEntry(baseline, id) }))
  return { shown, unused }
}

function parseBaseline(text: string): Result<readonly string[]> {
  let json: unknown
  try {
    json = JSON.parse(text)
  } catch {
    return err('is no JSON')
  }
  const { version: stated, findings } = (json ?? {}) as { version?: unknown; findings?: unknown }
  if (stated === 1) return err('is of an earlier version, which knew findings by their words: write it anew')
  if (stated !== baselineVersion || !Array.isArray(findings)) return err(`is no baseline of version ${baselineVersion}`)
  return ok(findings.filter(id => typeof id === 'string'))
}

/** Where an entry stands, as `writeBaseline` writes it; else the start of the file. */
function locateEntry(baseline: SourceFile, id: string): Span {
  const literal = JSON.stringify(id)
  const start = baseline.text.indexOf(literal)
  if (start < 0) return createSpan(baseline, 0, Math.min(1, baseline.text.length))
  return createSpan(baseline, start, start + literal.length)
}
