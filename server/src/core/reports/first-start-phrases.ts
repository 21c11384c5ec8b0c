/** The sentences on a first start that `check --not-deployed` and the README of a new cluster share. */

import { joinSentences, msg } from '../format/message-template.ts'

export const synchronizeClocks =
  'Synchronize the clocks of all nodes and clients, for example with chrony. The write with the latest timestamp wins.'

/** Cassandra refuses to bootstrap beside a node that still joins, and starting the service returns long before that. */
export const waitForEachNode = 'After you start a node, wait until `nodetool status` shows it as `UN`.'

export const describeStartOrder = (names: readonly string[]): string =>
  `Start the nodes one at a time, in this order: ${names.join(', ')}.`

export const replaceSuperuser = joinSentences(
  "Everyone knows the password of the default superuser, so create your own with `CREATE ROLE admin WITH SUPERUSER = true AND LOGIN = true AND PASSWORD = '…'`.",
  'Log in as `admin`, and disable the default one with `ALTER ROLE cassandra WITH LOGIN = false AND SUPERUSER = false`.',
)

export const describeExampleEndpoints = (hosts: readonly string[]): string =>
  joinSentences(
    msg`The [endpoint|endpoints] of ${hosts} [is an example|are examples].`,
    'In each `Endpoint` line, put the address at which the other hosts reach that host.',
  )
