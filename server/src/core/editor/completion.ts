/** Completion entry point: dispatches to the provider for each kind of file. */

import { containsRedactedKey, redactWireGuardKeysInName } from '../source/redact-secrets.ts'
import { mapEditToSource } from '../source/rendered-file.ts'
import { getSpanText } from '../source/span.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import { getCassandraYamlCompletions } from './cassandra-yaml/completion.ts'
import { getClientCompletions } from './clients/completion.ts'
import { getCqlCompletions } from './cql/completion.ts'
import { findCqlFile } from './cql/cursor-context.ts'
import { completeInString } from './cql/query-completion.ts'
import { completeHalfTypedLine } from './deployments/half-typed-line.ts'
import { getContainerVariableCompletions } from './deployments/variable-completion.ts'
import type { CompletionItem } from './editor-types.ts'
import { getProjectConfigCompletions } from './foretell-yaml/completion.ts'
import { getJavaOptionCompletions } from './jvm/java-options.ts'
import { getSnitchPropertyCompletions } from './properties/snitch-properties.ts'
import { queryRenderedFiles } from './rendered-file-query.ts'
import { getSuppressionCompletions } from './suppression-comments.ts'
import { getWireGuardCompletions } from './wireguard/completion.ts'
import { getNetdevCompletions } from './wireguard/netdev-keys.ts'

/** This opens the list only in CQL. Elsewhere it would interrupt the typing of an address or a version. */
export const cqlTriggerCharacter = '.'

/** A line of CQL often ends with one of these. Enter must then start a new line, so they open no list. */
const lineEndCharacters = [',', '(']

/** `trigger` is the typed character that asked for the list, if any. */
export function getCompletions(
  snapshot: Snapshot,
  path: string,
  offset: number,
  trigger = '',
): readonly CompletionItem[] {
  const parsed = snapshot.parsed.get(path)
  const inString = parsed && completeInString(snapshot, parsed, offset)
  if (inString) return lineEndCharacters.includes(trigger) ? [] : inString.filter(isOffered)
  if (trigger === cqlTriggerCharacter && !findCqlFile(snapshot, path)) return []

  const items = listCompletions(snapshot, { path, offset, trigger })
  const typed = items.find(({ kind, label, replace }) => kind === 'name' && label === getSpanText(replace))
  if (!typed) return items

  // `dc=wesy` declares that name, and so does `ALTER TABLE wesy`. It is an answer only if it exists without this text.
  const { file, start, end } = typed.replace
  const erased = snapshot.withTexts(new Map([[path, file.text.slice(0, start) + file.text.slice(end)]]))
  const exists = listCompletions(erased, { path, offset: start, trigger: '' }).some(
    ({ label }) => label === typed.label,
  )
  return exists ? items : items.filter(({ label }) => label !== typed.label)
}

interface CompletionRequest {
  readonly path: string
  readonly offset: number
  readonly trigger: string
}

function listCompletions(snapshot: Snapshot, request: CompletionRequest): readonly CompletionItem[] {
  const { path, offset } = request
  const parsed = snapshot.parsed.get(path)
  const complete = (source: Snapshot) => collectCompletions(source, request)
  const finishedItems =
    parsed?.kind === 'unrecognised' ? completeHalfTypedLine(snapshot, parsed.file, offset, complete) : undefined
  return (finishedItems?.length ? finishedItems : complete(snapshot)).filter(isOffered)
}

/** An incomplete `dc=` declares a datacenter with an empty name. */
const isOffered = ({ label }: CompletionItem): boolean =>
  label !== '' && !containsRedactedKey(redactWireGuardKeysInName(label))

function collectCompletions(
  snapshot: Snapshot,
  { path, offset, trigger }: CompletionRequest,
): readonly CompletionItem[] {
  const parsed = snapshot.parsed.get(path)
  const directItems = parsed ? completeInFile(snapshot, parsed, offset, trigger) : []
  if (directItems.length > 0) return directItems
  const renderedItems = queryRenderedFiles(snapshot, path, offset, (file, renderedOffset) =>
    completeInRenderedFile(snapshot, file, renderedOffset, trigger),
  )
  return (
    renderedItems ??
    (parsed?.kind === 'unrecognised' ? getContainerVariableCompletions(snapshot, parsed.file, offset) : [])
  )
}

/** Completes in a rendered file, and keeps only the items that replace text that appears verbatim in the workspace. */
function completeInRenderedFile(
  snapshot: Snapshot,
  file: ParsedFile,
  offset: number,
  trigger: string,
): CompletionItem[] | undefined {
  const items = completeInFile(snapshot, file, offset, trigger).flatMap(item => {
    const edit = mapEditToSource({ span: item.replace, newText: '' })
    return edit ? [{ ...item, replace: edit.span }] : []
  })
  return items.length > 0 ? items : undefined
}

function completeInFile(
  snapshot: Snapshot,
  parsed: ParsedFile,
  offset: number,
  trigger: string,
): readonly CompletionItem[] {
  const { path } = parsed.file
  const suppression = getSuppressionCompletions(snapshot, parsed, offset)
  if (suppression) return suppression

  switch (parsed.kind) {
    case 'foretell-yaml':
      return getProjectConfigCompletions(snapshot, parsed, offset)
    case 'wireguard':
      return getWireGuardCompletions(snapshot, path, offset)
    case 'cassandra-yaml':
      return getCassandraYamlCompletions(snapshot, parsed, offset)
    case 'client-config':
      return getClientCompletions(snapshot, parsed, offset)
    case 'network-config':
      return getNetdevCompletions(parsed.file, offset)
    case 'rackdc':
    case 'topology':
      return getSnitchPropertyCompletions(snapshot, parsed, offset)
    case 'jvm-options':
    case 'cassandra-env':
      return getJavaOptionCompletions(snapshot, parsed, offset)
    default:
      return lineEndCharacters.includes(trigger) ? [] : getCqlCompletions(snapshot, path, offset, trigger !== '')
  }
}
