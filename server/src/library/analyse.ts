/**
 * `import { analyse } from 'foretell'`: files in, findings and answers out, wherever JavaScript runs. It reads no disk
 * and opens no connection. Every answer is what the command line prints with `--format json`.
 */

import { buildCheckReport, type CheckReport } from '../cli/print-json.ts'
import { toolVersion } from '../cli/tool-version.ts'
import { parseVersion } from '../core/catalog/release.ts'
import { allVersionSeries } from '../core/catalog/releases/release-lines.ts'
import type { Result } from '../core/control-flow/result.ts'
import { buildFailureReport, type FailureReport, type FailureRequest } from '../core/reports/failure-report.ts'
import { buildNodesReport, type NodesReport, prepareNodesReportForOutput } from '../core/reports/nodes-report.ts'
import {
  buildResilienceReport,
  type ResilienceReport,
  type ResilienceRequest,
} from '../core/reports/resilience-report.ts'
import { countChecked } from '../core/workspace/snapshot.ts'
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
  const version = options.cassandra === undefined ? undefined : parseVersion(options.cassandra)
  if (options.cassandra !== undefined && !version)
    throw new RangeError(
      `cassandra: ${allVersionSeries.join(', ')} or a patch level of them, not "${options.cassandra}"`,
    )
  const workspace = createWorkspace({
    today: options.today ?? today(),
    ...(version ? { versionOverride: version } : {}),
  })
  workspace.apply({ set: [...files] })
  const snapshot = workspace.snapshot()
  const { clusters, findings } = snapshot
  return {
    check: buildCheckReport(findings, countChecked(snapshot), toolVersion, path => path),
    nodes: (settings = []) => prepareNodesReportForOutput(buildNodesReport(snapshot, clusters, settings), path => path),
    simulate: request => unwrapReport(buildFailureReport(snapshot, request)),
    resilience: (request = {}) => unwrapReport(buildResilienceReport(snapshot, request)),
  }
}

function unwrapReport<R>(result: Result<{ readonly report: R }>): R {
  if (!result.ok) throw new RangeError(result.error)
  return result.value.report
}
