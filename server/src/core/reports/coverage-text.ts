/**
 * The text for coverage: the list of what was not analyzed, and every sentence that says that all is well. No other
 * module words an all-clear, so none can be printed for an incomplete analysis.
 */

import { groupBy } from '../collections/group-by.ts'
import { sumBy } from '../collections/lists.ts'
import { nameCommand } from '../format/commands.ts'
import { joinSentences, msg } from '../format/message-template.ts'
import { renderOn, type Surface } from '../format/text.ts'
import { formatList } from '../format/text-format.ts'
import {
  type Aspect,
  type Coverage,
  listGapsAffecting,
  type NotAnalyzed,
  outageAspects,
} from '../source/not-analyzed.ts'
import { buildReportListBlock, noClusterText, type ReportBlock, renderMarkdown } from './document.ts'

/** A result without problems. `scope` is what was checked, and `claim` is what the simulation of a plan showed. */
export type CleanResult =
  | { readonly kind: 'no-findings'; readonly scope: string }
  /** If it `isPartial`, some files could not be compared. */
  | { readonly kind: 'no-changes'; readonly isPartial?: boolean }
  | { readonly kind: 'no-new-findings' }
  | { readonly kind: 'safe-plan'; readonly claim: string }

/** Returns the all-clear for a result without problems. If the coverage is incomplete, says that instead. */
export function formatAllClear(result: CleanResult, coverage: Coverage): string {
  const files = countFiles(
    result.kind === 'safe-plan' ? listGapsAffecting(coverage, outageAspects) : coverage.notAnalyzed,
  )
  switch (result.kind) {
    case 'no-findings':
      return coverage.complete
        ? `No problems found in ${result.scope}.`
        : msg`The check is incomplete because ${files} [file was|files were] not fully analyzed. Foretell found nothing wrong in what it could read.`
    case 'no-changes':
    case 'no-new-findings':
      if (!coverage.complete)
        return msg`Review this edit yourself, because ${files} [file was|files were] not fully analyzed.`
      if (result.kind === 'no-new-findings') return 'No new errors or warnings.'
      return result.isPartial
        ? 'No changes in the files that could be compared.'
        : 'No changes to cluster configuration.'
    case 'safe-plan':
      return files === 0
        ? result.claim
        : msg`This plan could not be verified, because ${files} [file was|files were] not fully analyzed.`
  }
}

const countFiles = (entries: readonly NotAnalyzed[]): number => new Set(entries.map(({ file }) => file)).size

/** Returns the warning that precedes the results of a simulation, or undefined if no entry can change them. */
export function formatCoverageWarning(
  coverage: Coverage,
  aspects: readonly Aspect[] = outageAspects,
): string | undefined {
  const files = countFiles(listGapsAffecting(coverage, aspects))
  if (files === 0) return undefined
  return msg`These results may be wrong, because ${files} [file was|files were] not fully analyzed.`
}

/** Says that saved output affects a result, because a file that someone committed does so for everyone. */
export function formatSavedOutputNotes(
  paths: readonly string[],
  formatPath: (path: string) => string,
): readonly string[] {
  if (paths.length === 0) return []
  return [`This result also uses the saved output in ${formatList(paths.map(formatPath))}, which may be out of date.`]
}

export const notAnalyzedHeading = 'Not analyzed'

export function formatNotAnalyzedLocation({ file, line }: NotAnalyzed): string {
  return line === undefined ? file : `${file}:${line}`
}

const maxGroups = 5

export const listAllEditsCommand = 'foretell diff --format json'

interface ComparedCoverage {
  readonly coverage: Coverage
  readonly touched: Coverage
  /** These files have a note of their own. */
  readonly withoutBase: readonly { readonly path: string }[]
}

/** Sums up the gaps of a comparison that its edit did not touch. */
export function formatUntouchedNotes(
  { coverage, touched, withoutBase }: ComparedCoverage,
  surface: Surface = 'terminal',
): readonly string[] {
  const unnamed = coverage.notAnalyzed.filter(({ file }) => !withoutBase.some(({ path }) => path === file))
  const files = countFiles(unnamed) - countFiles(touched.notAnalyzed)
  return files > 0
    ? [
        msg`As before, ${files} unedited [file was|files were] not fully analyzed. See ${renderOn(surface, nameCommand('nodes'))}.`,
      ]
    : []
}

/** Formats one line per reason, for the first few reasons. `listAllCommand` is the command that prints the rest. */
export function summarizeNotAnalyzed(
  { notAnalyzed }: Coverage,
  surface: Surface = 'terminal',
  listAllCommand = 'foretell nodes',
): readonly string[] {
  const groups = [...groupBy(notAnalyzed, ({ reason }) => reason)]
  const lines = groups
    .slice(0, maxGroups)
    .map(([reason, entries]) => `${formatList(entries.map(formatNotAnalyzedLocation))}: ${reason}`)
  const omitted = sumBy(groups.slice(maxGroups), ([, entries]) => entries.length)
  const offer = surface === 'terminal' && `Run \`${listAllCommand}\` to list all.`
  return omitted > 0 ? [...lines, joinSentences(`${omitted} more.`, offer)] : lines
}

/** Formats one line per reason, with all its locations. */
export function listNotAnalyzed({ notAnalyzed }: Coverage): readonly string[] {
  return [...groupBy(notAnalyzed, ({ reason }) => reason)].map(
    ([reason, entries]) => `${formatList(entries.map(formatNotAnalyzedLocation), entries.length)}: ${reason}`,
  )
}

/** Builds the block that ends a report, or no block if the coverage is complete. */
export function buildCoverageBlocks(
  coverage: Coverage,
  surface?: Surface,
  listAllCommand?: string,
): readonly ReportBlock[] {
  return buildReportListBlock(notAnalyzedHeading, summarizeNotAnalyzed(coverage, surface, listAllCommand))
}

/**
 * Renders the section that ends a Markdown page, after an empty line. Returns an empty string for complete coverage.
 */
export function renderCoverageMarkdown(coverage: Coverage, surface?: Surface, listAllCommand?: string): string {
  return coverage.complete ? '' : `\n${renderMarkdown(buildCoverageBlocks(coverage, surface, listAllCommand))}`
}

/** Explains that there is no cluster, and names what was not analyzed, because that is the likely cause. */
export function describeMissingCluster(coverage: Coverage, surface: Surface = 'terminal'): string {
  if (coverage.complete) return renderOn(surface, noClusterText)
  return ['No Cassandra cluster could be analyzed.', ...summarizeNotAnalyzed(coverage, surface)].join(' ')
}
