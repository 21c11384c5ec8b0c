/** Reports a node that lists only itself, in a file whose other `nodetool status` outputs do not list it. */
import { groupBy } from '../../collections/group-by.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import { normalizeIpAddress } from '../../ip/ip-network.ts'
import { settingEntity } from '../../model/entity.ts'
import type { ClusterOutput } from '../../syntax/saved-output/saved-output.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'live/separate-rings',
  scope: 'file',
  effects: ['breaks-later'],
  certainty: 'proven',
  versions: 'all',
  title: 'node that forms a cluster of its own',
  description: joinSentences(
    'Reports a `nodetool status` that lists a single node, if another one in the same file has the same datacenter',
    'but lacks that node.',
  ),
  rationale: joinSentences(
    'A node that is its own seed and reaches no other seed starts a new cluster without any error.',
    'Clients that connect to it read and write data that the other nodes never see.',
  ),
  remedy: joinSentences(
    'Give all nodes the same seeds, and check that they reach each other on the storage port.',
    'Do not just connect a node that has accepted writes, because it would own ranges whose data it lacks.',
    'Save its data, empty it, and let it join as a new node that is not a seed.',
  ),
  sources: ['Cassandra: Gossiper.doShadowRound', 'Cassandra: StorageService.shouldBootstrap'],
  invalid: `
#- status.txt
Datacenter: dc1
--  Address     Load    Tokens  Owns (effective)  Host ID  Rack
UN  10.20.1.11  12 GiB  16      100.0%            ...      r1
UN  10.20.1.12  12 GiB  16      100.0%            ...      r2

Datacenter: dc1
--  Address     Load    Tokens  Owns (effective)  Host ID  Rack
UN  10.20.1.13  90 KiB  16      100.0%            ...      r3
#   ^^^^^^^^^^ warning[live/separate-rings]: 10.20.1.13
`,
  valid: `
#- status.txt
Datacenter: dc1
--  Address     Load    Tokens  Owns (effective)  Host ID  Rack
UN  10.20.1.11  12 GiB  16      100.0%            ...      r1

Datacenter: dc1
--  Address     Load    Tokens  Owns (effective)  Host ID  Rack
UN  10.20.1.11  12 GiB  16      100.0%            ...      r1
UN  10.20.1.12  12 GiB  16      100.0%            ...      r2
`,
  *check({ parsed }) {
    if (parsed.kind !== 'saved-output') return
    const views = parsed.outputs.filter((output): output is ClusterOutput => output.kind === 'status')
    const records = views.flatMap(({ nodes }) => nodes)
    if (views.length < 2 || !records.every(({ address }) => normalizeIpAddress(address?.value ?? ''))) return
    const byAddress = groupBy(records, ({ address }) => address?.value)
    const byDatacenter = groupBy(records, ({ datacenter }) => datacenter?.value)
    const addresses = views.flatMap(({ nodes: [node, ...others], isIncomplete }) => {
      if (!node?.address || others.length > 0 || isIncomplete) return []
      const isAlone = byAddress.get(node.address.value)!.length === 1
      return isAlone && byDatacenter.get(node.datacenter?.value)!.length > 1 ? node.address : []
    })
    if (!addresses[0]) return
    yield {
      span: addresses[0].span,
      message: joinSentences(
        msg`[Node|Nodes] ${addresses.map(({ value }) => value)} [sees|see] no other node,`,
        `and no other node in this file sees ${addresses.length === 1 ? 'it' : 'them'}.`,
        'If these nodes are meant to be one cluster, they have formed separate ones, each with its own data.',
        'Check the seeds and the network between them.',
      ),
      entities: [settingEntity(parsed, 'rings')],
    }
  },
})
