import { settingEntity } from '../../model/entity.ts'
import { getProjectConfig } from '../../project-config/foretell-yaml.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'syntax/foretell-key-without-effect',
  scope: 'file',
  effects: ['tidies'],
  certainty: 'proven',
  title: 'key without effect in foretell.yaml',
  description:
    'Reports `datacenters.NAME.cassandra`, `datacenters.NAME.capacity.writesPerSecond` and `nodes.NAME.gateway`.',
  rationale: 'Foretell accepts these keys, but no result depends on them. A reader may think that they are checked.',
  remedy:
    'Remove the key. Set the version for a cluster or a node instead. Gateways are derived from the WireGuard files.',
  sources: ['Foretell: JSON Schema of foretell.yaml'],
  invalid: `
#- foretell.yaml
nodes:
  db1: { gateway: true }
#        ^^^^^^^ hint[syntax/foretell-key-without-effect]: gateway
datacenters:
  dc1: { cassandra: "4.1", capacity: { writesPerSecond: 9000 } }
#        ^^^^^^^^^ hint[syntax/foretell-key-without-effect]: cassandra
#                                      ^^^^^^^^^^^^^^^ hint[syntax/foretell-key-without-effect]: writesPerSecond
`,
  valid: `
#- foretell.yaml
cassandra: "4.1"
datacenters:
  dc1: { capacity: { readsPerSecond: 9000 } }
`,
  *check({ parsed }) {
    if (parsed.kind !== 'foretell-yaml') return
    for (const { value: key, span } of getProjectConfig(parsed).keysWithoutEffect ?? [])
      yield {
        span,
        headline: `The key ${key} has no effect`,
        help: key.endsWith('.cassandra') ? 'Set `cassandra` for the cluster or for each node instead' : 'Remove it',
        entities: [settingEntity(parsed, key)],
      }
  },
})
