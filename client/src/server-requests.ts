/** The server's own requests, typed: names and shapes are the server's (types only; none of its code is here). */
import type { CancellationToken } from 'vscode'
import type { BaseLanguageClient } from 'vscode-languageclient'
import type * as requests from '../../server/src/lsp/custom-requests.ts'

export type {
  ClusterTreeNode,
  CompareAnswer,
  ComparedGroup,
  ComparedLine,
  CompareParams,
  LosableThingAnswer,
  MigrateAnswer,
  PlaceInFile,
  PlanParams,
  SimulateParams,
  Status,
} from '../../server/src/lsp/custom-requests.ts'

const losableThings: typeof requests.losableThingsRequest = 'foretell/losableThings'
const simulate: typeof requests.simulateRequest = 'foretell/simulate'
const explainRule: typeof requests.explainRuleRequest = 'foretell/explainRule'
const restartPlan: typeof requests.restartPlanRequest = 'foretell/restartPlan'
const clusterMaps: typeof requests.clusterMapsRequest = 'foretell/clusterMaps'
const smallestLoss: typeof requests.smallestLossRequest = 'foretell/smallestLoss'
const migrate: typeof requests.migrateRequest = 'foretell/migrateToRelease'
const plan: typeof requests.planRequest = 'foretell/plan'
const compare: typeof requests.compareRequest = 'foretell/compare'
const clusterTree: typeof requests.clusterTreeRequest = 'foretell/clusterTree'
export const listFiles: typeof requests.listFilesRequest = 'foretell/listFiles'
export const readFile: typeof requests.readFileRequest = 'foretell/readFile'
export const status: typeof requests.statusNotification = 'foretell/status'

export function askLosableThings(client: BaseLanguageClient): Promise<readonly requests.LosableThingAnswer[]> {
  return client.sendRequest(losableThings)
}

export function askSimulation(
  client: BaseLanguageClient,
  params: requests.SimulateParams,
  cancelled?: CancellationToken,
): Promise<requests.SimulateAnswer> {
  return client.sendRequest(simulate, params, cancelled)
}

export function askClusterMaps(client: BaseLanguageClient): Promise<requests.ClusterMapsAnswer> {
  return client.sendRequest(clusterMaps)
}

export function askSmallestLoss(
  client: BaseLanguageClient,
  params: requests.SmallestLossParams,
): Promise<requests.SmallestLossAnswer> {
  return client.sendRequest(smallestLoss, params)
}

export function askRulePage(client: BaseLanguageClient, rule: string): Promise<requests.ExplainRuleAnswer> {
  return client.sendRequest(explainRule, { rule } satisfies requests.ExplainRuleParams)
}

export function askClusterTree(client: BaseLanguageClient): Promise<requests.ClusterTreeAnswer> {
  return client.sendRequest(clusterTree)
}

export function askRestartPlan(client: BaseLanguageClient): Promise<requests.RestartPlanAnswer> {
  return client.sendRequest(restartPlan)
}

export function askComparison(
  client: BaseLanguageClient,
  params: requests.CompareParams,
): Promise<requests.CompareAnswer> {
  return client.sendRequest(compare, params)
}

export function askMigration(client: BaseLanguageClient, release: string): Promise<requests.MigrateAnswer> {
  return client.sendRequest(migrate, { release } satisfies requests.MigrateParams)
}

export function askPlan(client: BaseLanguageClient, params: requests.PlanParams): Promise<requests.PlanAnswer> {
  return client.sendRequest(plan, params)
}
