import { isSerialLevel } from '../../analysis/requests/consistency-level.ts'
import { code, joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { toWorkloadConfig } from '../../model/client/client-workloads.ts'
import { getSpanText } from '../../source/span.ts'
import { defineRule } from '../rule.ts'
import {
  type ClientViolation,
  checkClients,
  checkProfiles,
  createValueFix,
  type ProfileSubject,
} from '../shared/client-checks.ts'

export default defineRule({
  id: 'client/invalid-value',
  scope: 'cluster',
  effects: ['never-works', 'breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  fixGround: 'repair',
  title: 'invalid value in a client setting',
  description:
    'Reports a consistency level, timeout, port, number or list that the driver, Spring Boot or Cassandra rejects.',
  rationale: 'The application does not start, or its requests fail.',
  remedy: joinSentences(
    'Correct the value.',
    'In application.conf, spell a consistency level exactly, such as `LOCAL_QUORUM`.',
    'Spring Boot properties also accept other spellings, such as `local-quorum`.',
  ),
  sources: ['Java driver: DefaultConsistencyLevelRegistry.nameToLevel'],
  invalid: `
#- cluster: 1x3
#- app/application.conf
datastax-java-driver {
  basic.contact-points = ["10.20.1.11:9042", "10.20.1.12:9042"]
  basic.load-balancing-policy.local-datacenter = dc1
  basic.request.consistency = local_quorum
#                             ^^^^^^^^^^^^ 💡 error[client/invalid-value]: LOCAL_QUORUM
}
`,
  moreInvalid: [
    `
#- cluster: 1x3
#- app/application.yml
spring.cassandra:
  contact-points: 10.20.1.11,10.20.1.12
  local-datacenter: dc1
  request.serial-consistency: quorum
#                             ^^^^^^ warning[client/invalid-value]: LOCAL_SERIAL
`,
  ],
  valid: { replace: 'basic.request.consistency = local_quorum', with: 'basic.request.consistency = LOCAL_QUORUM' },
  check: cluster => [
    ...checkProfiles(cluster, checkSerialLevel),
    ...checkClients(cluster, ({ client, name }) =>
      client.invalidValues.map(({ span, option, expected, replacement, newKey }) => ({
        span,
        effect: 'never-works',
        headline: text`${name} will fail, because its ${option} is invalid`,
        help: newKey
          ? `Rename the key to ${code(newKey)}`
          : `Set it to ${expected}${replacement === undefined ? '' : `, probably ${code(replacement)}`}`,
        fixes() {
          const text = getSpanText(span)
          if (replacement === undefined || !/^[\w -]+$/.test(text)) return []
          const safe = text.toUpperCase().replaceAll('-', '_') === replacement
          return createValueFix(span, text, { title: `Set ${option} to ${replacement}`, safe, newText: replacement })
        },
      })),
    ),
  ],
})

/** `consistency/level-refused` reports the clients that have a workload. */
function* checkSerialLevel({ cluster, client, profile, name }: ProfileSubject): Generator<ClientViolation> {
  const level = profile.serialConsistency
  if (level.kind !== 'known' || !level.span || isSerialLevel(level.value)) return
  const keyspace = toWorkloadConfig(cluster, { client, profile })?.keyspace
  if (cluster.keyspaces.some(other => other.name === keyspace)) return
  yield {
    span: level.span,
    effect: 'breaks-later',
    headline: text`${name} will fail every lightweight transaction, because ${level.value} is no serial level`,
    help: 'Set it to `SERIAL` or `LOCAL_SERIAL`',
  }
}
