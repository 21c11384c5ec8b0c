import { groupBy } from '../../collections/group-by.ts'
import { bulletList, joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { settingEntity } from '../../model/entity.ts'
import { defineRule } from '../rule.ts'

const nouns = {
  'private-key': 'WireGuard private key',
  'preshared-key': 'WireGuard preshared key',
  password: 'password',
}

export default defineRule({
  id: 'live/secret-in-output',
  scope: 'file',
  effects: ['exposes'],
  certainty: 'advice',
  title: 'key or password in saved output',
  description: joinParagraphs(
    'Reports these secrets in saved command output:',
    bulletList(
      'A WireGuard private key or preshared key in `wg show dump`.',
      'A password in `system_views.settings` or in a log.',
      'A password on a pasted command line.',
    ),
  ),
  rationale: joinSentences(
    'Saved output often reaches commits, tickets and chats, where others can read its secrets.',
    '`wg show dump` prints private and preshared keys.',
    'Cassandra 4.1 shows keystore passwords in `system_views.settings`.',
  ),
  remedy: joinParagraphs(
    'Remove the secret from the saved output. If the output was committed or shared, also change the key or password.',
    joinSentences(
      'Next time, save plain `wg show`, which hides the secret keys.',
      'If nodetool needs a password, pass it in a file with `-pwf FILE`.',
    ),
  ),
  sources: ['wireguard-tools: src/man/wg.8, dump and WG_HIDE_KEYS', 'Measured: system_views.settings of 4.1.10'],
  invalid: `
#- version.txt
$ nodetool -u ops -pw correct-horse version
#                     ^^^^^^^^^^^^^ warning[live/secret-in-output]: password
ReleaseVersion: 5.0.9
`,
  valid: { replace: '-pw correct-horse', with: '-pwf /etc/cassandra/jmx.password' },
  *check({ parsed }) {
    // Standard input and pasted text are not stored anywhere.
    if (parsed.kind !== 'saved-output' || /^<(?:stdin|pasted)>/.test(parsed.file.path)) return
    const secretsByKind = groupBy(parsed.secrets, ({ kind }) => kind)
    const [first, ...others] = parsed.secrets
    if (!first) return
    const contents = [...secretsByKind].map(([kind, { length }]) =>
      length === 1 ? `a ${nouns[kind]}` : `${length} ${nouns[kind]}s`,
    )
    yield {
      span: first.span,
      headline: msg`This saved output contains ${contents}`,
      detail: `Everyone who can read the file knows ${others.length > 0 ? 'them' : 'it'}.`,
      help: 'Remove each secret from the file, and change it if the file was committed or shared',
      related: others.map(({ span }) => ({ span, message: 'another secret' })),
      entities: [settingEntity(parsed, 'secrets')],
    }
  },
})
