/** Registers the handlers for Foretell's custom requests and commands, each of which calls a feature of the core. */

import type { CancellationToken, Connection, ExecuteCommandParams } from 'vscode-languageserver'
import { WorkspaceEdit } from 'vscode-languageserver'
import { LruCache } from '../../core/cache/lru-cache.ts'
import { ok, type Result } from '../../core/control-flow/result.ts'
import type { Task } from '../../core/control-flow/task.ts'
import { findRuleById, listRuleTitles, renderRulePage } from '../../core/help/rule-page.ts'
import { lacksLayout } from '../../core/model/cluster/assumed-layout.ts'
import type { NamedRevision } from '../../core/reports/failure/failure-comparison.ts'
import { findSmallestFailure } from '../../core/reports/resilience/smallest-failure.ts'
import { listProductionLayouts } from '../../core/reports/scenarios/production-layouts.ts'
import { askWhatIf, buildWhatIfMaps, type WhatIfResponse } from '../../core/reports/what-if/ask-what-if.ts'
import type { Snapshot } from '../../core/workspace/snapshot.ts'
import { mendCommand } from '../features/code-actions.ts'
import { viewWorkspace } from '../files/loose-files.ts'
import { countUnsavedFiles } from '../files/open-documents.ts'
import { checkAnalysis } from '../passes/full-pass.ts'
import { restartAfterEdit } from '../passes/late-analysis.ts'
import { failedFillResponse, handleFillValue } from '../plans/fill-value-handler.ts'
import type { PlanInput } from '../plans/find-plan.ts'
import { failedPlanResponse, handlePlanRequest } from '../plans/plan-handler.ts'
import { parsePlanParams } from '../plans/plan-params.ts'
import { findPlanStarts, type RememberedFiles } from '../plans/plan-starts.ts'
import { applyEditCommand } from '../protocol/client-fallbacks.ts'
import type { StateFactsResponse } from '../protocol/custom-requests.ts'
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
  initialConfigRequest,
  type MigrateResponse,
  migrateToVersionRequest,
  pasteRequest,
  type SimulateResponse,
  type SmallestFailureResponse,
  simulateRequest,
  smallestFailureRequest,
  stateFactsRequest,
  whatIfRequest,
} from '../protocol/custom-requests.ts'
import {
  findJsonStringProperty,
  parseCompareParams,
  parseSimulateParams,
  parseSmallestFailureParams,
  parseWhatIfParams,
} from '../protocol/from-lsp.ts'
import {
  mendRequest,
  type StatementResponse,
  setStatementRequest,
  statementRequest,
} from '../protocol/mend-requests.ts'
import { type NewClusterResponse, newClusterRequest } from '../protocol/new-cluster-requests.ts'
import { type FillValueResponse, fillValueRequest, type PlanResponse, planRequest } from '../protocol/plan-requests.ts'
import { findRootUri, pathToUri } from '../protocol/uri-paths.ts'
import type { LspRequestRunner } from '../requests/request-runner.ts'
import { shiftLspPositions, withStaleNotice } from '../requests/stale-files.ts'
import { getAnalysis, getFilesSnapshot } from '../session/analysis.ts'
import { getCurrentSnapshot, setUndeployed } from '../session/session.ts'
import type { LanguageServerSession } from '../session/session-state.ts'
import { buildClusterTree } from './cluster-tree-handler.ts'
import {
  compareWithBaseRevision,
  emptyCompareResponse,
  type LoadedBase,
  listChangeErrors,
  loadBaseRevision,
} from './compare-handler.ts'
import { runLspPageCommand } from './editor-commands.ts'
import { handleInitialConfig } from './initial-config-handler.ts'
import { runMendCommand, runMendRequest } from './mend-handler.ts'
import { failedMigrateResponse, handleMigrate } from './migrate-handler.ts'
import { getSketchSnapshot, handleNewCluster } from './new-cluster-handler.ts'
import { failedPasteResponse, handlePaste } from './paste-handler.ts'
import { handleSimulate, listFailureTargetItems } from './simulate-handler.ts'
import { handleStateFacts } from './state-facts-handler.ts'
import { getBaseSnapshot, handleStatementRequest, parseStatement } from './undeployed-handler.ts'
import { toWhatIfResponse } from './what-if-handler.ts'

const failedSimulateResponse: SimulateResponse = {
  problem: 'The simulation failed. See the Foretell log for details.',
  markdown: '',
}

const failedNewClusterResponse = { problem: 'The cluster was not created. See the Foretell log for details.' }

export function registerCustomHandlers(connection: Connection, runner: LspRequestRunner): void {
  const { withSession, withWorkspace } = runner
  connection.onRequest(failureTargetsRequest, (params: unknown): FailureTargetItem[] =>
    withWorkspace('failure targets', params, [], session => listFailureTargetItems(getCurrentSnapshot(session))),
  )
  registerWhatIfHandlers(connection, runner)

  connection.onRequest(clusterTreeRequest, (params: unknown, token: CancellationToken) =>
    runner.withProgress<ClusterTreeResponse>(
      'cluster tree',
      { clusters: [] },
      {
        params,
        token,
        handler: session => restartAfterEdit(session, () => buildShownTree(viewWorkspace(session))),
      },
    ),
  )

  connection.onRequest(pasteRequest, (params: unknown) =>
    withSession('paste', failedPasteResponse, session => handlePaste(session, params)),
  )

  connection.onRequest(explainRuleRequest, (params: unknown): ExplainRuleResponse => {
    const rule = findRuleById(findJsonStringProperty(params, 'rule') ?? '')
    return { markdown: rule ? renderRulePage(rule, { surface: 'editor' }) : '', rules: listRuleTitles() }
  })

  connection.onRequest(
    migrateToVersionRequest,
    (params: unknown): MigrateResponse => runMigrateRequest(runner, findJsonStringProperty(params, 'release') ?? ''),
  )

  connection.onRequest(newClusterRequest, (params: unknown) =>
    withSession<NewClusterResponse>('new cluster', failedNewClusterResponse, ({ host }) =>
      handleNewCluster(host, params),
    ),
  )

  registerUndeployedHandlers(connection, runner)
  registerPlanHandler(connection, runner)
  registerCompareHandler(connection, runner)
  registerInitialConfigHandler(connection, runner)
  connection.onExecuteCommand((params, token) => runCommand(connection, runner, params, token))
}

function* buildShownTree(session: LanguageServerSession): Task<ClusterTreeResponse> {
  const [analysis, { toUri }] = [getAnalysis(session), session.main]
  yield* checkAnalysis(session, analysis)

  const { leading = [], folded } = session.changes ?? {}
  const changes = [leading, ...(folded?.values() ?? [])].flat()
  return shiftLspPositions(analysis, toUri, yield* buildClusterTree(analysis.snapshot, toUri, changes))
}

/** Registers the requests of the what-if panel, which may be about a sketch. */
function registerWhatIfHandlers(connection: Connection, runner: LspRequestRunner): void {
  const { withWorkspace } = runner
  const simulate = (
    params: unknown,
    token: CancellationToken,
    run: (
      snapshot: Snapshot,
      base: NamedRevision | undefined,
      session?: LanguageServerSession,
    ) => Task<SimulateResponse | WhatIfResponse>,
  ) =>
    runner.withProgress<SimulateResponse | WhatIfResponse>('simulate', failedSimulateResponse, {
      params,
      token,
      *handler(whole) {
        const session = viewWorkspace(whole, params)
        const snapshot = getRequestedSnapshot(session, params)
        if (!snapshot.ok) return { problem: snapshot.error, markdown: '' }
        if (findJsonStringProperty(params, 'sketch') !== undefined) return yield* run(snapshot.value, undefined)

        // The base revision lacks the pasted output, so a comparison would blame the edits for the down nodes.
        const base = session.paste ? undefined : session.base
        const revision = base && { name: base.name, snapshot: getBaseSnapshot(session)! }
        return withStaleNotice(getAnalysis(session), yield* run(snapshot.value, revision, session))
      },
    })

  connection.onRequest(simulateRequest, (params: unknown, token: CancellationToken) =>
    simulate(params, token, snapshot => handleSimulate(snapshot, parseSimulateParams(params))),
  )
  connection.onRequest(whatIfRequest, (params: unknown, token: CancellationToken) =>
    simulate(params, token, function* (snapshot, base, session) {
      const changeErrors = base && session ? yield* listChangeErrors(session, base.snapshot) : []
      const result = yield* askWhatIf(snapshot, parseWhatIfParams(params), base, changeErrors)
      return toWhatIfResponse(result, path => session?.main.toUri(path))
    }),
  )

  connection.onRequest(
    clusterMapsRequest,
    (params: unknown): ClusterMapsResponse =>
      withWorkspace<ClusterMapsResponse>('cluster maps', params, { clusters: [] }, session => {
        const snapshot = getRequestedSnapshot(session, params)
        return snapshot.ok
          ? handleClusterMaps(snapshot.value, params, session.main.toUri)
          : { clusters: [], problem: snapshot.error }
      }),
  )

  connection.onRequest(
    smallestFailureRequest,
    (params: unknown): SmallestFailureResponse =>
      withWorkspace<SmallestFailureResponse>(
        'smallest failing set',
        params,
        { sets: [], says: failedSimulateResponse.problem! },
        session => {
          const snapshot = getRequestedSnapshot(session, params)
          if (!snapshot.ok) return { sets: [], says: snapshot.error }
          return findSmallestFailure(snapshot.value, parseSmallestFailureParams(params))
        },
      ),
  )
}

/** Returns the sketch of the request, or else the current snapshot. */
function getRequestedSnapshot(session: LanguageServerSession, params: unknown): Result<Snapshot> {
  const sketch = findJsonStringProperty(params, 'sketch')
  return sketch === undefined ? ok(getCurrentSnapshot(session)) : getSketchSnapshot(sketch)
}

function registerUndeployedHandlers(connection: Connection, runner: LspRequestRunner): void {
  const failed: StatementResponse = { problem: 'The request failed. See the Foretell log for details.' }
  connection.onRequest(mendRequest, (params: unknown, token: CancellationToken) =>
    runMendRequest(runner, params, token),
  )
  connection.onRequest(statementRequest, (params: unknown) =>
    runner.withSession('preparing the answer', failed, session => handleStatementRequest(session, params)),
  )
  connection.onRequest(setStatementRequest, (params: unknown) =>
    runner.withSession('storing the answer', undefined, session => setUndeployed(session, parseStatement(params))),
  )
}

function registerPlanHandler(connection: Connection, { withWorkspace }: LspRequestRunner): void {
  const remembered: RememberedFiles = new LruCache(8)
  const toInput = (session: LanguageServerSession): PlanInput => ({
    ...getAnalysis(session),
    surface: 'editor',
    starts: findPlanStarts(session),
    remembered,
    today: session.host.today(),
    undeployed: session.undeployed,
    unsaved: countUnsavedFiles(session, getAnalysis(session).snapshot),
    areFilesEqual(...paths) {
      const [a, b] = paths.map(path => pathToUri(session.roots, path))
      const folder = a && findRootUri(session.roots, a)
      return !!folder && !!b && session.host.haveSameText?.(folder, a, b) === true
    },
  })

  connection.onRequest(fillValueRequest, (params: unknown) =>
    withWorkspace<FillValueResponse>('filling in a value', params, failedFillResponse, session =>
      handleFillValue(toInput(session), params, session.main.toUri),
    ),
  )

  connection.onRequest(
    planRequest,
    (params: unknown): PlanResponse =>
      withWorkspace('plan', params, failedPlanResponse, session =>
        handlePlanRequest(
          toInput(session),
          parsePlanParams(params),
          path => session.main.toUri(path) ?? pathToUri(session.roots, path),
        ),
      ),
  )
}

function registerCompareHandler(connection: Connection, { withSession, withProgress }: LspRequestRunner): void {
  connection.onRequest(compareRequest, async (params: unknown, token): Promise<CompareResponse> => {
    const problem = 'The comparison failed. See the Foretell log for details.'
    const loaded = await withSession<Promise<LoadedBase>>('reading a revision', Promise.resolve({ problem }), session =>
      loadBaseRevision(session, parseCompareParams(params)),
    )
    if (loaded.problem !== undefined) return { ...emptyCompareResponse, ...loaded }
    const request = { params, token, handler: compareWithBaseRevision }
    return { ...(await withProgress('comparison', { ...emptyCompareResponse, problem }, request)), ...loaded }
  })
}

function registerInitialConfigHandler(connection: Connection, { withSession }: LspRequestRunner): void {
  connection.onRequest(stateFactsRequest, (params: unknown) =>
    withSession<StateFactsResponse>(
      'stating facts',
      { problem: 'The edit failed. See the Foretell log for details.' },
      session => handleStateFacts(viewWorkspace(session, params), params),
    ),
  )
  connection.onRequest(initialConfigRequest, (params: unknown) =>
    withSession('initial foretell.yaml', { text: '' }, session =>
      handleInitialConfig(session, findJsonStringProperty(params, 'folder') ?? ''),
    ),
  )
}

function runMigrateRequest({ withWorkspace }: LspRequestRunner, version: string): MigrateResponse {
  return withWorkspace('migration', undefined, failedMigrateResponse, session =>
    handleMigrate(getFilesSnapshot(session), version, session.host.today(), session.main.toUri),
  )
}

/** Handles `workspace/executeCommand` for editors without the Foretell extension. */
async function runCommand(
  connection: Connection,
  runner: LspRequestRunner,
  params: ExecuteCommandParams,
  token: CancellationToken,
) {
  const firstArgument: unknown = params.arguments?.[0]
  if (params.command === 'foretell.migrateToRelease')
    return applyMigration(runner, typeof firstArgument === 'string' ? firstArgument : '')
  if (params.command === mendCommand) return runMendCommand(connection, runner, firstArgument, token)
  if (params.command === applyEditCommand)
    return WorkspaceEdit.is(firstArgument) ? { applied: await runner.applyEdit(firstArgument) } : null
  return (await runLspPageCommand(connection, runner, params)) ?? null
}

/** Applies a migration like the extension's command, but without prompting the user or updating the version setting. */
async function applyMigration(runner: LspRequestRunner, version: string): Promise<MigrateResponse> {
  const response = runMigrateRequest(runner, version)
  if (!response.edit) return response
  const applied = await runner.applyEdit(response.edit, `Migrate to Cassandra ${response.release}`)
  return applied ? response : { ...response, problem: 'The editor did not apply the changes.' }
}

function handleClusterMaps(
  snapshot: Snapshot,
  params: unknown,
  toUri: (path: string) => string | undefined,
): ClusterMapsResponse {
  const layouts = listProductionLayouts(snapshot)
  const clusters = buildWhatIfMaps(snapshot, parseWhatIfParams(params)).map(map => {
    const brokenTunnels = map.brokenTunnels?.map(tunnel => ({ ...tunnel, uri: toUri(tunnel.file) }))
    return brokenTunnels ? { ...map, brokenTunnels } : map
  })
  const lacksNodes = snapshot.clusters.some(lacksLayout)
  return { clusters, ...(layouts.length > 0 && { layouts, ...(lacksNodes && { lacksNodes }) }) }
}
