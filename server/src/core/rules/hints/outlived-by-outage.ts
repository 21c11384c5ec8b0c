import { defaultGcGraceSeconds } from '../../catalog/cql-replication.ts'
import { formatDuration } from '../../format/duration.ts'
import { code, joinSentences, msg } from '../../format/message-template.ts'
import { formatRepair } from '../../format/nodetool-phrases.ts'
import { bulletTexts, joinTextParagraphs, joinTexts, text } from '../../format/text.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import { getNodeSettingName, getNumberSetting } from '../../model/node/setting.ts'
import { generalDownNodeAdvice } from '../../simulation/recovery/down-node-advice.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'hints/outlived-by-outage',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  appliesTo: 'multi-node',
  title: 'outage longer than the hint window',
  description: joinSentences(
    'Reports a max_hint_window that is shorter than the longest outage that you expect.',
    'You set that outage as `longestOutage` in foretell.yaml.',
  ),
  rationale: joinSentences(
    'After a long outage, a node may return stale data, because coordinators stop storing hints for it after',
    'max_hint_window.',
    'After an outage longer than gc_grace_seconds, it may also return deleted rows.',
  ),
  remedy: joinTextParagraphs(
    'To prepare for an outage, raise max_hint_window. This needs more disk space on the coordinators.',
    'After an outage:',
    bulletTexts(...generalDownNodeAdvice),
  ),
  sources: [
    'Cassandra: StorageProxy.shouldHint',
    'Apache Cassandra documentation: Hints',
    'cassandra.yaml: max_hint_window',
  ],
  invalid: `
#- cluster: 2x3
#- foretell.yaml
longestOutage: 6h
#              ^^ warning[hints/outlived-by-outage]: 3 hours
`,
  valid: { replace: 'longestOutage: 6h', with: 'longestOutage: 2h' },
  *check(cluster) {
    const outage = cluster.config.longestOutageMillis
    if (!outage) return

    const affectedNodes: Node[] = []
    let minWindow: number | undefined
    let minWindowNode: Node | undefined
    for (const node of cluster.nodes) {
      const nodeWindow = knownValue(getNumberSetting(node, 'max_hint_window'))
      if (nodeWindow === undefined || nodeWindow >= outage.value) continue
      affectedNodes.push(node)
      if (minWindow === undefined || nodeWindow < minWindow) [minWindow, minWindowNode] = [nodeWindow, node]
    }
    if (minWindow === undefined || !minWindowNode) return

    const tables = cluster.keyspaces.filter(keyspace => !keyspace.isSystem).flatMap(keyspace => keyspace.tables)
    const tablesAtRisk = tables.filter(
      table => (knownValue(table.gcGraceSeconds) ?? defaultGcGraceSeconds) * 1000 < outage.value,
    )

    const setting = getNumberSetting(minWindowNode, 'max_hint_window')
    yield {
      span: outage.span,
      headline: `An outage may last ${formatDuration(outage.value)} (longestOutage), but hints are stored for only ${formatDuration(minWindow)}`,
      detail: joinTexts(
        affectedNodes.length === cluster.nodes.length
          ? 'This limit applies on all nodes.'
          : text`This limit applies on [node|nodes] ${affectedNodes}.`,
        'Nodes that are down for longer will miss writes.',
        tablesAtRisk.length > 0 &&
          msg`Deleted rows may reappear in [table|tables] ${tablesAtRisk.map(({ name }) => code(name.value))}, even after a repair.`,
      ),
      help:
        tablesAtRisk.length > 0
          ? `Raise gc_grace_seconds above longestOutage, and run ${formatRepair({ on: 'a returning node', isOneNode: true })} before it serves clients`
          : `Raise ${getNodeSettingName(minWindowNode, 'max_hint_window')}, or run ${formatRepair({ on: 'a node that was down for longer', isOneNode: true })} before it serves clients again`,
      related:
        setting.kind === 'known' && setting.span
          ? [{ span: setting.span, message: `hints are stored for ${formatDuration(minWindow)}` }]
          : [],
      entities: [cluster],
      relatedEntities: affectedNodes.slice(0, 50).flatMap(node => [node, nodeSettingEntity(node, 'max_hint_window')]),
    }
  },
})
