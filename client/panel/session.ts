/** What the page remembers between messages of its host: the question, and what the user has selected. */

import type { ClusterMap } from '../../server/src/core/reports/cluster-map.ts'
import { keepExistingTargets } from '../../server/src/core/reports/what-if/carry-failure.ts'
import type { WhatIfQuestion } from '../../server/src/core/reports/what-if/what-if-question.ts'
import { connectToHost } from './hosts.ts'
import type { MessageToWhatIfPage, QuestionEvents, WhatIfState } from './messages.ts'
import { type ResultChoice, selectResult } from './result-selection.ts'

export type TabName = 'Timeline' | 'Levels' | 'Ring' | 'Tunnels' | 'Assumptions' | 'Estimates'

export interface Selection {
  readonly choice?: ResultChoice | undefined
  readonly tab?: TabName | undefined
  /** The text of the search for nodes, in lower case. */
  readonly query: string
  readonly showsSystemKeyspaces: boolean
}

interface Memory {
  state?: WhatIfState
  clusters: readonly ClusterMap[]
  question: WhatIfQuestion
  selection: Selection
  /** The failure stays when the cluster changes, also across a cluster that does not have it. */
  carried: readonly string[]
  /** The failures that the page has sent since the last result. The host may still be working on any of them. */
  asked: readonly string[]
  /** The host has opened another failure, and its answer has not been shown yet. */
  isNewSubject: boolean
}

export interface Session extends QuestionEvents {
  read(): Readonly<Pick<Memory, 'state' | 'clusters' | 'selection'>>
  select(change: Partial<Selection>): void
  /** Returns true once, when the answer for a failure that the host has opened is there. */
  takeNewSubject(): boolean
}

export const isTrying = ({ trial, values, replication }: WhatIfQuestion): boolean =>
  trial !== undefined || values !== undefined || replication !== undefined

export function createSession(redraw: () => void): Session {
  const memory: Memory = {
    clusters: [],
    question: { cluster: '', lose: [] },
    selection: { query: '', showsSystemKeyspaces: false },
    carried: [],
    asked: [],
    isNewSubject: true,
  }
  const host = connectToHost(message => {
    receive(memory, message)
    redraw()
  })

  return {
    host,
    read: () => memory,
    getQuestion: () => memory.question,
    ask(change) {
      const next = changeQuestion(memory, change)

      // One edit of a field fires several events.
      if (JSON.stringify(next) === JSON.stringify(memory.question) && host.kind !== 'saved') return
      memory.question = next
      memory.asked = [...memory.asked, String(next.lose)]
      host.send({ kind: 'lose', ...next })
    },
    select(change) {
      memory.selection = { ...memory.selection, ...change }
      redraw()
    },
    takeNewSubject() {
      const isDue = memory.isNewSubject && memory.state?.phase === 'ready'
      if (isDue) memory.isNewSubject = false
      return isDue
    },
  }
}

function changeQuestion(memory: Memory, change: Partial<WhatIfQuestion>): WhatIfQuestion {
  const { cluster, lose } = memory.question
  const other = memory.clusters.find(map => map.cluster === change.cluster && map.cluster !== cluster)
  if (change.lose) memory.carried = []
  else if (other && lose.length > 0) memory.carried = lose

  return { ...(other ? { cluster, lose: keepExistingTargets(memory.carried, other) } : memory.question), ...change }
}

function receive(memory: Memory, { clusters = memory.clusters, now }: MessageToWhatIfPage): void {
  const { cluster, lose, replication, values, trial, ring, answer, keyspace, phase } = now
  const previous = memory.state

  // A trial may rename the nodes that are down, and the search for the smallest failure selects some. Any other
  // failure that the page did not ask for comes from a lens or a command.
  const isUnasked = ![String(previous?.lose), ...memory.asked].includes(String(lose))
  const isOpened =
    cluster !== previous?.cluster ||
    (keyspace !== undefined && keyspace !== previous.keyspace) ||
    (isUnasked && !isTrying(now) && !isTrying(previous) && !now.smallest)
  let { choice, tab } = memory.selection
  if (isOpened) choice = keyspace === undefined ? undefined : { keyspace }

  // The first answer decides the keyspace. It then stays, whatever else is taken down.
  const first = answer && phase === 'ready' && !choice ? selectResult(answer, undefined) : undefined
  if (first) choice = { keyspace: first.name }
  if (ring && !previous) tab = 'Ring'

  Object.assign(memory, {
    clusters,
    state: now,
    asked: phase === 'ready' && memory.asked.at(-1) === String(lose) ? [] : memory.asked,
    question: { cluster, lose, replication, values, trial, ring },
    selection: { ...memory.selection, choice, tab },
    isNewSubject: memory.isNewSubject || isOpened,
  })
}
