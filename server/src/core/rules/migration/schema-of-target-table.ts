/** What the release that an upgrade is planned to refuses of schemas and of options of Java, and today's does not. */
import type { Release } from '../../catalog/release.ts'
import { isBefore, isSince } from '../../catalog/release.ts'
import type { ReleaseLine } from '../../catalog/releases/release-lines.ts'
import { say, sentences } from '../../format/say.ts'
import type { Keyspace } from '../../model/cluster/cluster.ts'
import { refusalsOf } from '../../model/keyspace/keyspace-situation.ts'
import { isReadByServer, jvmFacts } from '../../model/node/jvm-facts.ts'
import type { Node } from '../../model/node/node.ts'
import { fileThing, settingIn, tableOf } from '../../model/thing.ts'
import { baseName } from '../../source/source-file.ts'
import { judgeTableStatement } from '../../validation/cql/table-statement.ts'
import { optionName } from '../jvm/flag-words.ts'
import { javaOfRelease } from '../jvm/java-of-release-table.ts'
import { sayRefusal } from '../jvm/option-refusal-words.ts'
import { refusedOptionsOf } from '../jvm/refused-options-table.ts'
import { tableRefusalWords } from '../repair/table-refusal-words.ts'
import { refusalMessage, reportedElsewhere } from '../replication/refusal-words.ts'
import type { Report } from '../rule.ts'

const statedAs = (line: ReleaseLine): Release => ({ stated: true, line, candidates: [line] })

export function* schemaRefusedBy(target: ReleaseLine, keyspace: Keyspace): Iterable<Report> {
  yield* tablesRefusedBy(target, keyspace)
  const later: Keyspace = { ...keyspace, release: statedAs(target) }
  for (const run of keyspace.statements) {
    const known = new Set(refusalsOf(keyspace, run).map(({ at }) => at.start))
    for (const refusal of refusalsOf(later, run))
      if (!known.has(refusal.at.start) && !reportedElsewhere.has(refusal.kind))
        yield { at: refusal.at, message: refusalMessage(refusal, later, run.statement), about: [keyspace] }
  }
  if (isBefore(keyspace.release.line, '5.0') && isSince(target, '5.0')) yield* functionsWithoutLanguage(keyspace)
}

function* tablesRefusedBy(target: ReleaseLine, keyspace: Keyspace): Iterable<Report> {
  const now = keyspace.release.line
  for (const table of keyspace.tables)
    for (const statement of table.statements) {
      const known = new Set(judgeTableStatement(statement, now).map(({ at }) => at.start))
      for (const refusal of judgeTableStatement(statement, target)) {
        if (known.has(refusal.at.start)) continue
        const isClass = refusal.option === 'compaction' && refusal.key === undefined
        yield {
          at: refusal.at,
          message: sentences(
            tableRefusalWords(refusal, `Cassandra ${target}`, statement, target),
            isClass
              ? `A node with such a table does not start after the upgrade: alter the table while all nodes run ${now}.`
              : 'Change the statement before it runs there; a table that exists is no obstacle.',
          ),
          about: [tableOf(keyspace, table)],
          concerns: [keyspace],
        }
      }
    }
}

function* functionsWithoutLanguage(keyspace: Keyspace): Iterable<Report> {
  for (const { at, language } of keyspace.features)
    if (language !== undefined && language !== 'java')
      yield {
        at,
        message: sentences(
          `From 5.0 on functions are written in Java alone, and calls of this one in ${language} fail.`,
          'Replace it before the upgrade.',
        ),
        about: [keyspace],
      }
}

/** The node as it starts with the same files and the new release; with another Java where today's is too old for it. */
function upgraded(node: Node, target: ReleaseLine): Node {
  const { java, ...declared } = node.declared
  const keepsJava = java !== undefined && javaOfRelease(target)?.takes(java) !== false
  return { ...node, release: statedAs(target), declared: keepsJava ? node.declared : declared }
}

export function* optionsRefusedBy(target: ReleaseLine, node: Node): Iterable<Report> {
  const then = upgraded(node, target)
  for (const file of node.jvmOptions) {
    const first = file.lines.find(({ taken }) => taken)
    if (!first || !isReadByServer(file, node) || isReadByServer(file, then)) continue
    const name = baseName(file.file.path)
    yield {
      at: first.span,
      message: sentences(
        say`Cassandra ${target} does not read ${name}:`,
        'the node would start with the heap and the collector of its shipped files.',
        'Move the lines to jvm-server.options with the upgrade.',
      ),
      about: [fileThing(file.file)],
      concerns: [node],
    }
  }
  const known = new Set([...refusedOptionsOf(node, jvmFacts(node).flags)].map(({ flag }) => flag.span.start))
  for (const { flag, refusal, java } of refusedOptionsOf(then, jvmFacts(then).flags))
    if (!known.has(flag.span.start))
      yield {
        at: flag.span,
        message: sentences(
          `Cassandra ${target} needs ${javaOfRelease(target)?.words ?? java}, which does not start with this:`,
          sayRefusal(refusal, java),
        ),
        about: [settingIn(node, optionName(flag.span))],
        concerns: [node],
      }
}
