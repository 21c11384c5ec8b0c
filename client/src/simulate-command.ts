/** Writes the question of the what-if panel as a command line. */

import { formatDurationValue } from '../../server/src/core/format/duration.ts'
import { quoteShellWord } from '../../server/src/core/format/escape.ts'
import type { WhatIfState } from '../panel/messages.ts'

/** It has no `--keyspace`, because that would limit the verdict, and the panel's is for the whole cluster. */
export function formatSimulateCommand(question: WhatIfState, namesCluster: boolean): string {
  const { cluster, lose, forSeconds, replication, sketch } = question
  const options = [
    ['sketch', sketch],
    ['cluster', namesCluster && cluster],
    ...lose.map(target => ['lose', target] as const),
    ['for', forSeconds && formatDurationValue(forSeconds)],
    ['replication', replication],
  ] as const
  const words = options.flatMap(([name, value]) => (value ? `--${name} ${quoteShellWord(value)}` : []))
  return `foretell simulate ${words.join(' ')}`
}
