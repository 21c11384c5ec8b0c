/** Nodes hold silent ones for dead sooner. */
import { convictionSeconds } from '../../analysis/failure/failure-detection.ts'
import { sentences } from '../../format/say.ts'
import { trimNumber } from '../../format/words.ts'
import { numberSetting } from '../../model/node/setting.ts'
import { settingOf } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import { rule } from '../rule.ts'
import { nodeFirst, placeOfSetting, restoredSetting } from './change-words.ts'

const name = 'phi_convict_threshold'

export default rule({
  id: 'change/detection-faster',
  scope: 'change',
  effects: ['informs'],
  certainty: 'proven',
  releases: 'all',
  title: 'nodes that are held for dead sooner',
  why: 'A lower phi_convict_threshold shortens the silence after which others mark a node down. Short losses of a link then take a whole datacenter down and up again.',
  remedy: 'Keep 12 where datacenters are far apart.',
  sources: ['Cassandra: FailureDetector', 'cassandra.yaml: phi_convict_threshold'],
  bad: `
#- cluster: 1x3
#- edit
#- dc1/db3/cassandra.yaml (patch)
phi_convict_threshold: 6
#                      ^ info[change/detection-faster]: 13.8 s
`,
  good: `
#- cluster: 1x3
#- edit
#- dc1/db3/cassandra.yaml (patch)
phi_convict_threshold: 8
`,
  *check({ before: cluster, nodes }) {
    if (cluster.nodes.length < 2) return
    for (const { before, after } of nodes) {
      if (before === after) continue
      const [was, is] = [before, after].map(node => knownValue(numberSetting(node, name)))
      if (was === undefined || is === undefined || is >= was) continue
      const seconds = (phi: number) => `${trimNumber(convictionSeconds(phi))} s`
      yield {
        at: placeOfSetting(after, name),
        message: sentences(
          `${nodeFirst(after)} marks others down after ${seconds(is)} of silence instead of ${seconds(was)}.`,
          'A short loss of a link between datacenters may be enough.',
        ),
        about: [settingOf(after, name)],
        concerns: [after],
        fixes: () => restoredSetting(before, after, name),
      }
    }
  },
})
