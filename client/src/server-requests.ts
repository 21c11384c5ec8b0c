/** Typed wrappers for the server's custom LSP requests. Only types are imported from the server, not its code. */

import type { CancellationToken } from 'vscode'
import type { BaseLanguageClient } from 'vscode-languageclient'
import type { StateRequest } from '../../server/src/core/reports/what-if/state-facts.ts'
import type * as requests from '../../server/src/lsp/custom-requests.ts'
import type {
  MendParams,
  MendResponse,
  mendRequest,
  StatementResponse,
  setStatementRequest,
  statementRequest,
} from '../../server/src/lsp/mend-requests.ts'
import type {
  NewClusterParams,
  NewClusterResponse,
  newClusterRequest,
  SketchParams,
} from '../../server/src/lsp/new-cluster-requests.ts'
import type * as plans from '../../server/src/lsp/plan-requests.ts'
import type { WhatIfEditorResponse } from '../../server/src/lsp/what-if-handler.ts'

export type {
  ChangeGroupItem,
  ChangeLensItem,
  ClusterTreeNode,
  CompareParams,
  CompareResponse,
  FailureTargetItem,
  LspFileLocation,
  MigrateResponse,
  SimulateParams,
  WorkspaceStatus,
} from '../../server/src/lsp/custom-requests.ts'
export type { PlanParams, PlanQuestion, PlanResponse } from '../../server/src/lsp/plan-requests.ts'

const simulateMethod: typeof requests.simulateRequest = 'foretell/simulate'
const failureTargetsMethod: typeof requests.failureTargetsRequest = 'foretell/losableThings'
const whatIfMethod: typeof requests.whatIfRequest = 'foretell/whatIf'
const explainRuleMethod: typeof requests.explainRuleRequest = 'foretell/explainRule'
const pasteMethod: typeof requests.pasteRequest = 'foretell/paste'
const clusterMapsMethod: typeof requests.clusterMapsRequest = 'foretell/clusterMaps'
const smallestFailureMethod: typeof requests.smallestFailureRequest = 'foretell/smallestLoss'
const migrateMethod: typeof requests.migrateToVersionRequest = 'foretell/migrateToRelease'
const mendMethod: typeof mendRequest = 'foretell/fixUndeployed'
const statementMethod: typeof statementRequest = 'foretell/prepareUndeployed'
const setStatementMethod: typeof setStatementRequest = 'foretell/setUndeployed'
const fillValueMethod: typeof plans.fillValueRequest = 'foretell/fillValue'
const planMethod: typeof plans.planRequest = 'foretell/plan'
const compareMethod: typeof requests.compareRequest = 'foretell/compare'
const initialConfigMethod: typeof requests.initialConfigRequest = 'foretell/initialConfig'
const stateFactsMethod: typeof requests.stateFactsRequest = 'foretell/stateFacts'
const newClusterMethod: typeof newClusterRequest = 'foretell/newCluster'
const clusterTreeMethod: typeof requests.clusterTreeRequest = 'foretell/clusterTree'
export const listFilesMethod: typeof requests.listFilesRequest = 'foretell/listFiles'
export const readFileMethod: typeof requests.readFileRequest = 'foretell/readFile'
export const statusNotificationMethod: typeof requests.statusNotification = 'foretell/status'

export function requestSimulation(
  client: BaseLanguageClient,
  params: requests.SimulateParams,
  token?: CancellationToken,
): Promise<requests.SimulateResponse> {
  return client.sendRequest(simulateMethod, params, token)
}

export function requestFailureTargets(
  client: BaseLanguageClient,
  params: requests.WorkspaceParams,
): Promise<readonly requests.FailureTargetItem[]> {
  return client.sendRequest(failureTargetsMethod, params)
}

export function requestWhatIf(
  client: BaseLanguageClient,
  params: requests.WhatIfParams & SketchParams,
  token: CancellationToken,
): Promise<WhatIfEditorResponse> {
  return client.sendRequest(whatIfMethod, params, token)
}

export function requestClusterMaps(
  client: BaseLanguageClient,
  params: SketchParams & { readonly [K in keyof requests.WhatIfParams]?: requests.WhatIfParams[K] | undefined } = {},
): Promise<requests.ClusterMapsResponse> {
  return client.sendRequest(clusterMapsMethod, params)
}

export function requestSmallestFailure(
  client: BaseLanguageClient,
  params: requests.SmallestFailureParams & SketchParams,
): Promise<requests.SmallestFailureResponse> {
  return client.sendRequest(smallestFailureMethod, params)
}

export function requestRulePage(client: BaseLanguageClient, rule: string): Promise<requests.ExplainRuleResponse> {
  return client.sendRequest(explainRuleMethod, { rule } satisfies requests.ExplainRuleParams)
}

export function requestClusterTree(client: BaseLanguageClient): Promise<requests.ClusterTreeResponse> {
  return client.sendRequest(clusterTreeMethod)
}

export function requestPaste(
  client: BaseLanguageClient,
  params: requests.PasteParams,
): Promise<requests.PasteResponse> {
  return client.sendRequest(pasteMethod, params)
}

export function requestComparison(
  client: BaseLanguageClient,
  params: requests.CompareParams,
): Promise<requests.CompareResponse> {
  return client.sendRequest(compareMethod, params)
}

export function requestVersionMigration(
  client: BaseLanguageClient,
  version: string,
): Promise<requests.MigrateResponse> {
  return client.sendRequest(migrateMethod, { release: version } satisfies requests.MigrateParams)
}

export function requestMending(client: BaseLanguageClient, cluster: string | undefined): Promise<MendResponse> {
  return client.sendRequest(mendMethod, { cluster } satisfies MendParams)
}

export function requestStatement(client: BaseLanguageClient, cluster: string | undefined): Promise<StatementResponse> {
  return client.sendRequest(statementMethod, { cluster } satisfies MendParams)
}

export function sendStatement(client: BaseLanguageClient, statement: StatementResponse['statement']): Promise<void> {
  return client.sendRequest(setStatementMethod, { statement })
}

export function requestPlan(client: BaseLanguageClient, params: plans.PlanParams): Promise<plans.PlanResponse> {
  return client.sendRequest(planMethod, params)
}

export function requestFillValue(
  client: BaseLanguageClient,
  params: plans.FillValueParams,
): Promise<plans.FillValueResponse> {
  return client.sendRequest(fillValueMethod, params)
}

export function requestNewCluster(client: BaseLanguageClient, params: NewClusterParams): Promise<NewClusterResponse> {
  return client.sendRequest(newClusterMethod, params)
}

export function requestInitialConfig(
  client: BaseLanguageClient,
  folder: string,
): Promise<requests.InitialConfigResponse> {
  return client.sendRequest(initialConfigMethod, { folder } satisfies requests.InitialConfigParams)
}

export function requestStatedFacts(
  client: BaseLanguageClient,
  params: StateRequest,
): Promise<requests.StateFactsResponse> {
  return client.sendRequest(stateFactsMethod, params)
}
