/** An upgrade that goes too far in one step. */
import { stopOnTheWay } from '../../catalog/upgrade-path.ts'
import { releaseChanges } from '../../changes/release-changes.ts'
import { sentences } from '../../format/say.ts'
import { rule } from '../rule.ts'

export default rule({
  id: 'change/release-skipped',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  releases: 'all',
  title: 'upgrade that skips a release which must lie between',
  why: 'While nodes are upgraded one after another, old and new ones have to talk to each other. 5.0 speaks only to 4.0 and later: the first upgraded node would find no cluster.',
  remedy: 'Upgrade all nodes to the release between, then go on.',
  sources: ['Cassandra: MessagingService.accept_messaging', 'Apache Cassandra NEWS: upgrading'],
  bad: `
#- cluster: 1x2
#- foretell.yaml
cassandra: "3.11"
#- edit
#- foretell.yaml
cassandra: "5.0"
#^^^^^^^^^^^^^^^ warning[change/release-skipped]: 4.1 first
`,
  good: `
#- cluster: 1x2
#- foretell.yaml
cassandra: "4.1"
#- edit
#- foretell.yaml
cassandra: "5.0"
`,
  *check(change) {
    if (change.before.nodes.length < 2) return
    for (const { before, after, nodes, at } of releaseChanges(change)) {
      const between = stopOnTheWay(before, after)
      if (between === undefined) continue
      yield {
        at,
        message: sentences(
          `Nodes of ${before} and ${after} do not talk to each other: the first upgraded one finds no cluster.`,
          `Upgrade all nodes to ${between} first.`,
        ),
        about: [change.after],
        concerns: nodes.map(pair => pair.after),
      }
    }
  },
})
