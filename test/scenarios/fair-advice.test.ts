/** Documented setups get no complaint, and a help neither blames right lines nor hides the finding that it leads to. */

import { describe, expect, test } from 'vitest'
import { listFixes } from '../../server/src/core/findings/finding.ts'
import { getFindings } from '../support/check.ts'
import { runCommand } from '../unit/cli/run-command.ts'

const patch = (lines: string, nodes = '1x3', path = 'dc1/*') =>
  `#- cluster: ${nodes}\n#- ${path}/cassandra.yaml (patch)\n${lines}\n`

const writeSeeds = (seeds: string): string =>
  `seed_provider:\n  - class_name: org.apache.cassandra.locator.SimpleSeedProvider\n    parameters:\n      - seeds: "${seeds}"`

test.each([
  ['54.20.1.11', 0],
  ['10.20.1.11', 1],
])('Ec2MultiRegionSnitch with the broadcast address %s gets %i warnings', (address, count) => {
  const fixture = patch(`endpoint_snitch: Ec2MultiRegionSnitch\nbroadcast_address: ${address}`, '1x1')
  expect(getFindings('snitch/address-overridden', fixture)).toHaveLength(count)
})

test.each([
  ['PasswordAuthenticator', []],
  ['AllowAllAuthenticator', [expect.stringContaining('`truststore`')]],
])('TLS for clients with %s', (authenticator, helps) => {
  const tls = 'client_encryption_options: { enabled: true, optional: false, keystore: a.jks, keystore_password: x }'
  const findings = getFindings('security/mutual-tls-off', patch(`authenticator: ${authenticator}\n${tls}`, '1x1'))
  expect(findings.map(({ help }) => help)).toEqual(helps)
})

test.each([
  ['roles_cache_active_update: true\nroles_update_interval: 30s', 0],
  ['roles_cache_active_update: true\nroles_update_interval: 3h', 1],
  ['roles_cache_active_update: true', 1],
  ['permissions_cache_active_update: true\nroles_update_interval: 30s', 1],
])('roles that are valid for 12 hours, with %j, get %i findings', (lines, count) => {
  const fixture = patch(`authenticator: PasswordAuthenticator\nroles_validity: 12h\n${lines}`, '1x1')
  expect(getFindings('settings/safeguard-disabled', fixture)).toHaveLength(count)
})

test('where every node is a seed, the help names the seeds of the fix', () => {
  const seeds = writeSeeds('10.20.1.11,10.20.1.12,10.20.2.11,10.20.2.12')
  const fixture = `${patch(seeds, '2x2')}#- dc2/*/cassandra.yaml (patch)\n${seeds}\n`
  expect(getFindings('seeds/every-node-a-seed', fixture)[0]!.help).toMatch(
    /^Keep only 10\.20\.1\.11 and 10\.20\.2\.11 in/,
  )
})

test.each(['db1', 'db3'])('a wrong storage_port on %s is no reason to distrust the seeds', name => {
  const fixture = `${patch(writeSeeds('10.20.1.15'), '1x5', 'dc1/db5')}#- dc1/${name}/cassandra.yaml (patch)\nstorage_port: 7002\n`
  expect(getFindings('seeds/islands', fixture)[0]!.help).not.toContain('do not copy')
})

describe('on a network with an MTU of 1300', () => {
  const writeTunnel = (addresses: string, mtu: number): string => `#- wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = ${addresses}
MTU = ${mtu}

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.2:51820
#- foretell.yaml
network: { underlayMtu: 1300 }
`

  test.each([
    ['10.20.1.11/24, fd00::1/64', true],
    ['10.20.1.11/24', false],
  ])('the help for a smaller MTU on %s mentions IPv6: %s', (addresses, hasIpv6) => {
    const [finding] = getFindings('mtu/above-underlay', writeTunnel(addresses, 1420))
    expect(finding!.help.includes('IPv6 needs an MTU of at least 1280')).toBe(hasIpv6)
    expect(listFixes(finding!)).toHaveLength(hasIpv6 ? 0 : 1)
  })

  test('the help for a lost IPv6 address does not lead back to a larger MTU', () => {
    const [finding] = getFindings('mtu/loses-ipv6', writeTunnel('10.20.1.11/24, fd00::1/64', 1240))
    expect(finding!.help).toMatch(/^Remove the IPv6 address/)
    expect(listFixes(finding!)).toEqual([])
  })
})

test('a new Compose service is checked with the data volume that its step gives it', async () => {
  const services = [1, 2, 3].map(
    number => `  db${number}:
    image: cassandra:5.0
    environment: { CASSANDRA_SEEDS: 'db1,db2', CASSANDRA_ENDPOINT_SNITCH: GossipingPropertyFileSnitch, CASSANDRA_DC: east }
    volumes: ['disk${number}:/var/lib/cassandra']
`,
  )
  const compose = `services:\n${services.join('')}volumes: { disk1: {}, disk2: {}, disk3: {} }\n`

  const command = 'plan add-node --dc east --new db4=172.18.0.9,rack1'
  const { output } = await runCommand(command.split(' '), [['compose.yaml', compose]])
  expect(output.replace(/\s+/g, ' ')).toContain('with its own data volume')
  expect(output).not.toContain('corrupt')
})
