/** Settings that the start-up validation refuses together. */

import { sentences } from '../../format/say.ts'
import { startRefusalsOf } from '../../model/node/settings-verdict.ts'
import { settingOf } from '../../model/thing.ts'
import { rule } from '../rule.ts'
import { repairsOf } from './conflict-repairs-table.ts'
import { conflictWords } from './conflict-words.ts'

export default rule({
  id: 'settings/startup-conflict',
  scope: 'node',
  effects: ['refuses', 'never-works'],
  certainty: 'proven',
  releases: 'all',
  title: 'settings that cannot stand together',
  why: 'Each value is accepted by itself. At the start Cassandra compares them, and does not start.',
  remedy: 'Add what the message misses, or take one of the settings out.',
  sources: [
    'Cassandra: DatabaseDescriptor, AuthConfig, EncryptionOptions, GuardrailsOptions',
    'asked of the jars of 3.11.19, 4.0.19, 4.1.10, 5.0.9 and 6.0-alpha2',
  ],
  // The container stops before Cassandra does.
  yieldsTo: [{ rule: 'deploy/read-only-mount', sharing: 'node' }],
  bad: `
#- cassandra: 4.1
#- cassandra.yaml
cluster_name: prod
endpoint_snitch: SimpleSnitch
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: batch
commitlog_sync_period: 10s
#                      ^^^ 💡 error[settings/startup-conflict]: periodic mode
listen_address: 0.0.0.0
#               ^^^^^^^ error[settings/startup-conflict]: dial
authorizer: CassandraAuthorizer
#           ^^^^^^^^^^^^^^^^^^^ 💡 error[settings/startup-conflict]: login
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: 10.0.0.1
`,
  alsoBad: [
    `
#- cluster: 1x1
#- cassandra: 5.0
#- dc1/db1/cassandra.yaml (patch)
sstable:
  selected_format: bti
#                  ^^^ 💡 error[settings/startup-conflict]: does not come up
`,
  ],
  good: '#- cluster: 1x1',
  *check(node) {
    for (const refusal of startRefusalsOf(node)) {
      if (refusal.kind !== 'conflict') continue
      const verdict = refusal.later ? 'The node does not come up.' : 'Cassandra refuses to start.'
      yield {
        at: refusal.at,
        effect: refusal.later ? 'never-works' : 'refuses',
        message: sentences(conflictWords(refusal), verdict + refusal.suffix),
        see: (refusal.others ?? [])
          .filter(other => other.at.start !== refusal.at.start)
          .map(other => ({ at: other.at, message: other.name })),
        about: refusal.settings.map(name => settingOf(node, name)),
        concerns: [node],
        fixes: around => repairsOf(node, refusal, around),
      }
    }
  },
})
