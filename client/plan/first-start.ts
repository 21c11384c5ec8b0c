/** Says what an edit means for the work of a first start that is ticked already. This file does not use the DOM. */

import { unique } from '../../server/src/core/collections/lists.ts'
import { formatList } from '../../server/src/core/format/text-format.ts'
import type { PlanView, StartTopic, WatchedValue } from '../../server/src/lsp/protocol/plan-requests.ts'

/** The last tick of each topic, with the values of that moment. */
export type TickedValues = {
  readonly [T in StartTopic]?: { readonly id: string; readonly values: readonly WatchedValue[] } | undefined
}

export function describeLateEdits({ watched }: PlanView, ticks: TickedValues = {}): PlanView['summary'] {
  const listChanged = (topic: StartTopic): readonly string[] => {
    const sums = new Map(ticks[topic]?.values.map(({ name, host, sum }) => [`${name} ${host}`, sum]))
    const changed = watched?.[topic]?.filter(({ name, host, sum }) => (sums.get(`${name} ${host}`) ?? sum) !== sum)
    return unique(changed?.map(({ name }) => `\`${name}\``) ?? [])
  }
  const [tunnels, files, stored] = [listChanged('tunnel-files'), listChanged('node-files'), listChanged('start')]

  // A node that has stored another value would not come up again, so it gets no advice to restart.
  const restart = ticks.start ? ', and restart the nodes that got one, one at a time' : ''
  const toDos = [
    tunnels.length > 0 &&
      `You changed ${formatList(tunnels, 6)} after you copied the tunnels' files. Copy each again, restart its tunnel if that is up, and check the tunnels.`,
    files.length > 0 &&
      stored.length === 0 &&
      `You changed ${formatList(files, 6)} after you copied the nodes' files. Copy each again${restart}.`,
  ]
  const warning = `Nodes that have started still have the old value of ${formatList(stored, 6)}. Undo that edit, unless those nodes can start again with empty data directories.`

  return [
    ...(stored.length > 0 ? [{ kind: 'bad', text: warning } as const] : []),
    ...toDos.flatMap(text => (text ? ({ kind: 'to do', text } as const) : [])),
  ]
}
