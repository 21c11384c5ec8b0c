/** Says which file shows the trouble for which the gate refuses, if the user's fresh output does not show it. */

import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { formatDuration } from '../../format/duration.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { showsTrouble } from '../../model/observed/state-doubts.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { nameSavedFile } from '../scenario/saved-state.ts'

export function describeOtherFiles(
  { nodes, observed }: Cluster,
  getAgeSeconds: (file: SourceFile) => number | undefined,
): readonly string[] {
  const outputs = (observed?.outputs ?? []).filter(output => 'nodes' in output)
  const fresh = outputs.filter(({ freshness, nodes }) => freshness === 'fresh' && nodes.some(({ state }) => state))

  const troubles = nodes.flatMap(node => {
    const views = (node.observed?.views ?? []).filter(({ record }) => showsTrouble(record))
    const isInEach = fresh.every(({ span }) => views.some(({ output }) => output.span.file === span.file))
    return isInEach ? [] : views.map(({ output, record }) => ({ node, output, isDown: record.state?.value === 'down' }))
  })
  // `nodetool describecluster` only counts the nodes that are joining, leaving or moving.
  const isUncounted = fresh.length > 0 && nodes.some(node => node.observed?.doubt === 'more-changing')
  const counting = outputs.filter(
    ({ changingCount, freshness }) => isUncounted && changingCount && freshness !== 'fresh',
  )

  const byFile = groupBy(troubles, ({ output }) => output.span.file)
  return unique([...byFile.keys(), ...counting.map(({ span }) => span.file)]).map(file => {
    const own = byFile.get(file) ?? []
    const subject = own.length > 0 ? msg`[node|nodes] ${unique(own.map(({ node }) => node))}` : 'a node'
    const state = own.length > 0 && own.every(({ isDown }) => isDown) ? 'down' : 'not in normal service'
    return joinSentences(
      `The output in ${nameSavedFile(file.path)}${describeAge(getAgeSeconds(file))} shows ${subject} as ${state}.`,
      'If that is no longer true, save it again or delete it.',
    )
  })
}

function describeAge(seconds: number | undefined): string {
  if (seconds === undefined) return ''
  const duration = formatDuration(Math.abs(Math.round(seconds)) * 1000, 'rounded')
  return seconds <= -1 ? `, dated ${duration} in the future,` : `, saved ${duration} ago,`
}
