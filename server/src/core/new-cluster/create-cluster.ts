/** Creates the folder of a new cluster. The files are analyzed before they are written, to say what they survive. */

import { err, ok, type Result } from '../control-flow/result.ts'
import { runToCompletion } from '../control-flow/task.ts'
import { joinSentences } from '../format/message-template.ts'
import { pluralize } from '../format/text-format.ts'
import { buildReportListBlock, type ReportBlock } from '../reports/document.ts'
import { buildAssertionReport } from '../reports/resilience/assertion-report.ts'
import { buildScorecardBlock } from '../reports/resilience/resilience-document.ts'
import { buildClusterScorecard } from '../reports/resilience/scorecard-report.ts'
import { describeCluster } from '../reports/scenarios/scenario-lines.ts'
import { formatScorecardLine, listScorecardLines } from '../simulation/wording/scorecard-messages.ts'
import type { SourceFile } from '../source/source-file.ts'
import { createWorkspace } from '../workspace/workspace.ts'
import { generateConfiguration, getHostFilePath } from './configuration.ts'
import { type DesignRequest, resolveDesign } from './design.ts'
import { formatReadme } from './readme.ts'
import { listDropIns } from './systemd-files.ts'

export interface NewFile extends Pick<SourceFile, 'path' | 'text'> {
  /** Only the owner may read the file. */
  readonly isSecret?: boolean
}

/** What only a host with a disk and a secure random source can do. */
export interface ClusterWriter {
  /** Returns a new WireGuard key pair, in base64. */
  createKeyPair(): { readonly privateKey: string; readonly publicKey: string }
  /** Writes all files or none, into a folder that is new or empty. A reason for failure is worded to follow a colon. */
  writeFolder(folder: string, files: readonly NewFile[]): string | undefined
}

/** Returns the report for the user, which contains no key. */
export function createCluster(
  request: DesignRequest,
  folder: string,
  writer: ClusterWriter,
  today: string,
): Result<readonly ReportBlock[]> {
  const resolved = resolveDesign(request)
  if (!resolved.ok) return resolved
  const design = resolved.value

  const keys = design.tunnelHosts.map(host => ({ host, ...writer.createKeyPair() }))
  const publicKeys = new Map(keys.map(({ host, publicKey }) => [host, publicKey]))

  const workspace = createWorkspace({ today })
  workspace.apply({ set: generateConfiguration(design, publicKeys) })
  const unmet = buildAssertionReport(workspace.snapshot()).flatMap(({ verdict, promise: assertion }) =>
    verdict === 'kept' ? [] : assertion,
  )
  const configuration = generateConfiguration(design, publicKeys, unmet)
  if (unmet.length > 0) workspace.apply({ set: configuration })

  const snapshot = workspace.snapshot()
  const cluster = snapshot.clusters[0]!
  const scorecard = runToCompletion(buildClusterScorecard(cluster, snapshot))
  const lines = listScorecardLines(scorecard)
  const weaknesses = lines.filter(({ result }) => result !== 'ok').map(formatScorecardLine)
  const warnings = snapshot.findings.filter(({ severity }) => severity === 'error' || severity === 'warning')

  const files: readonly NewFile[] = [
    { path: '.gitignore', text: '# Private keys must never be committed.\n*.key\n' },
    { path: 'README.md', text: formatReadme(design, cluster, weaknesses) },
    ...configuration,
    ...listDropIns(design),
    ...keys.map(({ host, privateKey }) => ({
      path: getHostFilePath(host, 'wg0.key'),
      text: `${privateKey}\n`,
      isSecret: true,
    })),
  ]
  const reason = writer.writeFolder(folder, files)
  if (reason !== undefined) return err(`Cannot create a cluster in ${folder}: ${reason}.`)

  const closing = joinSentences(
    `Wrote ${pluralize(files.length, 'file')} to ${folder === '.' ? 'this folder' : folder}.`,
    design.network !== request.network &&
      'This design has nothing for a tunnel to connect, so it has no WireGuard files.',
    keys.length > 0 && 'The private keys are in the wg0.key files, which Git ignores.',
    design.tunnelHosts.some(host => host.isEndpointExample) && 'Replace the example endpoints before you deploy.',
    'README.md has the next steps.',
  )
  return ok([
    { kind: 'title', text: `${describeCluster(cluster)}: ${scorecard.size}` },
    buildScorecardBlock(lines),
    ...buildReportListBlock(
      'Findings of `foretell check`',
      warnings.map(({ headline }) => headline),
    ),
    { kind: 'paragraph', text: closing },
  ])
}
