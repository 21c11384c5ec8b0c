/** Coverage on the command line: the list of what was not analyzed, and its effect on the exit status. */
import { escapeControlCharacters } from '../../core/format/escape.ts'
import { buildCoverageBlocks, notAnalyzedHeading, summarizeNotAnalyzed } from '../../core/reports/coverage-text.ts'
import type { Coverage } from '../../core/source/not-analyzed.ts'
import type { CliHost } from '../host.ts'
import { renderTerminalDocument } from './print-document.ts'
import type { TerminalLayout } from './terminal-text.ts'

/** Prints the lines that end a text report, after an empty line. Returns an empty string for complete coverage. */
export function printCoverage(coverage: Coverage, layout: TerminalLayout, listAllCommand?: string): string {
  return coverage.complete
    ? ''
    : `\n${renderTerminalDocument(buildCoverageBlocks(coverage, 'terminal', listAllCommand), layout)}`
}

/** Reports what was not analyzed on standard error, for formats that have no place for it. */
export function warnAboutCoverage(coverage: Coverage, host: CliHost): void {
  for (const line of summarizeNotAnalyzed(coverage))
    host.writeStderr(`foretell: ${notAnalyzedHeading}: ${escapeControlCharacters(line)}\n`)
}

/** Returns the exit status that `--require-complete` asks for. */
export function getCoverageStatus(coverage: Coverage, requireComplete: boolean): number {
  return requireComplete && !coverage.complete ? 1 : 0
}
