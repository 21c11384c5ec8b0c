import { joinParagraphs, joinSentences, msg, numberedList } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { listObservedNodes } from '../../model/observed/cluster-membership.ts'
import { findShortList } from '../../model/observed/conflicting-outputs.ts'
import { defineRule, type Violation } from '../rule.ts'
import { nameViews } from './view-messages.ts'

export default defineRule({
  id: 'live/views-differ',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  traits: ['only-compares'],
  title: 'nodes that disagree about the members, or about which are up',
  description: joinSentences(
    'Reports a node that is up in one saved `nodetool status` output and down in another.',
    'Also reports a member that one output lacks, if both were just saved or named.',
    'Foretell counts a node as down if any saved output shows it as down.',
  ),
  rationale: joinParagraphs(
    joinSentences(
      'The same request may succeed through one coordinator and fail through another.',
      'Each coordinator decides for itself which nodes are up.',
    ),
    'A node that is drained or has gossip disabled shows itself and all others as up.',
    'A node whose clock is ahead drops the requests with which its peers confirm that it is up, so they keep it down.',
  ),
  remedy: joinParagraphs(
    'Save `nodetool status` from the nodes again, at the same time. If the outputs still differ:',
    numberedList(
      'Run `nodetool info` on the node that appears down, and check that gossip is active.',
      'Check the network between that node and the nodes that see it as down.',
      'Compare their clocks with `chronyc tracking`.',
    ),
  ),
  sources: ['Cassandra: FailureDetector', 'Measured: nodetool disablegossip on one of six nodes of 4.1.10'],
  invalid: `
#- db1/status.txt
Datacenter: dc1
--  Address     Load    Tokens  Owns (effective)  Host ID  Rack
UN  10.20.1.11  12 GiB  16      100.0%            ...      r1
DN  10.20.1.12  12 GiB  16      100.0%            ...      r2
#^ warning[live/views-differ]: db2/status.txt
#- db2/status.txt
Datacenter: dc1
--  Address     Load    Tokens  Owns (effective)  Host ID  Rack
UN  10.20.1.11  12 GiB  16      100.0%            ...      r1
UN  10.20.1.12  12 GiB  16      100.0%            ...      r2
`,
  valid: `
#- db1/status.txt
Datacenter: dc1
--  Address     Load    Tokens  Owns (effective)  Host ID  Rack
UN  10.20.1.11  12 GiB  16      100.0%            ...      r1
DN  10.20.1.12  12 GiB  16      100.0%            ...      r2
`,
  *check(cluster) {
    yield* reportMissingMembers(cluster)

    for (const node of listObservedNodes(cluster)) {
      const views =
        node.observed?.views.filter(({ output }) => output.kind === 'status' || output.kind === 'ring') ?? []
      const [down, up] = (['down', 'up'] as const).map(state =>
        views.filter(({ record }) => record.state?.value === state),
      )
      if (!down?.[0] || !up?.[0]) continue
      const sameKind = views.filter(({ output }) => output.kind === down[0]!.output.kind)
      yield {
        span: down[0].record.state!.span,
        headline: text`Node ${node} is down according to ${nameViews(down, sameKind)}, but up according to ${nameViews(up, sameKind)}`,
        detail: 'Requests may fail through some coordinators.',
        help: text`If the outputs were saved at the same time, check the network of ${node}, its clock, and its gossip in \`nodetool info\``,
        related: up.map(({ record }) => ({ span: record.span, message: 'this output shows the node as up' })),
        entities: [node],
      }
    }
  },
})

/** Older output may be from before a change of the members, which coverage says. */
function* reportMissingMembers(cluster: Cluster): Generator<Violation> {
  const present = cluster.observed?.outputs.filter(({ timing }) => timing === 'present') ?? []
  const members = listObservedNodes(cluster).map(node => ({ node, views: node.observed!.views }))
  const { output, missing = [] } = findShortList(present, members) ?? {}
  if (!output || missing.length === 0) return

  const nodes = missing.map(({ node }) => node)
  const listing = missing[0]!.views.filter(view => view.output.kind === 'status' || view.output.kind === 'ring')
  const short = { output, record: output.nodes[0]! }
  const all = [short, ...listing]
  yield {
    span: short.record.span,
    headline: text`${msg`[Node|Nodes] ${nodes} [is|are]`} in ${nameViews(listing, all)}, but not in ${nameViews([short], all)}`,
    detail: 'Coordinators that know different members send the same request to different replicas.',
    help: 'Unless the members changed between the two outputs, check the network and `nodetool gossipinfo` on the node with the shorter list, and restart no other node until they agree',
    related: listing.map(({ record }) => ({ span: record.span, message: 'this output lists the node' })),
    entities: [cluster],
  }
}
