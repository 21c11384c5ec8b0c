/** Finds a path or a host name in which a host has another's name, while its siblings have their own there. */

import { memoize } from '../../../cache/memoize.ts'
import { groupBy } from '../../../collections/group-by.ts'
import { code, joinSentences } from '../../../format/message-template.ts'
import type { Cluster } from '../../../model/cluster/cluster.ts'
import { settingEntity } from '../../../model/entity.ts'
import type { Node } from '../../../model/node/node.ts'
import { listTextPieces } from '../../../source/file-interner.ts'
import type { SourceFile } from '../../../source/source-file.ts'
import { createSpan, type Span } from '../../../source/span.ts'
import type { Violation } from '../../rule.ts'
import { getShortName } from './place-names.ts'

/** A line without its comment, as the text on both sides of a host's name. */
interface LinePattern {
  readonly before: string
  readonly after: string
}

interface NamedLine {
  readonly node: Node
  readonly name: string
  readonly span: Span
}

const maxLineLength = 300
/** Real hosts have their name in a few lines, and each pattern is searched for in the files of all. */
const maxPatterns = 20

/** Finds the lines that have a text, without their comments. `start` is the offset of that text in the file. */
function* findLines(file: SourceFile, text: string): Generator<{ readonly line: string; readonly start: number }> {
  let offset = 0
  for (const piece of listTextPieces(file)) {
    for (let at = piece.indexOf(text); at >= 0; at = piece.indexOf(text, at + text.length)) {
      const end = piece.indexOf('\n', at)
      const line = piece.slice(piece.lastIndexOf('\n', at) + 1, end < 0 ? undefined : end)
      if (line.length <= maxLineLength) yield { line: ` ${line}`.split(' #')[0]!.trim(), start: offset + at }
      // One match in a line is enough, and keeps a very long line from being read again and again.
      if (end < 0) break
      at = end + 1 - text.length
    }
    offset += piece.length
  }
}

/** Other rules judge seeds and addresses, and a secret must not reach a message. */
const isHostValue = (line: string): boolean => /\/|hostname/.test(line) && !/seeds|_address|password/i.test(line)

const listOwnPatterns = memoize((node: Node): readonly LinePattern[] => {
  const name = getShortName(node)
  return node.files.flatMap(file =>
    [...findLines(file, name)].flatMap(({ line }) => {
      const [before = '', after, ...more] = line.split(name)
      const isWord = after !== undefined && !/[a-z\d]$/i.test(before) && !/^[a-z\d]/i.test(after)
      return isWord && more.length === 0 && before !== '' && isHostValue(line) ? { before, after } : []
    }),
  )
})

const listNamedLines = (node: Node, { before, after }: LinePattern): readonly NamedLine[] =>
  node.files.flatMap(file =>
    [...findLines(file, before)].flatMap(({ line, start }) => {
      if (!line.startsWith(before) || !line.endsWith(after)) return []
      const name = line.slice(before.length, line.length - after.length)
      return { node, name, span: createSpan(file, start + before.length, start + before.length + name.length) }
    }),
  )

export function* reportStaleNames({ nodes }: Cluster): Generator<Violation> {
  // A template or a deployment writes each name itself.
  const hosts = nodes.filter(({ deployed }) => !deployed)
  const names = new Set(hosts.map(getShortName))
  if (hosts.length < 3 || names.size < hosts.length || names.has('')) return

  const patterns = groupBy(hosts.flatMap(listOwnPatterns), ({ before, after }) => `${before}\n${after}`)
  for (const alike of [...patterns.values()].filter(({ length }) => length > 1).slice(0, maxPatterns)) {
    const byHost = hosts.map(node => listNamedLines(node, alike[0]!))
    const isOwn = ({ node, name }: NamedLine): boolean => name === getShortName(node)
    const finished = byHost.filter(lines => lines.length > 0 && lines.every(isOwn))
    const stale = byHost.map(lines => lines.filter(line => !isOwn(line) && names.has(line.name)))

    // Where most hosts name another, they share that file on purpose.
    if (finished.length < Math.max(2, stale.filter(lines => lines.length > 0).length)) continue
    for (const line of stale.flat()) yield reportStaleName(line, alike[0]!, finished[0]![0]!)
  }
}

function reportStaleName({ node, name, span }: NamedLine, { before }: LinePattern, example: NamedLine): Violation {
  const ownName = getShortName(node)
  return {
    span,
    effect: 'breaks-later',
    atFirstStart: 'may-stop',
    headline: `Host ${ownName} names host ${name} here, where the other hosts name themselves`,
    detail: joinSentences(
      `The line looks copied from ${name}.`,
      'If it names a file or a directory that only that host has, this one will not start.',
    ),
    help: `Replace ${code(name)} with ${code(ownName)}, unless this host already runs with that value`,
    related: [{ span: example.span, message: `host ${example.name} has its own name here` }],
    entities: [settingEntity(node, /[\w.]+/.exec(before)?.[0] ?? 'path')],
    relatedEntities: [node],
    fixes: () => [{ title: `Replace with ${ownName}`, safe: false, edits: [{ span, newText: ownName }] }],
  }
}
