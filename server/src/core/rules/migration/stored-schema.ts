/** Reports what the running schema has and the version of an edit cannot use, unless the edit also removes it. */

import type { ModelComparison } from '../../changes/comparison.ts'
import type { ReviewedBlocker, SchemaUpgrade } from '../../changes/schema/schema-upgrade.ts'
import type { RemovedClass, RemovedLanguage } from '../../changes/schema/upgrade-blockers.ts'
import { code, joinSentences } from '../../format/message-template.ts'
import { formatRepair } from '../../format/nodetool-phrases.ts'
import { statementEntity } from '../../model/entity.ts'
import type { ScriptedOperation } from '../../model/keyspace/scripted-operations.ts'
import { getSpanText } from '../../source/span.ts'
import type { Violation } from '../rule.ts'

type Problem = Omit<Violation, 'span'>

export function* checkStoredSchemas({ clusters, outsideClusters }: ModelComparison): Iterable<Violation> {
  for (const upgrade of [...clusters, outsideClusters].flatMap(({ upgrades }) => upgrades))
    for (const blocker of upgrade.blockers) {
      if (!upgrade.span || blocker.removal) continue
      const problem = blocker.kind === 'class' ? describeClass(blocker, upgrade) : describeLanguage(blocker, upgrade)
      yield { ...problem, span: upgrade.span, relatedEntities: upgrade.nodes }
    }
}

/** Says how Foretell learns that the statement has run. */
const describeProof = ({ isObserved }: ReviewedBlocker): string =>
  isObserved ? 'Then save the output of DESCRIBE again' : 'Add it to your scripts in an earlier commit'

function describeClass(blocker: RemovedClass & ReviewedBlocker, { from, to }: SchemaUpgrade): Problem {
  const { operation, option, intended } = blocker
  const { objectKind, script } = operation
  const name = formatName(operation)

  const compaction = intended?.display ?? "{'class': 'TimeWindowCompactionStrategy'}"
  const alter = `ALTER ${objectKind === 'view' ? 'MATERIALIZED VIEW' : 'TABLE'} ${name} WITH compaction = ${compaction}`
  // Another replication strategy moves replicas, so no single statement is safe.
  const action =
    objectKind === 'keyspace'
      ? `run ${formatRepair()}, alter the keyspace to NetworkTopologyStrategy, and repeat that repair`
      : `run ${code(alter)}`

  return {
    effect: 'refuses',
    headline: `Cassandra ${to} will not start, because ${objectKind} ${name} still has ${option.className}`,
    detail: joinSentences(
      'A node loads the schema that it has stored, and editing a statement that has run does not change that.',
      `All nodes must still run ${from} when you alter it.`,
    ),
    help: `Before the upgrade, ${action}. ${describeProof(blocker)}`,
    entities: [statementEntity(script, `${objectKind} ${name} ${option.name}`)],
  }
}

function describeLanguage(blocker: RemovedLanguage & ReviewedBlocker, { to }: SchemaUpgrade): Problem {
  const { span, script, language, name } = blocker.definition
  return {
    effect: 'breaks-later',
    headline: `Calls of the ${language} function ${getSpanText(span)} will fail, because Cassandra ${to} supports only Java`,
    help: `Before the upgrade, drop the function or replace it with one in Java. ${describeProof(blocker)}`,
    entities: [statementEntity(script, `function ${name}`)],
  }
}

/** The name keeps its quotes, so that the statement runs as printed. */
function formatName({ keyspace, name }: ScriptedOperation): string {
  const table = getSpanText(name.span)
  if (keyspace === undefined) return table
  return `${keyspace === keyspace.toLowerCase() ? keyspace : `"${keyspace}"`}.${table}`
}
