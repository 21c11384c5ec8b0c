/** The keys of foretell.yaml that say what a cluster is: its nodes, racks and replication. */

import * as z from 'zod/mini'
import { maxFactor, parseReplicationOption } from './replication-text.ts'

export const maxStatedNodes = 10_000

const wholeNumber = (min: number, max: number) => {
  const expected = `a whole number from ${min} to ${max}`
  return z.number(expected).check(z.multipleOf(1, expected), z.minimum(min, expected), z.maximum(max, expected))
}
const count = wholeNumber(1, maxStatedNodes)
const host = z.string().check(z.regex(/^[\w:][\w.:/-]{0,252}$/, 'the name or address of a host'))
const hosts = z.array(host).check(z.minLength(1, 'at least one name or address'))

const nodeForms = 'a count, or names or addresses such as [db1, 10.0.0.2]'

/** 0 says that a datacenter does not exist, although a replication map names it. */
export const statedNodes = z.union([wholeNumber(0, maxStatedNodes), hosts], nodeForms)

export const statedRacks = z.union(
  [count, z.record(z.string(), z.union([count, hosts], nodeForms))],
  'a count, or the nodes of each rack, such as { a: [db1, db2], b: 2 }',
)

const replicationForms = 'the RF of each datacenter, such as { east: 3, west: 3 }, or "SimpleStrategy:3"'

export const toReplicationText = (value: string | number | Readonly<Record<string, number>>): string =>
  typeof value === 'object'
    ? Object.entries(value)
        .map(entry => entry.join(':'))
        .join()
    : String(value)

export const statedReplication = z
  .union([z.record(z.string(), wholeNumber(0, maxFactor)), z.string(), z.number()], replicationForms)
  .check(z.refine(value => parseReplicationOption(toReplicationText(value)).ok, replicationForms))
