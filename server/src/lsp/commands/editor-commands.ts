/**
 * Server-side commands for code lenses and code actions, for editors without the Foretell extension.
 *
 * Each command returns a Markdown page and shows it: as a document if the editor can open one, and otherwise as a
 * message.
 */

import {
  type Connection,
  type ExecuteCommandParams,
  MessageType,
  ShowDocumentRequest,
  ShowMessageNotification,
} from 'vscode-languageserver'
import { runToCompletion } from '../../core/control-flow/task.ts'
import { formatPlanCommand, listPlanArguments } from '../../core/format/plan-link.ts'
import { findRuleById, renderRulePage } from '../../core/help/rule-page.ts'
import { renderPlanPage, renderRestartPlans } from '../plans/plan-handler.ts'
import { parsePlanToOpen, parseSimulateParams } from '../protocol/from-lsp.ts'
import type { LspRequestRunner } from '../requests/request-runner.ts'
import { withStaleNotice } from '../requests/stale-files.ts'
import { getAnalysis } from '../session/analysis.ts'
import type { LanguageServerSession } from '../session/session-state.ts'
import { handleSimulate } from './simulate-handler.ts'

/** The result of a command. It is returned whether or not the editor can show the page. */
interface PageResult {
  readonly markdown: string
  readonly problem?: string
}

type PageRenderer = (session: LanguageServerSession, argument: unknown) => PageResult

/**
 * The commands of `workspace/executeCommand`, with an example of their `arguments`:
 * - `simulate`: `[{ "lose": ["rack:dc1/r1"] }]`
 * - `showKeyspace`: `[{ "keyspace": "shop" }]`
 * - `planRollingRestart`: none
 * - `openPlan`: `[{ "link": { "procedure": "change-factor", "options": { "keyspace": "shop", "to": "3" } } }]`
 * - `explainRule`: `["seeds/too-few"]`
 */
const pageRenderers: Readonly<Record<string, PageRenderer>> = {
  'foretell.simulate': renderSimulationPage,
  'foretell.showKeyspace': renderSimulationPage,
  'foretell.planRollingRestart': session => ({ markdown: renderRestartPlans(getAnalysis(session)) }),
  'foretell.openPlan': renderLinkedPlan,
  'foretell.explainRule': (_, argument) => {
    const rule = findRuleById(typeof argument === 'string' ? argument : '')
    return rule
      ? { markdown: renderRulePage(rule) }
      : { markdown: '', problem: 'Unknown rule. Run `foretell rules` to list all rules.' }
  },
}

export const reportPageCommands: readonly string[] = Object.keys(pageRenderers)

function renderSimulationPage(session: LanguageServerSession, argument: unknown): PageResult {
  const analysis = getAnalysis(session)
  const { problem, markdown } = runToCompletion(
    handleSimulate(analysis.snapshot, parseSimulateParams(argument), 'terminal'),
  )
  return withStaleNotice(analysis, { markdown, ...(problem === undefined ? {} : { problem }) })
}

/** Without a wizard, a plan that needs more options gives the error that names them, and the command to complete. */
function renderLinkedPlan(session: LanguageServerSession, argument: unknown): PageResult {
  const { link, cluster } = parsePlanToOpen(argument)
  const params = {
    name: link.procedure,
    options: listPlanArguments(link).slice(1).join(' '),
    ...(cluster && { cluster }),
  }
  const { markdown, problem } = renderPlanPage(getAnalysis(session), params, 'terminal')
  return { markdown, ...(problem && { problem: `${problem} Start from \`${formatPlanCommand(link)}\`.` }) }
}

/** Runs a command and shows its page. Returns undefined if the command is not one that renders a page. */
export async function runLspPageCommand(
  connection: Connection,
  runner: LspRequestRunner,
  { command, arguments: args }: ExecuteCommandParams,
): Promise<PageResult | undefined> {
  const render = Object.hasOwn(pageRenderers, command) ? pageRenderers[command] : undefined
  if (!render) return undefined
  const fallback: PageResult = { markdown: '', problem: 'The command failed. See the Foretell log for details.' }
  const result = runner.withWorkspace(command, args?.[0], fallback, session => render(session, args?.[0]))
  if (result.problem !== undefined) showMessage(connection, MessageType.Warning, result.problem)
  else await showPage(connection, runner, command.replace('foretell.', ''), result.markdown)
  return result
}

async function showPage(
  connection: Connection,
  runner: LspRequestRunner,
  name: string,
  markdown: string,
): Promise<void> {
  const canShow = runner.getCapabilities()?.window?.showDocument?.support === true
  const uri = canShow
    ? await runner.withSession<Promise<string | undefined>>(
        'saving a page',
        Promise.resolve(undefined),
        async session => session.host.savePage?.(`${name}.md`, markdown),
      )
    : undefined
  const isShown =
    uri !== undefined &&
    (await connection.sendRequest(ShowDocumentRequest.type, { uri, takeFocus: true }).catch(() => undefined))?.success
  if (!isShown) showMessage(connection, MessageType.Info, markdown)
}

function showMessage(connection: Connection, type: MessageType, message: string): void {
  void connection.sendNotification(ShowMessageNotification.type, { type, message })
}
