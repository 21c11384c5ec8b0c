/** The server's own requests and commands: which is answered by which feature of the core. */
import type { CancellationToken, Connection, ExecuteCommandParams } from 'vscode-languageserver'
import { ruleNamed, rulePage, ruleTitles } from '../core/help/rule-page.ts'
import { clusterMaps } from '../core/reports/cluster-map.ts'
import { smallestLossOf } from '../core/reports/smallest-loss.ts'
import type { Answering } from './answering.ts'
import { clusterTree } from './cluster-tree-answer.ts'
import { compareWithBase, noComparison, readBase } from './compare-answer.ts'
import {
  type ClusterMapsAnswer,
  type ClusterTreeAnswer,
  type CompareAnswer,
  clusterMapsRequest,
  clusterTreeRequest,
  compareRequest,
  type ExplainRuleAnswer,
  explainRuleRequest,
  type LosableThingAnswer,
  losableThingsRequest,
  type MigrateAnswer,
  migrateRequest,
  type PlanAnswer,
  planRequest,
  type RestartPlanAnswer,
  restartPlanRequest,
  type SimulateAnswer,
  type SmallestLossAnswer,
  simulateRequest,
  smallestLossRequest,
} from './custom-requests.ts'
import { runPageCommand } from './editor-commands.ts'
import {
  fromCompareParams,
  fromPlanParams,
  fromSimulateParams,
  fromSmallestLossParams,
  textMember,
} from './from-lsp.ts'
import { migrate, noMigration } from './migrate-answer.ts'
import { answerPlan, noPlan } from './plan-answer.ts'
import { currentSnapshot } from './session.ts'
import { losableThings, restartPlanMarkdown, simulate } from './simulate-answer.ts'
import { uriUnderRoots } from './uri-paths.ts'

const noSimulation: SimulateAnswer = { problem: 'The simulation failed; see the log of Foretell.', markdown: '' }

export function answerOwnRequests(connection: Connection, answering: Answering): void {
  const { overall } = answering
  connection.onRequest(losableThingsRequest, (): LosableThingAnswer[] =>
    overall('things to lose', [], session => losableThings(currentSnapshot(session))),
  )
  connection.onRequest(simulateRequest, (params: unknown, cancelled: CancellationToken) =>
    answering.inSlices('simulate', noSimulation, {
      params,
      cancelled,
      answer: session => simulate(currentSnapshot(session), fromSimulateParams(params), session.base),
    }),
  )
  connection.onRequest(
    clusterTreeRequest,
    (): ClusterTreeAnswer =>
      overall<ClusterTreeAnswer>('cluster tree', { clusters: [] }, session =>
        clusterTree(currentSnapshot(session), session.inside.uriOf),
      ),
  )
  connection.onRequest(
    clusterMapsRequest,
    (): ClusterMapsAnswer =>
      overall<ClusterMapsAnswer>('cluster maps', { clusters: [] }, session => ({
        clusters: clusterMaps(currentSnapshot(session)),
      })),
  )
  connection.onRequest(
    smallestLossRequest,
    (params: unknown): SmallestLossAnswer =>
      overall('smallest loss', { sets: [], says: noSimulation.problem! }, session =>
        smallestLossOf(currentSnapshot(session), fromSmallestLossParams(params)),
      ),
  )
  connection.onRequest(
    restartPlanRequest,
    (): RestartPlanAnswer =>
      overall('restart plan', { markdown: '' }, session => ({
        markdown: restartPlanMarkdown(currentSnapshot(session)),
      })),
  )
  connection.onRequest(explainRuleRequest, (params: unknown): ExplainRuleAnswer => {
    const rule = ruleNamed(textMember(params, 'rule') ?? '')
    return { markdown: rule ? rulePage(rule) : '', rules: ruleTitles() }
  })
  connection.onRequest(
    migrateRequest,
    (params: unknown): MigrateAnswer => migrationTo(answering, textMember(params, 'release') ?? ''),
  )
  connection.onRequest(
    planRequest,
    (params: unknown): PlanAnswer =>
      overall('plan', noPlan, session =>
        answerPlan(
          currentSnapshot(session),
          fromPlanParams(params),
          path => session.inside.uriOf(path) ?? uriUnderRoots(session.roots, path),
        ),
      ),
  )
  answerComparisons(connection, answering)
  connection.onExecuteCommand(params => runCommand(connection, answering, params))
}

function answerComparisons(connection: Connection, { overall }: Answering): void {
  connection.onRequest(compareRequest, async (params: unknown): Promise<CompareAnswer> => {
    const failed = 'The comparison failed; see the log of Foretell.'
    const problem = await overall<Promise<string | undefined>>(
      'files of a revision',
      Promise.resolve(failed),
      session => readBase(session, fromCompareParams(params)),
    )
    if (problem !== undefined) return { ...noComparison, problem }
    return overall('comparison', { ...noComparison, problem: failed }, compareWithBase)
  })
}

function migrationTo({ overall }: Answering, release: string): MigrateAnswer {
  return overall('migration', noMigration, session =>
    migrate(currentSnapshot(session), release, session.host.today(), session.inside.uriOf),
  )
}

/** For editors without our commands. */
async function runCommand(connection: Connection, answering: Answering, asked: ExecuteCommandParams) {
  const first: unknown = asked.arguments?.[0]
  if (asked.command === 'foretell.migrateToRelease')
    return applyMigration(connection, answering, typeof first === 'string' ? first : '')
  return (await runPageCommand(connection, answering, asked)) ?? null
}

/** What the client's command does, without asking and without the setting. */
async function applyMigration(connection: Connection, answering: Answering, release: string): Promise<MigrateAnswer> {
  const answer = migrationTo(answering, release)
  if (!answer.edit) return answer
  const { applied } = await connection.workspace.applyEdit({
    label: `Migrate to Cassandra ${answer.release}`,
    edit: answer.edit,
  })
  return applied ? answer : { ...answer, problem: 'The editor did not apply the changes.' }
}
