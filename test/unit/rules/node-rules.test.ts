/** Tests edge cases of the JVM, security and failure detection rules. */
import { describe, expect, test } from 'vitest'
import { getFindings } from '../../support/check.ts'
import { exampleCluster } from '../../support/example-cluster.ts'

const listFindings = (ruleOrGroup: string, fixture: string) =>
  getFindings(ruleOrGroup, fixture).map(({ severity, rule }) => `${severity}[${rule}]`)
const listJvmFindings = (files: Readonly<Record<string, string>>, version = '5.0') =>
  listFindings(
    'jvm',
    `#- cassandra: ${version}\n${exampleCluster(
      '1x1',
      {},
      Object.entries(files)
        .map(([name, text]) => `#- ${name === 'foretell.yaml' ? name : `dc1/db1/${name}`}\n${text}\n`)
        .join(''),
    )}`,
  )

describe('jvm', () => {
  test.each<[string, Readonly<Record<string, string>>, string, string[]]>([
    ['-Xmx without -Xms', { 'jvm-server.options': '-Xmx8G' }, '5.0', ['error[jvm/startup-refused]']],
    ['-Xms without -Xmx', { 'jvm-server.options': '-Xms8G' }, '5.0', ['error[jvm/startup-refused]']],
    ['both in another file', { 'jvm-server.options': '-Xmx8G', 'jvm11-server.options': '-Xms8G' }, '5.0', []],
    [
      'more at the start than at most',
      { 'jvm-server.options': '-Xms8G\n-Xmx4G' },
      '5.0',
      ['error[jvm/startup-refused]'],
    ],
    [
      '-Xmn with G1 from 4.0',
      { 'jvm11-server.options': '-Xms4G\n-Xmx4G\n-Xmn1G\n-XX:+UseG1GC' },
      '4.1',
      ['error[jvm/startup-refused]'],
    ],
    ['-Xmn with G1 in 3.11', { 'jvm.options': '-Xms4G\n-Xmx4G\n-Xmn1G\n-XX:+UseG1GC' }, '3.11', []],
    ['CMS on 17', { 'jvm17-server.options': '-XX:+UseConcMarkSweepGC' }, '5.0', ['error[jvm/startup-refused]']],
    ['CMS on 11', { 'jvm11-server.options': '-XX:+UseConcMarkSweepGC' }, '5.0', []],
    [
      'CMS on 17, which foretell.yaml declares',
      { 'jvm-server.options': '-XX:+UseConcMarkSweepGC', 'foretell.yaml': 'java: 17' },
      '5.0',
      ['error[jvm/startup-refused]'],
    ],
    [
      'unknown flags that java is told to skip',
      { 'jvm17-server.options': '-XX:+IgnoreUnrecognizedVMOptions\n-XX:+UseConcMarkSweepGC' },
      '5.0',
      [],
    ],
    ['two collectors', { 'jvm17-server.options': '-XX:+UseG1GC\n-XX:+UseZGC' }, '5.0', ['error[jvm/startup-refused]']],
    ['a collector switched off for another', { 'jvm17-server.options': '-XX:-UseG1GC\n-XX:+UseZGC' }, '5.0', []],
    [
      'collectors of two Javas',
      { 'jvm8-server.options': '-XX:+UseParNewGC\n-XX:+UseConcMarkSweepGC', 'jvm11-server.options': '-XX:+UseG1GC' },
      '4.1',
      [],
    ],
    [
      'one heap variable without the other',
      { 'jvm11-server.options': '-Xss1m', 'cassandra-env.sh': 'MAX_HEAP_SIZE="4G"' },
      '4.1',
      ['error[jvm/startup-refused]'],
    ],
    [
      'one heap variable with G1',
      { 'jvm11-server.options': '-XX:+UseG1GC', 'cassandra-env.sh': 'MAX_HEAP_SIZE="4G"' },
      '4.1',
      [],
    ],
    [
      'both heap variables',
      { 'jvm-server.options': '-Xss1m', 'cassandra-env.sh': 'MAX_HEAP_SIZE="4G"\nHEAP_NEWSIZE="800M"' },
      '4.1',
      [],
    ],
    [
      'a Java that the release does not take',
      { 'jvm-server.options': '-Xss1m', 'foretell.yaml': 'java: 8' },
      '5.0',
      ['error[jvm/startup-refused]'],
    ],
    ['jvm.options from 4.0 on', { 'jvm.options': '-Xms4G\n-Xmx4G' }, '4.1', ['warning[jvm/ignored-option]']],
    ['a flag twice', { 'jvm-server.options': '-Xss1m\n-Xss2m' }, '5.0', ['warning[jvm/ignored-option]']],
    [
      'flags that add up',
      { 'jvm-server.options': '--add-opens a=b\n--add-opens c=d\n-Xlog:gc\n-Xlog:safepoint' },
      '5.0',
      [],
    ],
    ['31 GiB', { 'jvm-server.options': '-Xms31G\n-Xmx31G\n-XX:+UseG1GC' }, '5.0', ['info[jvm/large-heap]']],
    [
      '32 GiB',
      { 'jvm-server.options': '-Xms32G\n-Xmx32G\n-XX:+UseG1GC' },
      '5.0',
      ['warning[jvm/compressed-oops-lost]'],
    ],
    ['32 GiB under ZGC', { 'jvm17-server.options': '-Xms32G\n-Xmx32G\n-XX:+UseZGC' }, '5.0', []],
    ['a heap from a template', { 'jvm-server.options': '-Xms{{ heap }}\n-Xmx{{ heap }}\n-XX:+UseG1GC' }, '5.0', []],
    [
      'a setting by system property without permission',
      { 'jvm-server.options': '-Dcassandra.settings.num_tokens=8' },
      '5.0',
      ['warning[jvm/ignored-option]'],
    ],
    [
      'and with it',
      { 'jvm-server.options': '-Dcassandra.settings.num_tokens=8\n-Dcassandra.config.allow_system_properties=true' },
      '5.0',
      [],
    ],
    ['join_ring=true', { 'jvm-server.options': '-Dcassandra.join_ring=true' }, '5.0', []],
    [
      'join_ring=false',
      { 'jvm-server.options': '-Dcassandra.join_ring=false' },
      '5.0',
      ['warning[jvm/dangerous-property-left]'],
    ],
    [
      'replace_address for the first start',
      { 'jvm-server.options': '-Dcassandra.replace_address_first_boot=10.0.0.1' },
      '5.0',
      [],
    ],
  ])('%s', (_, files, version, expected) => {
    expect(listJvmFindings(files, version)).toEqual(expected)
  })
})

describe('security', () => {
  const withServerEncryption = (lines: string) =>
    exampleCluster('1x1', { 'dc1/db1': { server_encryption_options: `\n${lines}` } })

  test.each<[string, string, number]>([
    ['the shipped password, TLS off', '  internode_encryption: none\n  keystore_password: cassandra', 0],
    ['the shipped password, TLS on', '  internode_encryption: all\n  keystore_password: cassandra', 1],
    ['another password, TLS off', '  internode_encryption: none\n  keystore_password: hunter2', 1],
    ['a placeholder', '  internode_encryption: all\n  keystore_password: "{{ vault }}"', 0],
    ['nothing', '  internode_encryption: all\n  keystore_password:', 0],
    ['a file', '  internode_encryption: all\n  keystore_password_file: /etc/secret', 0],
    [
      'two passwords are one finding',
      '  internode_encryption: all\n  keystore_password: a1\n  truststore_password: b2',
      1,
    ],
  ])('password: %s', (_, lines, count) => {
    expect(listFindings('security/plain-password', withServerEncryption(lines))).toHaveLength(count)
  })

  test('no message contains a password', () => {
    const secret = 'sEcReT-pa55'
    const fixture = exampleCluster(
      '1x1',
      { 'dc1/db1': { server_encryption_options: `\n  internode_encryption: all\n  keystore_password: ${secret}` } },
      `#- dc1/db1/jvm-server.options\n-Djavax.net.ssl.keyStorePassword=${secret}\n-Djavax.net.ssl.keyStorePassword=other\n`,
    )
    const findings = getFindings('security', fixture)
    expect(findings.filter(({ rule }) => rule === 'security/plain-password')).toHaveLength(2)
    const allFindings = ['security', 'jvm', 'drift', 'settings'].flatMap(group => getFindings(group, fixture))
    expect(
      allFindings
        .flatMap(({ message, related }) => [message, ...related.map(location => location.message)])
        .filter(text => text.includes(secret)),
    ).toEqual([])
  })

  test('internode encryption "all" conflicts with "none", but not with "dc" in another datacenter', () => {
    const mode = (value: string, extraLines = '') => ({
      server_encryption_options: `\n  internode_encryption: ${value}${extraLines}`,
    })
    const compareModes = (a: object, b: object) =>
      listFindings(
        'security/internode-encryption-differs',
        exampleCluster('2x1', { 'dc1/db1': a as never, 'dc2/db2': b as never }),
      )
    expect(compareModes(mode('none'), mode('all'))).toHaveLength(1)
    expect(compareModes(mode('dc'), mode('all'))).toEqual([])
    expect(compareModes(mode('none'), mode('all', '\n  optional: true'))).toEqual([])
    expect(compareModes(mode('all'), mode('all'))).toEqual([])
  })

  test('does not report plaintext traffic between datacenters that a mesh encrypts', () => {
    const tunnel = (address: string) =>
      `[Interface]\nAddress = ${address}/24\nPostUp = wg set %i private-key /etc/wireguard/key\n`
    const unencrypted = exampleCluster('2x1', {})
    expect(listFindings('security/internode-plaintext', unencrypted)).toEqual(['warning[security/internode-plaintext]'])
    const meshFiles = `#- dc1/db1/wg0.conf\n${tunnel('10.20.1.11')}#- dc2/db2/wg0.conf\n${tunnel('10.20.2.11')}`
    expect(listFindings('security/internode-plaintext', exampleCluster('2x1', {}, meshFiles))).toEqual([])
  })

  test('reports plaintext client traffic only on addresses outside the mesh', () => {
    const tunnel = (path: string, address: string) =>
      `#- ${path}/wg0.conf\n[Interface]\nAddress = ${address}/24\nPostUp = wg set %i private-key /etc/wireguard/key\n`
    const mesh = tunnel('dc1/db1', '10.20.1.11') + tunnel('dc2/db2', '10.20.2.11')
    const listPlaintextMessages = (nodes: Parameters<typeof exampleCluster>[1], files = mesh) =>
      getFindings('security/client-plaintext', exampleCluster('2x1', nodes, files)).map(
        ({ severity, message }) => `${severity}: ${message}`,
      )
    expect(listPlaintextMessages({})).toEqual([])
    expect(listPlaintextMessages({ 'dc1/db1': { rpc_address: '192.168.7.1' } })).toEqual([
      expect.stringMatching(
        /^info: Node db1 accepts unencrypted client connections\. Clients can connect without TLS on 192\.168\.7\.1 port 9042, outside the WireGuard mesh\./,
      ),
    ])
    expect(
      listPlaintextMessages({ 'dc1/db1': { rpc_address: '0.0.0.0', broadcast_rpc_address: '10.20.1.11' } }),
    ).toEqual([expect.stringMatching(/^warning: .* from every network/)])
    // Without a mesh, the message does not mention one.
    expect(listPlaintextMessages({}, '')).toEqual([expect.not.stringContaining('mesh')])
  })

  test('does not report plaintext traffic between datacenters if there is only one', () => {
    expect(listFindings('security/internode-plaintext', exampleCluster('1x3', {}))).toEqual([])
  })
})

describe('detection', () => {
  test('rates phi_convict_threshold by its value, and only with several datacenters', () => {
    const checkPhi = (value: string | undefined, shape = '2x1') =>
      listFindings(
        'detection',
        exampleCluster(shape, {
          'dc1/db1': { phi_convict_threshold: value },
          [shape === '2x1' ? 'dc2/db2' : 'dc1/db2']: { phi_convict_threshold: value },
        }),
      )
    expect(checkPhi(undefined)).toEqual(['info[detection/hasty-phi]'])
    expect(checkPhi('8')).toEqual(['info[detection/hasty-phi]'])
    expect(checkPhi('6.5')).toEqual(['warning[detection/hasty-phi]'])
    expect(checkPhi('10')).toEqual([])
    expect(checkPhi('{{ phi }}')).toEqual([])
    expect(checkPhi('6', '1x2')).toEqual([])
  })
})
