/** The text edits of a remedy that moves no data. */

import { isConsistencyLevel } from '../analysis/requests/consistency-level.ts'
import { unique } from '../collections/lists.ts'
import { formatYamlScalar } from '../format/escape.ts'
import type { Node } from '../model/node/node.ts'
import { getRawNodeSetting } from '../model/node/setting.ts'
import type { WorkloadConfig } from '../project-config/project-config.ts'
import { isRendered } from '../source/rendered-file.ts'
import type { SourceFile } from '../source/source-file.ts'
import { createSpan, getSpanText, type Span } from '../source/span.ts'
import type { TextEdit } from '../source/text-edit.ts'
import type { Remedy } from './describe-remedy.ts'
import { chooseFailover, findDeclaration, isSameSpan, listLevelChanges } from './remedy-change.ts'
import { authReadSetting } from './role-candidates.ts'

/** Empty unless the whole remedy can be written, so that no edit makes half of it. */
export function listRemedyEdits({ target, change }: Remedy): readonly TextEdit[] {
  if (change.replication || change.authReplication || change.addNodes) return []
  const { keyspace, workloads } = target
  const { failover, authRead } = change
  const edits = [
    ...listLevelChanges(keyspace, change).map(({ span, to }) => span && replaceLevel(span, to)),
    ...(authRead ? keyspace.cluster!.nodes.map(node => writeAuthLevel(node, authRead)) : []),
    ...(failover ? unique(workloads.map(findDeclaration)) : []).map(
      entry => entry && writeFailover(entry, chooseFailover(entry.clients, failover!)),
    ),
  ]
  if (!edits.every(edit => edit !== undefined)) return []
  // Nodes can share a file, and reads and writes a level.
  return edits.filter(({ span }, index) => edits.findIndex(other => isSameSpan(other.span, span)) === index)
}

function replaceLevel(span: Span, newLevel: string): TextEdit | undefined {
  const level = getSpanText(span).replace(/^["']|["']$/g, '')
  // Spring also accepts `local-quorum`.
  const isLiteral = isConsistencyLevel(level.toUpperCase().replaceAll('-', '_')) && !isRendered(span.file)
  return isLiteral ? { span, newText: getSpanText(span).replace(level, newLevel) } : undefined
}

function writeAuthLevel(node: Node, level: string): TextEdit | undefined {
  const setting = getRawNodeSetting(node, authReadSetting)
  if (setting.kind === 'unknown') return undefined
  if (setting.kind === 'known' && setting.span) return replaceLevel(setting.span, level)
  const name = getRawNodeSetting(node, 'authenticator')
  if (name.kind !== 'known' || !name.span || isRendered(name.span.file)) return undefined
  const { file } = name.span
  const start = file.text.lastIndexOf('\nauthenticator:', name.span.start) + 1
  if (!file.text.startsWith('authenticator:', start)) return undefined
  return { span: createSpan(file, start, start), newText: `${authReadSetting}: ${level}${getLineBreak(file)}` }
}

const getLineBreak = ({ text }: SourceFile): string => (text.includes('\r\n') ? '\r\n' : '\n')

function writeFailover({ span, spans }: WorkloadConfig, names: readonly string[]): TextEdit | undefined {
  const list = `[${names.map(formatYamlScalar).join(', ')}]`
  const [existing, keyspace] = [spans.get('failover'), spans.get('keyspace')]
  if (existing) return getSpanText(existing).startsWith('[') ? { span: existing, newText: list } : undefined
  const { file } = span
  // A key that comes from an anchor is elsewhere.
  if (!keyspace || keyspace.start < span.start || keyspace.end > span.end) return undefined
  if (file.text[span.start] === '{') {
    const end = span.start + getSpanText(span).slice(0, -1).trimEnd().length
    const isPlain = file.text[span.end - 1] === '}' && file.text[end - 1] !== ',' && !getSpanText(span).includes('#')
    return isPlain ? { span: createSpan(file, end, end), newText: `, failover: ${list}` } : undefined
  }
  const lineBreak = getLineBreak(file)
  const lineEnd = (file.text + lineBreak).indexOf(lineBreak, keyspace.end)
  const indent = ' '.repeat(span.start - file.text.lastIndexOf('\n', span.start) - 1)
  return { span: createSpan(file, lineEnd, lineEnd), newText: `${lineBreak}${indent}failover: ${list}` }
}
