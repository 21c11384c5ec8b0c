/**
 * Library entry point: `import { analyse } from 'foretell'`.
 *
 * Takes files and returns findings and reports, in any JavaScript runtime. It does not access the disk or the network.
 * Every report is what the command line prints with `--format json`.
 */

import { buildCheckReport, type CheckReport, type PlanReport, planToJson } from '../cli/formats/print-json.ts'
import { toolVersion } from '../cli/tool-version.ts'
import { lazy } from '../core/cache/memoize.ts'
import { parseCassandraVersion } from '../core/catalog/cassandra-version.ts'
import { allVersionSeries } from '../core/catalog/versions/version-series.ts'
import { planEdit } from '../core/change-review/edit-plan/plan-edit.ts'
import type { Result } from '../core/control-flow/result.ts'
import { describeFirstStart } from '../core/new-cluster/first-start.ts'
import { sketchCluster, sketchScenario } from '../core/new-cluster/sketch.ts'
import { findNamedRequest, generateNamedPlan } from '../core/plans/named-plan.ts'
import { describePlanError } from '../core/plans/plan-error.ts'
import type { PlanOptions } from '../core/plans/requests/plan-request.ts'
import { explainText } from '../core/reports/diagnosis/diagnosis-document.ts'
import { renderMarkdown } from '../core/reports/document.ts'
import {
  buildFailureReport,
  type FailureRequest as CoreFailureRequest,
  type FailureReport,
} from '../core/reports/failure/failure-report.ts'
import { selectMeshes } from '../core/reports/mesh/select-meshes.ts'
import { buildNodesReport, type NodesReport, prepareNodesReportForOutput } from '../core/reports/nodes/nodes-report.ts'
import {
  buildResilienceReport,
  type ResilienceRequest as CoreResilienceRequest,
  type ResilienceReport,
} from '../core/reports/resilience/resilience-report.ts'
import { selectScenarios } from '../core/reports/scenarios/select-scenarios.ts'
import { removeByteOrderMark } from '../core/source/file-encoding.ts'
import { stateUndeployed } from '../core/workspace/first-start/undeployed-scope.ts'
import { describeRefusal } from '../core/workspace/mending/describe-mending.ts'
import { type Snapshot, summarizeCheckScope } from '../core/workspace/snapshot.ts'
import { createWorkspace } from '../core/workspace/workspace.ts'
import type { UndeployedStatement } from '../core/workspace/workspace-options.ts'
import { today } from '../entry/today.ts'

/** One file of a workspace. */
export interface File {
  /**
   * Relative to the workspace, with `/` separators. The path determines the type of the file and the node that it
   * belongs to.
   */
  readonly path: string
  readonly text: string
}

export interface Options {
  /**
   * The Cassandra version to assume: a series such as `5.0`, or a patch version. By default it is inferred from the
   * files.
   */
  readonly cassandra?: string
  /** The date, as `YYYY-MM-DD`, that determines which suppressions have expired. Defaults to the current date. */
  readonly today?: string
  /**
   * The cluster has never run, so `check` asks whether it will come up, and its helps give only the edit. The other
   * reports do not change.
   */
  readonly notDeployed?: boolean
  /** The cluster that `notDeployed` is about, if the files have several. */
  readonly cluster?: string
  /**
   * The paths of the files whose saved output shows the cluster now. It replaces what other output says about the same
   * things. That is taken to be of an unknown age, so the gate does not pass on it.
   */
  readonly captures?: readonly string[]
}

export type { CheckReport, FailureReport, NodesReport, PlanReport, ResilienceReport }

export type FailureRequest = Omit<CoreFailureRequest, 'strict'>
export type ResilienceRequest = Omit<CoreResilienceRequest, 'strict'>

export interface SketchOption {
  /**
   * Analyzes a cluster with these nodes per datacenter instead of the files: `east:3,west:3`. `replication` sets its
   * replication.
   */
  readonly sketch?: string | undefined
}

/** The options of a procedure have the names of their flags, such as `dc` and `to`. */
export interface PlanRequest extends PlanOptions {
  /** The files that are deployed. Without them, the analyzed files are, and a procedure is needed. */
  readonly base?: Iterable<File> | undefined
  readonly procedure?: string | undefined
  readonly cluster?: string | undefined
}

export interface Analysis {
  readonly check: CheckReport
  /**
   * Lists the clusters, nodes and keyspaces that were found, with the values of the given cassandra.yaml settings. Use
   * dots for nested settings.
   */
  nodes(settings?: readonly string[]): NodesReport
  /** Reports which requests succeed during a failure. Throws a RangeError for an unknown name. */
  simulate(request: FailureRequest & SketchOption): FailureReport
  /** Reports the smallest failures that make each keyspace unavailable. Throws a RangeError for an unknown name. */
  resilience(request?: ResilienceRequest & SketchOption): ResilienceReport
  /** Plans the edit from `base` to the analyzed files, or a procedure. Throws a RangeError if there is no plan. */
  plan(request: PlanRequest): PlanReport
  /**
   * Diagnoses an error message or a log, as `foretell explain --format markdown` does. Returns undefined if the text is
   * not recognized. Throws a RangeError for an invalid replication.
   */
  explain(text: string, options?: { readonly replication?: string }): string | undefined
}

/**
 * Analyzes files as one workspace. Throws a RangeError for an unknown Cassandra version or capture, and for
 * `notDeployed` if the cluster is unclear or a file shows that it has run. Otherwise it never throws because of a
 * file's contents.
 */
export function analyse(files: Iterable<File>, options: Options = {}): Analysis {
  const version = options.cassandra === undefined ? undefined : parseCassandraVersion(options.cassandra)
  if (options.cassandra !== undefined && !version)
    throw new RangeError(
      `Unknown Cassandra version "${options.cassandra}". ` +
        `Expected one of ${allVersionSeries.join(', ')}, with an optional patch number.`,
    )

  const sources = [...files].map(removeByteOrderMark)
  const captures = new Set(options.captures)
  const unknown = [...captures].find(path => !sources.some(file => file.path === path))
  if (unknown !== undefined) throw new RangeError(`Option captures names "${unknown}", which is not among the files.`)

  const createSnapshot = (set: readonly File[], undeployed?: UndeployedStatement) => {
    const workspace = createWorkspace({
      today: options.today ?? today(),
      ...(version ? { versionOverride: version } : {}),
      undeployed,
      neverExcluded: captures,
    })
    workspace.apply({ set })
    return workspace.snapshot()
  }
  const snapshot = createSnapshot(sources)
  const undeployed = options.notDeployed ? requireUndeployed(snapshot, options.cluster) : undefined

  const selectInput = <R extends ResilienceRequest & SketchOption>(request: R): readonly [Snapshot, R] => {
    const { sketch } = request
    if (sketch === undefined) return [snapshot, request]
    const sketched = unwrap(sketchCluster({ ...request, sketch, cassandra: options.cassandra }))
    return [createSnapshot(sketched), { ...request, ...sketchScenario }]
  }

  const { clusters } = snapshot
  const checked = undeployed ? createSnapshot(sources, undeployed) : snapshot
  const getCheck = lazy(() => {
    const firstStart = describeFirstStart(checked, undeployed, path => path)
    return buildCheckReport(
      checked.findings,
      { ...summarizeCheckScope(checked), firstStart },
      toolVersion,
      path => path,
    )
  })
  return {
    // The report has the remedies, which a caller that only simulates should not wait for.
    get check() {
      return getCheck()
    },
    nodes: (settings = []) =>
      prepareNodesReportForOutput(
        buildNodesReport(snapshot, clusters, settings, selectMeshes(snapshot, {})),
        path => path,
      ),
    simulate: request => unwrap(buildFailureReport(...selectInput(request))).report,
    resilience: (request = {}) => unwrap(buildResilienceReport(...selectInput(request))).report,
    plan: request => plan(request, snapshot, options.today ?? today(), createSnapshot),
    explain(text, { replication } = {}) {
      unwrap(selectScenarios(snapshot, { replication }))
      const document = explainText(text, snapshot, { replication })
      return document && renderMarkdown(document)
    },
  }
}

function plan(
  { base, procedure, cluster, ...options }: PlanRequest,
  snapshot: Snapshot,
  date: string,
  createSnapshot: (files: readonly File[]) => Snapshot,
): PlanReport {
  if (!base && procedure === undefined) throw new RangeError('A plan needs option base or procedure.')
  const named = procedure === undefined ? undefined : unwrap(findNamedRequest(procedure, options))
  const deployed = base && createSnapshot([...base].map(removeByteOrderMark))

  const result = deployed
    ? planEdit(deployed, snapshot, { named, cluster, today: date })
    : generateNamedPlan(named!, snapshot, cluster)
  if (!result.ok) throw new RangeError(describePlanError(result.error, 'flags'))
  const { value } = result
  return 'plans' in value
    ? planToJson(value.plans, value.report.added, value.report.coverage)
    : planToJson([value], [], snapshot.coverage)
}

function requireUndeployed(snapshot: Snapshot, cluster: string | undefined): UndeployedStatement {
  const statement = stateUndeployed(snapshot, cluster)
  if (statement.ok) return statement.value
  const advice = statement.error.kind === 'needs-cluster' ? ' Set option cluster to the one that has never run.' : ''
  throw new RangeError(describeRefusal(statement.error, path => path) + advice)
}

function unwrap<T>(result: Result<T>): T {
  if (!result.ok) throw new RangeError([result.error, ...(result.details ?? [])].join('\n'))
  return result.value
}
