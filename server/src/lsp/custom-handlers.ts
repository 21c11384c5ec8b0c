/** Registers the handlers for Foretell's custom requests and commands, each of which calls a feature of the core. */
import type { CancellationToken, Connection, ExecuteCommandParams } from 'vscode-languageserver'
import { findRuleById, listRuleTitles, renderRulePage } from '../core/help/rule-page.ts'
import { buildClusterMaps } from '../core/reports/cluster-map.ts'
import { findSmallestFailure } from '../core/reports/smallest-failure.ts'
import { buildClusterTree } from './cluster-tree-handler.ts'
import { compareWithBase, emptyCompareResponse, loadBase } from './compare-handler.ts'
import {
  type ClusterMapsResponse,
  type ClusterTreeResponse,
  type CompareResponse,
  clusterMapsRequest,
  clusterTreeRequest,
  compareRequest,
  type ExplainRuleResponse,
  explainRuleRequest,
  type FailureTargetItem,
  failureTargetsRequest,
  type MigrateResponse,
  migrateRequest,
  type PlanResponse,
  planRequest,
  type RestartPlanResponse,
  restartPlanRequest,
  type SimulateResponse,
  type SmallestFailureResponse,
  simulateRequest,
  smallestFailureRequest,
} from './custom-requests.ts'
import { runPageCommand } from './editor-commands.ts'
import {
  findStringProperty,
  fromCompareParams,
  fromPlanParams,
  fromSimulateParams,
  fromSmallestFailureParams,
} from './from-lsp.ts'
import { failedMigrateResponse, handleMigrate } from './migrate-handler.ts'
import { failedPlanResponse, handlePlan } from './plan-handler.ts'
import type { RequestRunner } from './request-runner.ts'
import { getCurrentSnapshot } from './session.ts'
import { handleSimulate, listFailureTargetItems, renderRestartPlan } from './simulate-handler.ts'
import { pathToUri } from './uri-paths.ts'

const failedSimulateResponse: SimulateResponse = {
  problem: 'The simulation failed. See the Foretell log for details.',
  markdown: '',
}

export function registerCustomHandlers(connection: Connection, runner: RequestRunner): void {
  const { withSession } = runner
  connection.onRequest(failureTargetsRequest, (): FailureTargetItem[] =>
    withSession('failure targets', [], session => listFailureTargetItems(getCurrentSnapshot(session))),
  )
  connection.onRequest(simulateRequest, (params: unknown, token: CancellationToken) =>
    runner.withProgress('simulate', failedSimulateResponse, {
      params,
      token,
      handler: session => handleSimulate(getCurrentSnapshot(session), fromSimulateParams(params), session.base),
    }),
  )
  connection.onRequest(
    clusterTreeRequest,
    (): ClusterTreeResponse =>
      withSession<ClusterTreeResponse>('cluster tree', { clusters: [] }, session =>
        buildClusterTree(getCurrentSnapshot(session), session.main.toUri),
      ),
  )
  connection.onRequest(
    clusterMapsRequest,
    (): ClusterMapsResponse =>
      withSession<ClusterMapsResponse>('cluster maps', { clusters: [] }, session => ({
        clusters: buildClusterMaps(getCurrentSnapshot(session)),
      })),
  )
  connection.onRequest(
    smallestFailureRequest,
    (params: unknown): SmallestFailureResponse =>
      withSession('smallest failing set', { sets: [], says: failedSimulateResponse.problem! }, session =>
        findSmallestFailure(getCurrentSnapshot(session), fromSmallestFailureParams(params)),
      ),
  )
  connection.onRequest(
    restartPlanRequest,
    (): RestartPlanResponse =>
      withSession('restart plan', { markdown: '' }, session => ({
        markdown: renderRestartPlan(getCurrentSnapshot(session)),
      })),
  )
  connection.onRequest(explainRuleRequest, (params: unknown): ExplainRuleResponse => {
    const rule = findRuleById(findStringProperty(params, 'rule') ?? '')
    return { markdown: rule ? renderRulePage(rule) : '', rules: listRuleTitles() }
  })
  connection.onRequest(
    migrateRequest,
    (params: unknown): MigrateResponse => runMigrateRequest(runner, findStringProperty(params, 'release') ?? ''),
  )
  connection.onRequest(
    planRequest,
    (params: unknown): PlanResponse =>
      withSession('plan', failedPlanResponse, session =>
        handlePlan(
          getCurrentSnapshot(session),
          fromPlanParams(params),
          path => session.main.toUri(path) ?? pathToUri(session.roots, path),
        ),
      ),
  )
  registerCompareHandler(connection, runner)
  connection.onExecuteCommand(params => runCommand(connection, runner, params))
}

function registerCompareHandler(connection: Connection, { withSession }: RequestRunner): void {
  connection.onRequest(compareRequest, async (params: unknown): Promise<CompareResponse> => {
    const errorMessage = 'The comparison failed. See the Foretell log for details.'
    const problem = await withSession<Promise<string | undefined>>(
      'reading a revision',
      Promise.resolve(errorMessage),
      session => loadBase(session, fromCompareParams(params)),
    )
    if (problem !== undefined) return { ...emptyCompareResponse, problem }
    return withSession('comparison', { ...emptyCompareResponse, problem: errorMessage }, compareWithBase)
  })
}

function runMigrateRequest({ withSession }: RequestRunner, version: string): MigrateResponse {
  return withSession('migration', failedMigrateResponse, session =>
    handleMigrate(getCurrentSnapshot(session), version, session.host.today(), session.main.toUri),
  )
}

/** Handles `workspace/executeCommand` for editors without the Foretell extension. */
async function runCommand(connection: Connection, runner: RequestRunner, params: ExecuteCommandParams) {
  const firstArgument: unknown = params.arguments?.[0]
  if (params.command === 'foretell.migrateToRelease')
    return applyMigration(connection, runner, typeof firstArgument === 'string' ? firstArgument : '')
  return (await runPageCommand(connection, runner, params)) ?? null
}

/** Applies a migration like the extension's command, but without prompting the user or updating the version setting. */
async function applyMigration(
  connection: Connection,
  runner: RequestRunner,
  version: string,
): Promise<MigrateResponse> {
  const response = runMigrateRequest(runner, version)
  if (!response.edit) return response
  const { applied } = await connection.workspace.applyEdit({
    label: `Migrate to Cassandra ${response.release}`,
    edit: response.edit,
  })
  return applied ? response : { ...response, problem: 'The editor did not apply the changes.' }
}
