import { memoize } from '../../cache/memoize.ts'
import { isVersionCertainlySince } from '../../catalog/cassandra-version.ts'
import { acceptsSetting } from '../../catalog/settings-catalog.ts'
import { unique } from '../../collections/lists.ts'
import { bulletList, joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { pluralize } from '../../format/text-format.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { hasSeveralNodes } from '../../model/cluster/cluster-extent.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getReplicationFactors } from '../../model/keyspace/replication-factors.ts'
import type { Node } from '../../model/node/node.ts'
import { getSetting } from '../../model/node/setting.ts'
import { findTokenAllocationRf, tokenAllocationRfSetting } from '../../model/node/token-allocation-rf.ts'
import { findFactSpan, listSpansByFile } from '../../model/node/value-groups.ts'
import { knownValue } from '../../source/fact.ts'
import { findYamlEntry } from '../../syntax/yaml/yaml-tree.ts'
import { defineRule, type Fix, type Violation } from '../rule.ts'
import { recommendedRf } from '../shared/factor-plan.ts'
import { addSetting } from '../shared/line-edits.ts'
import { findMostFrequent } from '../shared/neighbor-values.ts'
import { supersededByOutOfRange } from '../shared/supersessions.ts'

export default defineRule({
  id: 'tokens/random-tokens',
  scope: 'cluster',
  effects: ['breaks-later', 'costs'],
  certainty: 'proven',
  warnsOfOutage: false,
  fixGround: 'tuning',
  title: 'small number of random tokens per node',
  description: joinSentences(
    'Reports nodes with 32 or fewer random tokens.',
    'Tokens are random without initial_token or an `allocate_tokens_for_*` setting.',
    'A node is skipped if Foretell can read its tokens from nodetool output or a file named in foretell.yaml.',
  ),
  rationale: joinSentences(
    'With 1 or 16 random tokens per node, one node may get several times as much data as another.',
    'Random tokens spread the data evenly only in large numbers, such as 256 per node.',
  ),
  remedy: joinParagraphs(
    'Before a node joins, add one of these settings to its cassandra.yaml:',
    bulletList(
      'allocate_tokens_for_local_replication_factor (Cassandra 4.0 and later)',
      'allocate_tokens_for_keyspace',
      'initial_token',
    ),
  ),
  sources: [
    'Cassandra: BootStrapper.getBootstrapTokens',
    'cassandra.yaml: num_tokens, allocate_tokens_for_local_replication_factor',
  ],
  supersededBy: [supersededByOutOfRange],
  invalid: `
#- cluster: 1x3
#- dc1/*/cassandra.yaml (patch)
num_tokens: 1
#           ^ 💡 warning[tokens/random-tokens]: 1 token
`,
  moreInvalid: [
    `
#- cluster: 1x3
#- dc1/db1/cassandra.yaml (patch)
num_tokens: 16
#           ^^ 💡 info[tokens/random-tokens]: more data than others
`,
  ],
  valid: { replace: 'num_tokens: 1', with: 'allocate_tokens_for_local_replication_factor: 3' },
  fixed: { replace: '10.20.1.12"\n', with: '10.20.1.12"\nallocate_tokens_for_local_replication_factor: 3\n' },
  *check(cluster) {
    if (!hasSeveralNodes(cluster)) return

    const randomNodes = cluster.nodes.filter(usesRandomTokens)
    const withOneToken = randomNodes.filter(node => knownValue(node.tokenCount) === 1)
    const withFewTokens = randomNodes.filter(node => {
      const tokens = knownValue(node.tokenCount) ?? 0
      return tokens >= 2 && tokens <= 32
    })

    for (const [nodes, effect] of [
      [withOneToken, 'breaks-later'],
      [withFewTokens, 'costs'],
    ] as const) {
      const [first, ...rest] = listSpansByFile(nodes, node => findFactSpan(node.tokenCount))
      if (!first) continue

      const tokens = knownValue(first.nodes[0]!.tokenCount)!
      yield {
        span: first.span,
        effect,
        ...(effect === 'costs' ? { certainty: 'advice' as const } : {}),
        headline: `With only ${pluralize(tokens, 'token')} per node, picked at random, some nodes will get ${effect === 'costs' ? 'more' : 'much more'} data than others`,
        detail: text`[Node|Nodes] ${nodes} [picks|pick] tokens at random.`,
        ...adviseOnAllocation(cluster, nodes),
        related: rest.map(group => ({ span: group.span, message: msg`also on [node|nodes] ${group.nodes}` })),
        entities: [cluster],
        relatedEntities: nodes.flatMap(node => [node, nodeSettingEntity(node, 'num_tokens')]),
      }
    }
  },
})

function adviseOnAllocation(cluster: Cluster, nodes: readonly Node[]): Pick<Violation, 'help' | 'fixes'> {
  // Before 4.0, tokens can be allocated only for an existing keyspace.
  const isSupported = acceptsSetting(cluster.version.series, tokenAllocationRfSetting)
  const rf = isSupported ? chooseAllocationRf(cluster) : undefined
  if (rf === undefined) {
    const setting = isSupported ? tokenAllocationRfSetting : 'allocate_tokens_for_keyspace'
    return { help: `Set ${setting} or initial_token before a node joins the cluster` }
  }

  const title = `Set ${tokenAllocationRfSetting} to ${rf}`
  const createFix = (): Fix => ({
    title,
    safe: false,
    premise: 'the nodes have not joined yet',
    // An older version would refuse to start with the setting.
    caution: isVersionCertainlySince(cluster.version, '4.0') ? undefined : 'guess',
    edits: unique(nodes.map(({ yaml }) => yaml!.root!))
      .filter(root => !findYamlEntry(root, tokenAllocationRfSetting))
      .map(root => addSetting(root.span, `${tokenAllocationRfSetting}: ${rf}`)),
  })
  return { help: `${title} before a node joins the cluster`, fixes: () => [createFix()] }
}

/** Returns the value of the other nodes, or else the most common RF. Undefined if a node could not join with it. */
function chooseAllocationRf({ nodes, keyspaces, datacenters }: Cluster): number | undefined {
  const ofNodes = nodes.flatMap(node => findTokenAllocationRf(node) ?? [])
  const ofKeyspaces = keyspaces
    .flatMap(keyspace => (keyspace.isSystem ? [] : [...(getReplicationFactors(keyspace)?.values() ?? [])]))
    .flatMap(({ total }) => (total > 1 ? total : []))
  const rf = Number(findMostFrequent((ofNodes.length > 0 ? ofNodes : ofKeyspaces).map(String)) ?? recommendedRf)

  const hasRacks = datacenters.every(({ racks }) => racks.length <= 1 || racks.length >= rf)
  const canSplit = nodes.every(({ partitioner }) => !/Order/.test(knownValue(partitioner) ?? ''))
  return hasRacks && canSplit ? rf : undefined
}

const usesRandomTokens: (node: Node) => boolean = memoize(
  node =>
    node.yaml?.root !== undefined &&
    // If the actual tokens are known, their ownership is checked instead.
    node.tokens.kind !== 'known' &&
    ['initial_token', 'allocate_tokens_for_keyspace', 'allocate_tokens_for_local_replication_factor'].every(
      name => getSetting(node, name).kind === 'absent',
    ),
)
