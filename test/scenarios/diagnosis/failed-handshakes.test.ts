/** `explain` on the errors of nodes that answer, but cannot work together. */

import { expect, test } from 'vitest'
import { healthy, spoil } from '../mending/first-draft.ts'
import { explain, listCauses } from './explain.ts'

const log = (thread: string, message: string) =>
  `ERROR [${thread}] 2026-05-04 08:15:02,310 Source.java:41 - ${message}\n`
const handshake = (reason: string) =>
  `${log('Messaging-EventLoop-3-4', 'Failed to handshake with peer /10.44.1.2:7000(/10.44.1.2:7000)')}${reason}\n`
const emptyStore = handshake(
  'java.lang.RuntimeException: Unexpected error: java.security.InvalidAlgorithmParameterException: the trustAnchors parameter must be non-empty',
)
const unknownReason = handshake('javax.net.ssl.SSLHandshakeException: error:1000007d:SSL routines')
const noCertificate = handshake('javax.net.ssl.SSLHandshakeException: Received fatal alert: bad_certificate')
const noGossip = `${log('main', 'Exception encountered during startup')}java.lang.RuntimeException: Unable to gossip with any peers\n`

test.each([
  [emptyStore, 'truststore was read as empty'],
  [unknownReason, 'TLS handshake with it failed'],
  [noCertificate, 'lacked a certificate'],
])('a failed handshake is a TLS error, and the first cause of a failed start: %#', async (entry, meaning) => {
  const alone = await explain(entry, healthy)
  expect(alone).toContain(meaning)
  expect(alone).not.toMatch(/Start \w+ again|firewall/)
  expect(listCauses(await explain(entry + noGossip, healthy))[0]).toContain(meaning)
})

test('an empty truststore leads to the setting', async () => {
  const tls = `server_encryption_options:
  internode_encryption: all
  keystore: /srv/node.p12
  keystore_password: s3cond-Choice
  truststore: /srv/trust.p12
`
  const answer = await explain(emptyStore + noGossip, spoil([['cassandra.yaml', /$/, tls]]))
  expect(answer).toMatch(/cassandra\.yaml:20: The truststore has no password/)
})

test('only a peer that took part in no handshake is to be started', async () => {
  const refused = (peer: string) =>
    log('Messaging-EventLoop-3-1', `/10.44.1.1:7000->/${peer}:7000-URGENT_MESSAGES-[no-channel] failed to connect`)
  expect(await explain(emptyStore + refused('10.44.1.2'), healthy)).not.toContain('Start ')
  expect(await explain(emptyStore + refused('10.44.2.3'), healthy)).toMatch(/Start [\w ]*graz3/)
})

test('the coordinators that rejected a login are not to be started', async () => {
  const rejection = (address: string) =>
    `'${address}:9042': AuthenticationFailed('Failed to authenticate to ${address}:9042: Error from server: code=0100 [Bad credentials] message="Unable to perform authentication: Cannot achieve consistency level LOCAL_QUORUM"')`
  const answer = await explain(
    `cassandra.cluster.NoHostAvailable: ('Unable to connect to any servers', {${rejection('10.44.2.1')}, ${rejection('10.44.2.2')}})`,
    spoil([['cassandra.yaml', /$/, 'authenticator: PasswordAuthenticator\n']]),
  )
  expect(answer).toContain('system_auth')
  expect(answer).not.toMatch(/Start [\w ]*graz/)
})
