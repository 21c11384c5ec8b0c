/** A truststore that is missing or lacks its password keeps a new cluster from working, and `check` reports it. */

import { describe, expect, test } from 'vitest'
import { listFindings, withSettings } from '../mending/first-draft.ts'

describe('a truststore', () => {
  const keystore = '  keystore: /srv/tls/node.p12\n  keystore_password: s3cond-Choice\n'
  const internode = `server_encryption_options:\n  internode_encryption: dc\n${keystore}`
  const clients = `client_encryption_options:\n  enabled: true\n${keystore}`
  const truststore = '  truststore: /srv/tls/authorities.jks\n'
  const clientAuth = '  require_client_auth: true\n'
  const check = (lines: string, version?: string) => listFindings(withSettings(lines, version), 'security/unusable')

  test.each([
    ['between nodes', internode + truststore, '4.1'],
    ['of type PKCS12', `${internode}${truststore}  store_type: PKCS12\n`, '5.0'],
    ['with an empty password', `${internode}${truststore}  truststore_password:\n`, '5.0'],
    ['for client certificates', clients + clientAuth + truststore, '5.0'],
    ['for optional client certificates', `${clients}${truststore}  require_client_auth: optional\n`, '6.0'],
  ])('%s needs a password', async (_name, lines, version) => {
    expect(await check(lines, version)).toMatchObject([
      { severity: 'warning', help: expect.stringContaining('Set `truststore_password`') },
    ])
  })

  test.each([
    ['client certificates', clients + clientAuth, '4.0'],
    ['client certificates', `${clients}${clientAuth}  truststore_password: other\n`, '5.0'],
    ['TLS between nodes', internode, '4.1'],
  ])('must be set for %s', async (_name, lines, version) => {
    expect(await check(lines, version)).toMatchObject([
      { severity: 'warning', help: expect.stringContaining('Set `truststore` and') },
    ])
  })

  test.each(['4.1', '5.0'])('is named by the help that advises client certificates on %s', async version => {
    expect(await listFindings(withSettings(clients, version), 'security/mutual-tls-off')).toMatchObject([
      { help: expect.stringContaining('truststore') },
    ])
  })

  test.each([
    ['has a password', `${internode}${truststore}  truststore_password: other\n`, '5.0'],
    ['has a file with its password', `${internode}${truststore}  truststore_password_file: /run/trust\n`, '6.0'],
    ['has the default password of 4.0', internode + truststore, '4.0'],
    ['is declared as JKS', `${internode}${truststore}  store_type: JKS\n`, '5.0'],
    ['is not used without client certificates', clients + truststore, '5.0'],
    ['is not used without TLS', internode.replace(': dc', ': none') + truststore, '5.0'],
    [
      'is a PEM file',
      `${internode}${truststore}  ssl_context_factory:\n    class_name: org.apache.cassandra.security.PEMBasedSslContextFactory\n`,
      '5.0',
    ],
  ])('is not reported if it %s', async (_name, lines, version) => {
    expect(await check(lines, version)).toEqual([])
  })
})
