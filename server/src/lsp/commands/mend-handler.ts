/** Handlers that fix a cluster which has never run: a request that only computes the edit, and a command that asks. */

import { type CancellationToken, type Connection, MessageType, ShowMessageNotification } from 'vscode-languageserver'
import type { Task } from '../../core/control-flow/task.ts'
import { getLinkTarget, type SourceFile } from '../../core/source/source-file.ts'
import { replaceChangedLines } from '../../core/source/text-edit.ts'
import { describeMending, describeRefusal, summarizeMending } from '../../core/workspace/mending/describe-mending.ts'
import { type FixedFileChange, mendCluster } from '../../core/workspace/mending/mend-cluster.ts'
import { selectMendingScope } from '../../core/workspace/mending/mending-scope.ts'
import { toWorkspaceEdit } from '../edits/compute-edit.ts'
import { findJsonStringProperty } from '../protocol/from-lsp.ts'
import type { MendResponse } from '../protocol/mend-requests.ts'
import type { LspRequestRunner } from '../requests/request-runner.ts'
import { buildLastGoodAnalysis, getAnalysis, getFilesSnapshot } from '../session/analysis.ts'
import type { LanguageServerSession } from '../session/session-state.ts'

const failedResponse: MendResponse = { problem: 'Nothing was fixed. See the Foretell log for details.', lines: [] }
const changedResponse: MendResponse = { problem: 'The files have changed meanwhile. Run the command again.', lines: [] }

export function runMendRequest(
  runner: LspRequestRunner,
  params: unknown,
  token: CancellationToken,
): Promise<MendResponse> {
  const handler = (session: LanguageServerSession) => handleMend(session, findJsonStringProperty(params, 'cluster'))
  return runner.withProgress('fixing the cluster', failedResponse, { params, token, handler })
}

function* handleMend(session: LanguageServerSession, cluster: string | undefined): Task<MendResponse> {
  const snapshot = getFilesSnapshot(session)
  const scope = selectMendingScope(snapshot, cluster)
  // Pasted output also shows that the cluster has run.
  const withPaste = session.paste && scope.ok ? selectMendingScope(getAnalysis(session).snapshot, cluster) : scope
  const refusal = withPaste.ok ? undefined : withPaste.error
  if (refusal || !scope.ok)
    return refusal
      ? {
          problem: describeRefusal(refusal, path => path),
          lines: [],
          ...(refusal.kind === 'needs-cluster' && { clusters: refusal.names }),
        }
      : failedResponse

  // A file that is not valid UTF-8 would lose bytes when it is saved.
  const { toUri } = session.main
  const mending = yield* mendCluster(snapshot, {
    scope: scope.value,
    canEdit: ({ path, text }) => toUri(path) !== undefined && !text.includes('\ufffd'),
  })

  // The user may have typed between the steps.
  yield* buildLastGoodAnalysis(session)
  const current = getFilesSnapshot(session)
  const changes = mending.changes.filter(({ before }) => isFirstLink(before, mending.changes))
  if (
    changes.some(
      ({ before }) => snapshot.parsed.get(before.path)?.file.text !== current.parsed.get(before.path)?.file.text,
    )
  )
    return changedResponse

  const edit =
    changes.length > 0
      ? toWorkspaceEdit(
          changes.map(({ before, after }) => replaceChangedLines(before, after.text)),
          toUri,
        )
      : undefined
  return {
    lines: describeMending(mending, false, path => path),
    summary: summarizeMending(mending),
    ...(edit && { edit }),
  }
}

/** Several links to one file must not get the edit several times. */
const isFirstLink = (file: SourceFile, changes: readonly FixedFileChange[]): boolean =>
  !file.link ||
  (
    changes.find(({ before }) => before.path === getLinkTarget(file)) ??
    changes.find(({ before }) => getLinkTarget(before) === getLinkTarget(file))
  )?.before === file

/** For editors without the Foretell extension: asks as its command does, and then applies the edit. */
export async function runMendCommand(
  connection: Connection,
  runner: LspRequestRunner,
  argument: unknown,
  token: CancellationToken,
): Promise<MendResponse> {
  const preview = await runMendRequest(runner, argument, token)
  const { clusters, problem, lines } = preview
  const ask = async (message: string, titles: readonly string[]) =>
    (await connection.window.showWarningMessage(message, ...titles.map(title => ({ title }))))?.title
  const inform = (message: string) =>
    void connection.sendNotification(ShowMessageNotification.type, { type: MessageType.Info, message })

  if (clusters) {
    const cluster = await ask('Which cluster has never run?', clusters)
    return cluster === undefined ? preview : runMendCommand(connection, runner, { cluster }, token)
  }
  if (!preview.edit) {
    inform(problem ?? lines.join('\n'))
    return preview
  }

  const confirmation = 'It Has Never Run'
  const question = 'Has this cluster never run? These fixes can harm nodes that have data.'
  if ((await ask([question, ...lines].join('\n'), [confirmation, 'Cancel'])) !== confirmation) return preview

  // Only what the user has seen is applied. Another file may show by now that the cluster has run.
  const { edit } = await runMendRequest(runner, argument, token)
  if (!edit || JSON.stringify(edit) !== JSON.stringify(preview.edit)) {
    inform(changedResponse.problem!)
    return changedResponse
  }
  const applied = await runner.applyEdit(edit, 'Fix the cluster')
  return applied ? preview : { ...preview, problem: 'The editor did not apply the changes.' }
}
