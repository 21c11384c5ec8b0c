/**
 * Library entry point: `import { analyse } from 'foretell'`.
 *
 * Takes files and returns findings and reports, in any JavaScript runtime. It does not access the disk or the network.
 * Every result is what the command line prints with `--format json`.
 */
import { type CheckReport } from '../cli/print-json.ts'
import { type FailureReport, type FailureRequest } from '../core/reports/failure-report.ts'
import { type NodesReport } from '../core/reports/nodes-report.ts'
import { type ResilienceReport, type ResilienceRequest } from '../core/reports/resilience-report.ts'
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
}
export type { CheckReport, FailureReport, FailureRequest, NodesReport, ResilienceReport, ResilienceRequest }
export interface SketchOption {
  /**
   * Analyzes a cluster with these nodes per datacenter instead of the files: `east:3,west:3`. `replication` sets its
   * replication.
   */
  readonly sketch?: string | undefined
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
}
/**
 * Analyzes files as one workspace. Throws a RangeError for an unknown Cassandra version, but never because of a file's
 * contents.
 */
export declare function analyse(files: Iterable<File>, options?: Options): Analysis
