/**
 * The commands of lenses and actions for editors that have none of ours: each answers with a page, and shows it, as a
 * document where the editor can open one, else as a message.
 */
import {
  type Connection,
  type ExecuteCommandParams,
  MessageType,
  ShowDocumentRequest,
  ShowMessageNotification,
} from 'vscode-languageserver'
import { withoutPause } from '../core/control-flow/in-slices.ts'
import { ruleNamed, rulePage } from '../core/help/rule-page.ts'
import type { Answering } from './answering.ts'
import { fromSimulateParams } from './from-lsp.ts'
import { currentSnapshot, type Session } from './session.ts'
import { restartPlanMarkdown, simulate } from './simulate-answer.ts'

/** What an editor gets back, whether it can show something or not. */
interface PageAnswer {
  readonly markdown: string
  readonly problem?: string
}

type MakePage = (session: Session, given: unknown) => PageAnswer

const pages: Readonly<Record<string, MakePage>> = {
  'foretell.simulate': simulated,
  'foretell.showKeyspace': simulated,
  'foretell.planRollingRestart': session => ({ markdown: restartPlanMarkdown(currentSnapshot(session)) }),
  'foretell.explainRule': (_, given) => {
    const rule = ruleNamed(typeof given === 'string' ? given : '')
    return rule ? { markdown: rulePage(rule) } : { markdown: '', problem: 'Foretell has no such rule.' }
  },
}

export const pageCommands: readonly string[] = Object.keys(pages)

function simulated(session: Session, given: unknown): PageAnswer {
  const { problem, markdown } = withoutPause(simulate(currentSnapshot(session), fromSimulateParams(given)))
  return { markdown, ...(problem === undefined ? {} : { problem }) }
}

/** Undefined where the command makes no page. */
export async function runPageCommand(
  connection: Connection,
  answering: Answering,
  { command, arguments: given }: ExecuteCommandParams,
): Promise<PageAnswer | undefined> {
  const make = Object.hasOwn(pages, command) ? pages[command] : undefined
  if (!make) return undefined
  const failed: PageAnswer = { markdown: '', problem: 'Foretell could not do that; its log says where it failed.' }
  const answer = answering.overall(command, failed, session => make(session, given?.[0]))
  if (answer.problem !== undefined) say(connection, MessageType.Warning, answer.problem)
  else await showPage(connection, answering, command.replace('foretell.', ''), answer.markdown)
  return answer
}

async function showPage(connection: Connection, answering: Answering, name: string, markdown: string): Promise<void> {
  const canShow = answering.can()?.window?.showDocument?.support === true
  const uri = canShow
    ? await answering.overall<Promise<string | undefined>>(
        'keeping a page',
        Promise.resolve(undefined),
        async session => session.host.keepPage?.(`${name}.md`, markdown),
      )
    : undefined
  const isShown =
    uri !== undefined &&
    (await connection.sendRequest(ShowDocumentRequest.type, { uri, takeFocus: true }).catch(() => undefined))?.success
  if (!isShown) say(connection, MessageType.Info, markdown)
}

function say(connection: Connection, type: MessageType, message: string): void {
  void connection.sendNotification(ShowMessageNotification.type, { type, message })
}
