import { groupBy } from '../../collections/group-by.ts'
import { bulletList, joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { listOwners, listOwnershipOutputs, sumOwnership } from '../../model/observed/derived-replication.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'live/owns-no-data',
  scope: 'cluster',
  effects: ['breaks-later', 'informs'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'datacenter that owns no data',
  description: joinParagraphs(
    'Reports a datacenter whose nodes all show 0 % under `Owns (effective)` in saved `nodetool status` output.',
    'If the replication of the keyspaces is known, the `replication` rules name the cause instead.',
  ),
  rationale: joinParagraphs(
    'The datacenter has no replicas, so local requests fail there, whatever data is on its disks. The usual causes are:',
    bulletList(
      'The keyspace names another datacenter, as after a restore or a change of the snitch. Names are case-sensitive.',
      'The datacenter is new, and has not been added to the keyspace yet.',
    ),
  ),
  remedy: joinSentences(
    'Compare the datacenter names in `nodetool status` with those in `system_schema.keyspaces`.',
    'Do not run `nodetool cleanup` before they match, because it deletes the data that a node does not own.',
  ),
  sources: ['Measured: the Owns column of nodetool status, 3.11.19 to 6.0-alpha2'],
  invalid: `
#- status.txt
Datacenter: restored
--  Address     Load    Tokens  Owns (effective)  Host ID  Rack
UN  10.20.1.11  23 GiB  16      0.0%              ...      r1
#                               ^^^^ warning[live/owns-no-data]: restored
`,
  moreInvalid: [
    `
#- status.txt
Datacenter: east
--  Address     Load    Tokens  Owns (effective)  Host ID  Rack
UN  10.20.1.11  23 GiB  16      100.0%            ...      r1

Datacenter: west
--  Address     Load    Tokens  Owns (effective)  Host ID  Rack
UN  10.20.2.11  90 KiB  16      0.0%              ...      r1
#                               ^^^^ info[live/owns-no-data]: west
`,
  ],
  valid: `
#- status.txt
$ nodetool status carts
Datacenter: east
--  Address     Load    Tokens  Owns (effective)  Host ID  Rack
UN  10.20.1.11  23 GiB  16      100.0%            ...      r1

Datacenter: west
--  Address     Load    Tokens  Owns (effective)  Host ID  Rack
UN  10.20.2.11  11 GiB  16      0.0%              ...      r1
`,
  *check(cluster) {
    if (cluster.observed?.keyspaces.length) return
    for (const output of listOwnershipOutputs(cluster)) {
      const { keyspaceArgument: keyspace } = output
      const owners = listOwners(output)
      const empty = [...groupBy(owners, ({ datacenter }) => datacenter?.value ?? '')].filter(
        ([, nodes]) => sumOwnership(nodes) === 0 && nodes.some(({ state }) => state?.value === 'up'),
      )
      const isEverywhere = sumOwnership(owners) === 0
      // One keyspace may be confined to some datacenters on purpose.
      const isExplained = keyspace !== undefined || cluster.keyspaces.some(({ isSystem }) => !isSystem)
      if (!empty[0] || (!isEverywhere && isExplained)) continue
      const subject = keyspace === undefined ? 'your keyspaces' : `keyspace ${keyspace}`
      yield {
        span: empty[0][1][0]!.ownership!.span,
        effect: isEverywhere ? 'breaks-later' : 'informs',
        headline: msg`[Datacenter|Datacenters] ${empty.map(([name]) => name)} [has|have] no replicas of ${subject}`,
        detail: joinSentences(
          `Every node there owns 0 %, so ${isEverywhere ? 'all' : 'local'} requests fail.`,
          'Usually the replication names another datacenter, as after a restore, or the datacenter is new.',
        ),
        help: 'Compare the datacenter names with `system_schema.keyspaces`, and run no cleanup until they match',
        entities: [cluster],
      }
      return
    }
  },
})
