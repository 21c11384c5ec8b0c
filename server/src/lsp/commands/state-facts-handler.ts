/** Handler for `foretell/stateFacts`, which returns a cluster's foretell.yaml with the lines that the user asks for. */
import { keepQuestion } from '../../core/reports/what-if/keep-question.ts'
import { stateFacts } from '../../core/reports/what-if/state-facts.ts'
import { getOriginPath } from '../../core/source/rendered-file.ts'
import type { StateFactsResponse } from '../protocol/custom-requests.ts'
import { findJsonStringProperty, isRecord, parseWhatIfParams } from '../protocol/from-lsp.ts'
import { pathToUri } from '../protocol/uri-paths.ts'
import { getAnalysis } from '../session/analysis.ts'
import type { LanguageServerSession } from '../session/session-state.ts'

export function handleStateFacts(session: LanguageServerSession, params: unknown): StateFactsResponse {
  const { snapshot, files } = getAnalysis(session)
  const question = parseWhatIfParams(params)
  const cluster = snapshot.clusters.find(({ name }) => name === question.cluster)
  const span = cluster?.nodes[0]?.span ?? cluster?.keyspaces[0]?.nameSpan
  const root = span && session.roots.find(({ prefix }) => getOriginPath(span).startsWith(prefix))
  if (!cluster || !root) return askForFolder(session.viewed?.uri)

  const { file } = cluster.config
  const path = file?.path ?? `${root.prefix}foretell.yaml`
  const current = files.parsed.get(path)
  if (current?.file.text !== file?.text || current?.problems.length)
    return { problem: `Correct the syntax of ${path} first.` }
  const subject =
    (['values', 'logins', 'levels', 'memory', 'assertion'] as const).find(
      name => name === findJsonStringProperty(params, 'subject'),
    ) ?? 'missing'
  const keepsTrial = isRecord(params) && params.keepsTrial === true
  const result =
    subject === 'assertion'
      ? keepQuestion({ snapshot, files }, cluster, path, question)
      : stateFacts(snapshot, cluster, path, { ...question, subject, keepsTrial })
  return result.ok
    ? { edit: { ...result.value, uri: pathToUri(session.roots, path)!, before: file?.text ?? null } }
    : { problem: result.error }
}

/** `uri` is that of a file outside the workspace. An untitled one has no folder yet. */
function askForFolder(uri: string | undefined): StateFactsResponse {
  const place = 'foretell.yaml belongs in the folder with the files of this cluster.'
  if (uri?.startsWith('untitled:')) return { problem: `${place} Save the file, and open its folder first.` }

  return { problem: `${place} Open that folder first.`, ...(uri && { folder: uri.slice(0, uri.lastIndexOf('/') + 1) }) }
}
