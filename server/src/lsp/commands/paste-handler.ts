/**
 * Handler for `foretell/paste`, which adds output of nodetool to the session as if it were a file, or removes it. It
 * diagnoses an error message, whether that is alone or beside such output.
 */

import { explainText } from '../../core/reports/diagnosis/diagnosis-document.ts'
import { renderMarkdown } from '../../core/reports/document.ts'
import { selectScenarios } from '../../core/reports/scenarios/select-scenarios.ts'
import type { Span } from '../../core/source/span.ts'
import { addPastedOutput } from '../../core/workspace/saved-output/pasted-output.ts'
import { viewWorkspace } from '../files/loose-files.ts'
import type { PasteResponse } from '../protocol/custom-requests.ts'
import { findJsonStringProperty, isRecord } from '../protocol/from-lsp.ts'
import { toCommandUri, toLspLocation } from '../protocol/to-lsp.ts'
import { uriToPath } from '../protocol/uri-paths.ts'
import { shiftLspPositions, withStaleNotice } from '../requests/stale-files.ts'
import { getAnalysis, getLastGoodAnalysis } from '../session/analysis.ts'
import { setPaste } from '../session/session.ts'
import type { LanguageServerSession } from '../session/session-state.ts'

export const failedPasteResponse: PasteResponse = {
  clusters: [],
  problem: 'See the Foretell log for details.',
}

/** A text that describes no cluster leaves the previous paste in place. */
export function handlePaste(session: LanguageServerSession, params: unknown): PasteResponse {
  const [text, uri, replication] = ['output', 'uri', 'replication'].map(name => findJsonStringProperty(params, name))
  if (text === undefined) {
    setPaste(session, undefined)
    return { clusters: [] }
  }
  if (!uri) return { clusters: [], problem: 'The request has no `uri` for the pasted text.' }
  const { snapshot } = getLastGoodAnalysis(viewWorkspace(session))
  const result = addPastedOutput(snapshot, text)

  // A restarted server cannot know which files are older than the paste, so it replaces none.
  const isRestored = isRecord(params) && params.isRestored === true
  if (result.ok) setPaste(session, { uri, text, earlier: new Map(isRestored ? [] : session.main.files.synced) })

  const explanation = diagnose(viewWorkspace(session), text, replication, result.ok)
  return {
    ...(result.ok
      ? { clusters: result.value.clusters.map(({ name }) => name) }
      : { clusters: [], problem: result.error }),
    ...(explanation && { explanation }),
  }
}

/** Output that is saved again is later than the paste, even if it has the same text. */
export function noteWrittenFiles(session: LanguageServerSession, events: readonly { readonly uri: string }[]): void {
  const later = events.filter(({ uri }) => session.paste?.earlier.delete(uriToPath(session.roots, uri) ?? ''))
  if (later.length > 0) setPaste(session, session.paste)
}

/** The replication may have been entered for a cluster that is gone, and is then ignored. */
function diagnose(
  session: LanguageServerSession,
  text: string,
  entered: string | undefined,
  hasOutput: boolean,
): string | undefined {
  const analysis = getAnalysis(session)
  const { snapshot } = hasOutput ? getLastGoodAnalysis(session) : analysis
  const { toUri } = session.main
  const toLink = (span: Span) => {
    const location = shiftLspPositions(analysis, toUri, toLspLocation(span, toUri))
    return (
      location && toCommandUri({ name: 'foretell.showPlaces', arguments: [location.uri, location.range.start, []] })
    )
  }
  const document = explainText(text, snapshot, {
    replication: entered && selectScenarios(snapshot, { replication: entered }).ok ? entered : undefined,
    toLink,
    isEditor: true,
    errorsOnly: hasOutput,
  })
  return document && withStaleNotice(analysis, { markdown: renderMarkdown(document) }).markdown
}
