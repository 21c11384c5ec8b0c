/**
 * A baseline: findings that are known and not shown, so that only new ones fail a build. An entry is a finding's
 * identity, so lines may move, words may change and nodes may come without it. JSON: `{"version": 2, "findings": ["id",
 * …]}`, sorted.
 */
import { err, ok, type Result } from '../control-flow/result.ts'
import type { SourceFile } from '../source/source-file.ts'
import { type Span, spanOf } from '../source/span.ts'
import { matchesStars } from '../strings/wildcards.ts'
import type { Finding } from './finding.ts'

const version = 2

/** Text of a baseline that knows these findings. */
export function writeBaseline(findings: readonly Pick<Finding, 'id'>[]): string {
  const ids = [...new Set(findings.map(({ id }) => id))].sort()
  const lines = ids.map(id => `\n    ${JSON.stringify(id)}`)
  return `{\n  "version": ${version},\n  "findings": [${lines.join(',')}${lines.length === 0 ? '' : '\n  '}]\n}\n`
}

/** Why a text is no baseline; undefined when it is one. */
export function baselineProblem(text: string): string | undefined {
  const read = parseBaseline(text)
  return read.ok ? undefined : read.error
}

/** An entry of a baseline that knows nothing any more. */
export interface NeedlessEntry {
  readonly rule: string
  readonly at: Span
}

/**
 * The findings that a baseline does not know, and its entries that know nothing. An unreadable baseline knows nothing.
 */
export function applyBaseline<F extends Pick<Finding, 'id'>>(
  findings: readonly F[],
  baseline: SourceFile,
): { readonly shown: readonly F[]; readonly needless: readonly NeedlessEntry[] } {
  const parsed = parseBaseline(baseline.text)
  if (!parsed.ok) return { shown: findings, needless: [] }
  const ids = parsed.value
  const known = new Set(ids)
  const found = new Set(findings.map(({ id }) => id))
  // The star stands for the part in which the names of several nodes differ (thing-names.ts): what is left of a fault
  // of several nodes stays known when it is that of a single one.
  const starred = ids.filter(id => id.includes('*'))
  const shown = findings.filter(({ id }) => {
    if (known.has(id)) return false
    const wider = starred.filter(one => matchesStars(one, id))
    for (const one of wider) found.add(one)
    return wider.length === 0
  })
  const left = ids.filter(id => !found.has(id))
  const needless = left.map(id => ({ rule: id.split(' ')[0]!, at: placeOf(baseline, id) }))
  return { shown, needless }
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
  if (stated !== version || !Array.isArray(findings)) return err(`is no baseline of version ${version}`)
  return ok(findings.filter(id => typeof id === 'string'))
}

/** Where an entry stands, as `writeBaseline` writes it; else the start of the file. */
function placeOf(baseline: SourceFile, id: string): Span {
  const words = JSON.stringify(id)
  const start = baseline.text.indexOf(words)
  if (start < 0) return spanOf(baseline, 0, Math.min(1, baseline.text.length))
  return spanOf(baseline, start, start + words.length)
}
