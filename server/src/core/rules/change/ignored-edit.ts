/** A node that has joined keeps what it took then, whatever its files ask for. */
import { takingUpOf } from '../../catalog/taking-effect.ts'
import type { Pair } from '../../changes/pair-up.ts'
import { savedStateConflicts } from '../../changes/saved-state.ts'
import { settingChanges } from '../../changes/setting-changes.ts'
import { sentences } from '../../format/say.ts'
import type { Node } from '../../model/node/node.ts'
import { datacenterOfPlace, settingOf } from '../../model/thing.ts'
import { rule } from '../rule.ts'
import { nodeFirst, placeOfSetting } from './change-words.ts'

/** Taken away once a datacenter is built, as it should be. */
const quietly: ReadonlySet<string> = new Set(['auto_bootstrap'])

export default rule({
  id: 'change/ignored-edit',
  scope: 'change',
  effects: ['informs'],
  certainty: 'proven',
  releases: 'all',
  title: 'edit that a node which has joined never takes up',
  why: 'Tokens are taken when a node joins, and saved. initial_token and allocate_tokens_for_… say something to new nodes only; 6.0 keeps the registered datacenter, rack and number of tokens, too.',
  remedy: 'Leave the line for nodes that join later, or take it back. To change a node, let it leave and join anew.',
  sources: [
    'Cassandra: StorageService (Using saved tokens)',
    'Measured: restarts of nodes with data, 3.11.19, 4.1.10, 5.0.9 and 6.0-alpha2',
  ],
  bad: `
#- cluster: 1x3
#- edit
#- dc1/db3/cassandra.yaml (patch)
allocate_tokens_for_local_replication_factor: 3
#                                             ^ info[change/ignored-edit]: keeps its tokens
`,
  good: `
#- cluster: 1x3
#- edit
#- dc1/db3/cassandra.yaml (patch)
auto_bootstrap: true
`,
  *check({ nodes }) {
    for (const pair of nodes) {
      yield* registeredFacts(pair)
      for (const { name, after, side } of settingChanges(pair)) {
        if (side === 'before' || after === undefined || quietly.has(name)) continue
        if (takingUpOf(pair.after.release.line, name).when !== 'ignored') continue
        yield {
          at: placeOfSetting(pair.after, name),
          message: `${nodeFirst(pair.after)} keeps its tokens: ${name} is for nodes that have yet to join.`,
          about: [settingOf(pair.after, name)],
          concerns: [pair.after, datacenterOfPlace(pair.after)],
        }
      }
    }
  },
})

function* registeredFacts(pair: Pair<Node>) {
  for (const { fact, saved, written, answer, at } of savedStateConflicts(pair)) {
    if (answer !== 'keeps') continue
    const what = fact === 'num_tokens' ? `${saved} tokens` : `${fact} ${saved}`
    yield {
      at: at ?? pair.after.span,
      message: sentences(
        `${nodeFirst(pair.after)} keeps ${what}: what it registered when it joined counts, not ${written}.`,
        'To change it, let it leave and join anew.',
      ),
      about: [settingOf(pair.after, fact)],
      concerns: [pair.after, datacenterOfPlace(pair.after)],
    }
  }
}
