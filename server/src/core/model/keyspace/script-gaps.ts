/** Lists the statements that are not analyzed, such as those that are hidden or whose keyspace is unknown. */

import { memoize } from '../../cache/memoize.ts'
import { defaultGcGraceSeconds } from '../../catalog/cql-replication.ts'
import { unique } from '../../collections/lists.ts'
import { joinSentences } from '../../format/message-template.ts'
import type { Aspect, NotAnalyzed } from '../../source/not-analyzed.ts'
import { notAnalyzedAt } from '../../source/not-analyzed.ts'
import type { SourceFile } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import { createSpan, getSpanText } from '../../source/span.ts'
import { findDriverUse } from '../../syntax/source-code/driver-use.ts'
import { detectProgrammingLanguage } from '../../syntax/source-code/languages.ts'
import type { Cluster, Keyspace } from '../cluster/cluster.ts'
import { isApplicationFile, isForTests, type PurposeLookup } from '../joins/file-purpose.ts'
import { getKeyspaceSchema } from './keyspace-schema.ts'
import { isNumberedScript } from './schema-scripts.ts'
import type { ScriptedOperation } from './scripted-operations.ts'
import { getOperationKeyspace } from './scripted-operations.ts'

/** The text decides, because a keyword may be misspelled, and a statement without `;` includes the next one. */
function listStatementAspects(span: Span): readonly Aspect[] {
  const text = getSpanText(span)
  if (mayChangeKeyspace(text)) return ['replication', 'settings']
  if (/\b(?:create|alter)\s{1,99}(?:role|user)\b/i.test(text)) return ['authentication']
  // A view adds to what the writes of clients need.
  return /\bmaterialized\b/i.test(text) ? ['clients', 'settings'] : ['settings']
}

const keyspaceChangePattern = /\b(?:create|alter|drop)\s{1,99}(?:keyspace|schema)\b/gi
const replicationPattern = /\breplication\s{0,99}[=:{]/gi
const keyspaceNamePattern =
  /\b(?:create|alter|drop)\s{1,99}(?:keyspace|schema)\s{1,99}(?:if\s{1,9}(?:not\s{1,9})?exists\s{1,99})?(\w{1,48}|"\w{1,48}")(?:\s{1,99}with\b|\s{0,9};)/gi

/** In `DESCRIBE KEYSPACE` or in a column named `schema`, the word changes no keyspace. */
const mayChangeKeyspace = (text: string): boolean =>
  /^(?:desc|describe|select|insert|create\s{1,9}table)\s/i.test(text)
    ? [keyspaceChangePattern, replicationPattern].some(pattern => text.search(pattern) >= 0)
    : /\b(?:keyspace|schema|replication)\b/i.test(text)

export function describeUnreadStatement(span: Span, reason: string): NotAnalyzed {
  const entry = notAnalyzedAt(span, reason, listStatementAspects(span))
  const keyspaces = entry.affects.includes('replication') ? listKeyspacesFrom(span) : undefined
  return keyspaces ? { ...entry, keyspaces } : entry
}

const scanKeyspaceChanges = memoize(({ text }: SourceFile) =>
  [keyspaceNamePattern, keyspaceChangePattern, replicationPattern, /\bmaterialized\b|\bsystem_auth\b/gi].map(
    pattern => [...text.matchAll(pattern)],
  ),
)

/**
 * Lists the keyspaces that a broken statement may swallow or keep from running: those in it and after it. Returns
 * undefined if a name is illegible, or if more may depend on it, such as a view or the later files of a history.
 */
function listKeyspacesFrom({ file, start, end }: Span): readonly string[] | undefined {
  if (isNumberedScript(file.path)) return undefined
  const [names = [], changes = [], maps = [], others = []] = scanKeyspaceChanges(file).map(matches =>
    matches.filter(({ index }) => index >= start),
  )
  const isLegible = names.some(({ index }) => index < end) && names.length >= Math.max(changes.length, maps.length)
  if (!isLegible || others.length > 0) return undefined
  return unique(names.map(([, name = '']) => (name.startsWith('"') ? name.slice(1, -1) : name.toLowerCase())))
}

export function describeHiddenStatement(span: Span): NotAnalyzed {
  const reason =
    'The statement was not read, because no semicolon ends the text before it. Remove that text, or add the semicolon.'
  return describeUnreadStatement(span, reason)
}

/**
 * Lists what needs the replication or the repairs of a keyspace, in scripts that leave the keyspace to someone else. A
 * statement that names an unknown keyspace concerns none of the known ones.
 */
export function listUnplacedStatements(clusters: readonly Cluster[]): readonly NotAnalyzed[] {
  const unplaced = clusters.flatMap(({ unplacedContents = [] }) => unplacedContents)
  if (unplaced.length === 0) return []
  const placed = new Set(clusters.flatMap(({ keyspaces }) => keyspaces).flatMap(({ operations }) => operations))
  const isUndecided = (operation: ScriptedOperation) =>
    !placed.has(operation) && (operation.isPlaced || getOperationKeyspace(operation) === undefined)
  return unplaced.flatMap(contents => {
    const { tables } = getKeyspaceSchema(contents)
    const graces = new Map(contents.tables.map(({ name, gcGraceSeconds }) => [name.value, gcGraceSeconds]))
    return contents.operations.filter(isUndecided).flatMap(operation => {
      const { name, span, keyspace, isPlaced } = operation
      const advice =
        keyspace === undefined
          ? 'Name its folder after the keyspace.'
          : isPlaced && 'No script creates the one that is selected.'
      const describe = (subject: string, effect: string) =>
        joinSentences(`The keyspace of this ${subject} is unknown, so ${effect} not checked.`, advice)
      const table = tables.get(name.value)
      if (table?.isView && table.creation === operation)
        return notAnalyzedAt(span, describe('view', 'the nodes that its writes need are'), ['clients', 'settings'])
      const grace = graces.get(name.value)
      if (grace?.kind !== 'known' || grace.value >= defaultGcGraceSeconds || grace.span?.file !== span.file) return []
      const isSetHere = grace.span.start > span.start && grace.span.start < span.end
      return isSetHere
        ? notAnalyzedAt(grace.span, describe('table', 'its short gc_grace_seconds is'), ['settings'])
        : []
    })
  })
}

/** Accord takes over the ordinary requests of such a table, and rejects levels such as LOCAL_QUORUM. */
export const listAccordTables = ({ name, tables }: Keyspace): readonly NotAnalyzed[] =>
  tables.flatMap(table => {
    const mode = table.options.get('transactional_mode')
    if (!mode || mode.value.toLowerCase() === 'off') return []
    const reason = `Table ${name}.${table.name.value} uses Accord transactions (transactional_mode), which Foretell does not simulate.`
    return { ...notAnalyzedAt(mode.span, reason, ['clients']), keyspaces: [name] }
  })

/** Tables in source code are not simulated, but a view there would change a verdict. */
export const listViewsInCode = (file: SourceFile, getPurpose: PurposeLookup): readonly NotAnalyzed[] =>
  isForTests(getPurpose(file.path)) ? [] : listViews(file).filter(() => isApplicationFile(file, getPurpose))

const listViews = memoize((file: SourceFile): readonly NotAnalyzed[] => {
  const offset = detectProgrammingLanguage(file.path)
    ? file.text.search(/["'`]\s{0,99}create\s{1,99}materialized\s{1,99}view\s/i)
    : -1
  if (offset < 0 || !findDriverUse(file)) return []
  const reason = 'It creates a materialized view, which Foretell simulates only from a CQL script.'
  return [notAnalyzedAt(createSpan(file, offset, offset), reason, ['clients'])]
})
