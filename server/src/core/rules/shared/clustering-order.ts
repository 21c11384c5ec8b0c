/** Corrects a CLUSTERING ORDER BY that does not fit the primary key. Neither can be altered once the table exists. */

import { formatCqlIdentifier } from '../../catalog/cql-keywords.ts'
import { code } from '../../format/message-template.ts'
import { createSpan } from '../../source/span.ts'
import { findClosestName } from '../../strings/closest-name.ts'
import type { CqlName, CqlTableStatement } from '../../syntax/cql/syntax-tree.ts'
import { formatPrimaryKey } from '../../validation/cql/query/query-table.ts'
import type { Fix } from '../rule.ts'
import { offerReplacement } from './line-edits.ts'

interface OrderAdvice {
  readonly help: string
  readonly fixes: readonly Fix[]
}

const toTexts = (names: readonly CqlName[]): readonly string[] => names.map(({ text }) => text)

export function adviseOnClusteringOrder(table: CqlTableStatement): OrderAdvice {
  const [partitionKey, clusteringKey] = [toTexts(table.partitionKey), toTexts(table.clusteringKey)]
  const ordered = toTexts(table.clusteringOrder)
  const findDirection = ({ span }: CqlName) => table.tree.tokens.find(({ start }) => start >= span.end)
  const descending = toTexts(table.clusteringOrder.filter(name => findDirection(name)?.text === 'desc'))
  const list = clusteringKey.map(name => `${formatCqlIdentifier(name)} ${descending.includes(name) ? 'DESC' : 'ASC'}`)
  const clause = `CLUSTERING ORDER BY (${list.join(', ')})`
  const correction = list.length > 0 ? `write ${code(clause)}` : 'remove the whole CLUSTERING ORDER BY clause'

  // A column outside the key is misspelled, or belongs in the key, or does not belong in the clause.
  const strangers = table.clusteringOrder.filter(({ text }) => ![...partitionKey, ...clusteringKey].includes(text))
  const unknown = strangers.find(({ text }) => !table.columns.some(({ name }) => name.text === text))
  if (unknown) {
    const closest = findClosestName(unknown.text, clusteringKey)
    const name = closest && formatCqlIdentifier(closest)
    const help = name ? `Replace ${code(unknown.text)} with ${code(name)}` : `Correct the name, or ${correction}`
    return { help, fixes: offerReplacement(unknown.span, name) }
  }
  if (strangers.length > 0) {
    const key = formatPrimaryKey({ partitionKey, clusteringKey: [...clusteringKey, ...toTexts(strangers)] })
    const help = `To sort by ${code(strangers[0]!.text)}, write ${code(`PRIMARY KEY ${key}`)}. Otherwise, ${correction}`
    return { help, fixes: [] }
  }

  // If the clause lists the columns in another order, or a part of the partition key, the key may be what is wrong.
  const kept = partitionKey.length === 1 ? ordered.filter(name => name !== partitionKey[0]) : ordered
  const followsKey = kept.length > 0 && kept.join() === clusteringKey.filter(name => kept.includes(name)).join()
  if (!followsKey) return { help: `Change the PRIMARY KEY, or ${correction}`, fixes: [] }

  const { span } = table.clusteringOrder[0]!
  const direction = findDirection(table.clusteringOrder.at(-1)!)!
  const edits = [{ span: createSpan(span.file, span.start, direction.end), newText: list.join(', ') }]
  return { help: `Write ${code(clause)}`, fixes: [{ title: `Write ${clause}`, safe: false, edits }] }
}
