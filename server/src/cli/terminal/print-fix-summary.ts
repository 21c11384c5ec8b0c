/** The last lines of `foretell check`: what `--fix` did, or what it could do. */

import { type Finding, listFixes } from '../../core/findings/finding.ts'
import { hasSafeFix } from '../../core/findings/safe-fixes.ts'
import { foldConsequences } from '../../core/findings/views/consequences.ts'
import { escapeControlCharacters, quoteShellWord } from '../../core/format/escape.ts'
import { msg } from '../../core/format/message-template.ts'
import { pluralize } from '../../core/format/text-format.ts'
import { countMendable } from '../../core/workspace/mending/choose-fixes.ts'
import { describeMending } from '../../core/workspace/mending/describe-mending.ts'
import type { CheckRun } from '../check/check-run.ts'

/** `findings` are those that remain. */
export function printFixSummary(findings: readonly Finding[], run: CheckRun): readonly string[] {
  const { request, mending, fixCount, formatPath } = run
  if (mending) return describeMending(mending, !request.diff, formatPath).map(escapeControlCharacters)

  const causes = foldConsequences(findings)
  if (request.notDeployed) return request.fix ? ['Nothing was changed.'] : describeUndeployedCheck(causes, run)

  const safeCount = causes.filter(hasSafeFix).length
  const offer = offerMending(causes, run)
  if (request.fix) return [...summarizeFixes(fixCount, safeCount, causes), ...offer]
  const fixable = pluralize(safeCount, 'finding')
  return [...(safeCount > 0 ? [`Run \`foretell check --fix\` to fix ${fixable} automatically.`] : []), ...offer]
}

const readsStdin = ({ stdinFilename, paths }: CheckRun['request']): boolean =>
  stdinFilename !== undefined || paths.includes('-')

function describeUndeployedCheck(findings: readonly Finding[], { request, snapshot }: CheckRun): readonly string[] {
  if (findings.length === 0) return []
  const { count } = countMendable(snapshot, findings, request.cluster)
  const edits = findings.length === 1 ? 'this edit' : `${count} of these edits`
  return [
    'You said that this cluster has never run, so the helps leave out the steps that protect data.',
    ...(count > 0 && !readsStdin(request) ? [`Add \`--fix\` to make ${edits}.`] : []),
  ]
}

/** Says what `--fix` applied, and how many of the remaining findings have a fix that it did not apply. */
function summarizeFixes(fixCount: number, unwritten: number, remaining: readonly Finding[]): readonly string[] {
  const unsafe = remaining.filter(finding => listFixes(finding).length > 0).length - unwritten
  return [
    fixCount === 0 ? 'Nothing was changed.' : `Applied ${pluralize(fixCount, 'fix', 'fixes')}.`,
    ...(unwritten > 0 ? [`The automatic fix for ${pluralize(unwritten, 'finding')} could not be applied.`] : []),
    ...(unsafe > 0
      ? [
          msg`${unsafe} [finding has|findings have] a fix that needs your review. \`foretell check --verbose\` shows [it|each] as "Quick fix".`,
        ]
      : []),
  ]
}

function offerMending(findings: readonly Finding[], run: CheckRun): readonly string[] {
  const { request, snapshot, workspace, host, formatPath } = run
  if (request.isolated || readsStdin(request)) return []
  const { count, cluster } = countMendable(snapshot, findings, request.cluster)
  if (count === 0) return []

  // The command must read the same files. With forward slashes, a path of Windows needs no quotes.
  const paths = request.paths.map(path => formatPath(host.toRootRelativePath(workspace.root, path)) || '.')
  const options = [
    ...paths.map(quoteShellWord),
    ...(cluster === undefined ? [] : ['--cluster', quoteShellWord(cluster)]),
  ]
  const command = ['foretell check --fix --not-deployed', ...options].join(' ')
  const ofAll = findings.length === 1 ? 'it' : `${count} of them`
  const share = request.fix ? pluralize(count, 'finding') : ofAll
  const subject = cluster === undefined ? 'this cluster' : `cluster ${cluster}`
  return [escapeControlCharacters(`If ${subject} is not deployed yet, \`${command}\` can fix ${share}.`)]
}
