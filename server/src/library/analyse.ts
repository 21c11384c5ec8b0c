/**
 * `import { analyse } from 'foretell'`: files in, findings and answers out, wherever JavaScript runs. It reads no disk
 * and opens no connection. Every answer is what the command line prints with `--format json`.
 */

import { type CheckReport, checkReport } from '../cli/print-json.ts'
import { toolVersion } from '../cli/tool-version.ts'
import { parseRelease } from '../core/catalog/release.ts'
import { releaseLines } from '../core/catalog/releases/release-lines.ts'
import type { Result } from '../core/control-flow/result.ts'
import { type FailureReport, type FailureRequest, failureReport } from '../core/reports/failure-report.ts'
import { type NodesReport, nodesReport, withShownPaths } from '../core/reports/nodes-report.ts'
import { type ResilienceReport, type ResilienceRequest, resilienceReport } from '../core/reports/resilience-report.ts'
import { judgedCounts } from '../core/workspace/snapshot.ts'
import { createWorkspace } from '../core/workspace/workspace.ts'
import { today } from '../entry/today.ts'

/** One file of a workspace. */
export interface File {
  /** Relative to the workspace, with `/`. Folders and names tell what a file is and whose. */
  readonly path: string
  readonly text: string
}

export interface Options {
  /** Judge for this release: a line such as `5.0`, or a patch level. Without it the files tell. */
  readonly cassandra?: string
  /** `YYYY-MM-DD`: suppressions expire by it. Today without it. */
  readonly today?: string
}

export type { CheckReport, FailureReport, FailureRequest, NodesReport, ResilienceReport, ResilienceRequest }

export interface Analysis {
  readonly check: CheckReport
  /** What was recognised; with the values of these settings of cassandra.yaml, nested ones dotted. */
  nodes(settings?: readonly string[]): NodesReport
  /** What still works once something is lost. Throws a RangeError for a name that does not exist. */
  simulate(request: FailureRequest): FailureReport
  /** The smallest losses that break each keyspace. Throws a RangeError for a name that does not exist. */
  resilience(request?: ResilienceRequest): ResilienceReport
}

/** Judges files as one workspace. Throws a RangeError for a release that is not known; no text makes it throw. */
export function analyse(files: Iterable<File>, options: Options = {}): Analysis {
  const release = options.cassandra === undefined ? undefined : parseRelease(options.cassandra)
  if (options.cassandra !== undefined && !release)
    throw new RangeError(`cassandra: ${releaseLines.join(', ')} or a patch level of them, not "${options.cassandra}"`)
  const workspace = createWorkspace({
    today: options.today ?? today(),
    ...(release ? { statedRelease: release } : {}),
  })
  workspace.apply({ set: [...files] })
  const snapshot = workspace.snapshot()
  const { clusters, findings } = snapshot
  return {
    check: checkReport(findings, judgedCounts(snapshot), toolVersion, path => path),
    nodes: (settings = []) => withShownPaths(nodesReport(snapshot, clusters, settings), path => path),
    simulate: request => reportOf(failureReport(snapshot, request)),
    resilience: (request = {}) => reportOf(resilienceReport(snapshot, request)),
  }
}

function reportOf<R>(result: Result<{ readonly report: R }>): R {
  if (!result.ok) throw new RangeError(result.error)
  return result.value.report
}
