/**
 * Reads, writes and applies a baseline: a list of known findings that are hidden, so that only new findings fail a
 * build.
 *
 * Each entry is a finding id, so it stays valid when lines move, messages change or nodes are added. The file is JSON
 * with sorted ids: `{"version": 2, "findings": ["id", …]}`.
 */
import { err, ok, type Result } from '../control-flow/result.ts'
import type { SourceFile } from '../source/source-file.ts'
import { createSpan, type Span } from '../source/span.ts'
import { matchesStarPattern } from '../strings/wildcards.ts'
import type { Finding } from './finding.ts'

const baselineVersion = 2

/** Returns the text of a baseline that lists these findings. */
export function serializeBaseline(findings: readonly Pick<Finding, 'id'>[]): string {
  const ids = [...new Set(findings.map(({ id }) => id))].sort()
  const lines = ids.map(id => `\n    ${JSON.stringify(id)}`)
  return `{\n  "version": ${baselineVersion},\n  "findings": [${lines.join(',')}${lines.length === 0 ? '' : '\n  '}]\n}\n`
}

/** Returns the reason why a text is not a valid baseline, or undefined if it is valid. */
export function validateBaseline(text: string): string | undefined {
  const parsed = parseBaseline(text)
  return parsed.ok ? undefined : parsed.error
}

/** A baseline entry that no longer matches any finding. */
export interface UnusedBaselineEntry {
  readonly rule: string
  readonly span: Span
}

/**
 * Returns the findings that the baseline does not list, and the entries that match no finding. An invalid baseline
 * hides nothing.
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
  // A `*` stands for the part in which the names of several nodes differ (see entity-names.ts). A finding that covered
  // several nodes therefore stays hidden when only one of them still has the problem.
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
    return err('is not valid JSON')
  }
  const { version: stated, findings } = (json ?? {}) as { version?: unknown; findings?: unknown }
  if (stated === 1)
    return err('has an old format that identified findings by their messages. Create it again with --update-baseline')
  if (stated !== baselineVersion || !Array.isArray(findings))
    return err(`is not a baseline file (format version ${baselineVersion})`)
  return ok(findings.filter(id => typeof id === 'string'))
}

/** Returns the span of an entry as `serializeBaseline` writes it, or else the start of the file. */
function locateEntry(baseline: SourceFile, id: string): Span {
  const literal = JSON.stringify(id)
  const start = baseline.text.indexOf(literal)
  if (start < 0) return createSpan(baseline, 0, Math.min(1, baseline.text.length))
  return createSpan(baseline, start, start + literal.length)
}
