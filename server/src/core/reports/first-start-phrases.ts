/** The sentences on a first start that `check --not-deployed` and the README of a new cluster share. */

import { code, joinSentences, msg } from '../format/message-template.ts'
import { nodetoolCommands } from '../plans/operator-commands.ts'

export const synchronizeClocks =
  'Synchronize the clocks of all nodes and clients, for example with chrony. The write with the latest timestamp wins.'

/** Cassandra refuses to bootstrap beside a node that still joins, and starting the service returns long before that. */
export const describeStartOrder = (names: readonly string[]): string =>
  joinSentences(
    `Start the nodes one at a time, in this order: ${names.join(', ')}.`,
    `Before you start the next, wait until ${code(nodetoolCommands.status)} shows the node as \`UN\`.`,
  )

export const replaceSuperuser = joinSentences(
  "Everyone knows the password of the default superuser, so create your own with `CREATE ROLE admin WITH SUPERUSER = true AND LOGIN = true AND PASSWORD = '…'`.",
  'Log in as `admin`, and disable the default one with `ALTER ROLE cassandra WITH LOGIN = false AND SUPERUSER = false`.',
)

export const describeExampleEndpoints = (hosts: readonly string[]): string =>
  joinSentences(
    msg`The [endpoint|endpoints] of ${hosts} [is an example|are examples].`,
    'In each `Endpoint` line, put the address at which the other hosts reach that host.',
  )
