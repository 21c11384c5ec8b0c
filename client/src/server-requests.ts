/** The server's custom requests, with their parameters and answers. Only types are imported from the server. */

import type { CancellationToken } from 'vscode'
import type { BaseLanguageClient } from 'vscode-languageclient'
import type { StateRequest } from '../../server/src/core/reports/what-if/state-facts.ts'
import type { WhatIfEditorResponse } from '../../server/src/lsp/commands/what-if-handler.ts'
import type * as requests from '../../server/src/lsp/protocol/custom-requests.ts'
import type * as mending from '../../server/src/lsp/protocol/mend-requests.ts'
import type * as sketches from '../../server/src/lsp/protocol/new-cluster-requests.ts'
import type * as plans from '../../server/src/lsp/protocol/plan-requests.ts'

export type {
  ChangeGroupItem,
  ChangeLensItem,
  ClusterTreeNode,
  CompareParams,
  CompareResponse,
  LspFileLocation,
  MigrateResponse,
  SimulateParams,
  WorkspaceStatus,
} from '../../server/src/lsp/protocol/custom-requests.ts'
export type { PlanParams, PlanQuestion, PlanResponse } from '../../server/src/lsp/protocol/plan-requests.ts'

export const listFilesMethod: typeof requests.listFilesRequest = 'foretell/listFiles'
export const readFileMethod: typeof requests.readFileRequest = 'foretell/readFile'
export const statusNotificationMethod: typeof requests.statusNotification = 'foretell/status'

type ClusterMapsParams = sketches.SketchParams & {
  readonly [K in keyof requests.WhatIfParams]?: requests.WhatIfParams[K] | undefined
}

interface ServerRequests {
  [requests.simulateRequest]: (params: requests.SimulateParams) => requests.SimulateResponse
  [requests.whatIfRequest]: (params: requests.WhatIfParams & sketches.SketchParams) => WhatIfEditorResponse
  [requests.clusterMapsRequest]: (params: ClusterMapsParams) => requests.ClusterMapsResponse
  [requests.smallestFailureRequest]: (
    params: requests.SmallestFailureParams & sketches.SketchParams,
  ) => requests.SmallestFailureResponse
  [requests.explainRuleRequest]: (params: requests.ExplainRuleParams) => requests.ExplainRuleResponse
  [requests.clusterTreeRequest]: (params: object) => requests.ClusterTreeResponse
  [requests.pasteRequest]: (params: requests.PasteParams) => requests.PasteResponse
  [requests.compareRequest]: (params: requests.CompareParams) => requests.CompareResponse
  [requests.migrateToVersionRequest]: (params: requests.MigrateParams) => requests.MigrateResponse
  [mending.mendRequest]: (params: mending.MendParams) => mending.MendResponse
  [mending.statementRequest]: (params: mending.MendParams) => mending.StatementResponse
  [mending.setStatementRequest]: (params: { readonly statement: mending.StatementResponse['statement'] }) => void
  [plans.planRequest]: (params: plans.PlanParams) => plans.PlanResponse
  [plans.fillValueRequest]: (params: plans.FillValueParams) => plans.FillValueResponse
  [sketches.newClusterRequest]: (params: sketches.NewClusterParams) => sketches.NewClusterResponse
  [requests.initialConfigRequest]: (params: requests.InitialConfigParams) => requests.InitialConfigResponse
  [requests.stateFactsRequest]: (params: StateRequest) => requests.StateFactsResponse
}

export function askServer<Method extends keyof ServerRequests>(
  client: BaseLanguageClient,
  method: Method,
  params: Parameters<ServerRequests[Method]>[0],
  token?: CancellationToken,
): Promise<ReturnType<ServerRequests[Method]>> {
  return client.sendRequest(method, params, token)
}
