/** Tests one private key on several interfaces: of one host, which is healthy, and of two hosts, which is not. */
import { describe, expect, test } from 'vitest'
import { createWorkspace } from '../../../../server/src/core/workspace/workspace.ts'
import { exampleKeys } from '../../../support/example-mesh.ts'

type Files = Record<string, string>

/** A tunnel between the hub, which has the first key, and site `n`. */
function writeEnd(end: 'hub' | 'site', n: number): string {
  const [own, other] = end === 'hub' ? [0, n] : [n, 0]
  const getAddress = (host: number) => `10.60.${n}.${host === 0 ? 1 : 2}`
  return `[Interface]
PrivateKey = ${exampleKeys[own]!.private}
Address = ${getAddress(own)}/30
ListenPort = ${51820 + n}

[Peer]
PublicKey = ${exampleKeys[other]!.public}
Endpoint = 203.0.113.${other + 1}:${51820 + n}
AllowedIPs = ${getAddress(other)}/32
`
}

const sites = { 'bergen/wg0.conf': writeEnd('site', 1), 'tromso/wg0.conf': writeEnd('site', 2) }

function analyze(files: Files) {
  const workspace = createWorkspace()
  workspace.apply({ set: Object.entries({ ...sites, ...files }).map(([path, text]) => ({ path, text })) })
  const { findings, meshes } = workspace.snapshot()
  const problems = findings.filter(({ severity }) => severity === 'error' || severity === 'warning')
  return {
    rules: problems.map(({ rule }) => rule).filter(rule => !rule.includes('committed')),
    hosts: meshes.flatMap(({ hosts }) => hosts.map(({ name }) => name)).sort(),
  }
}

const hub = (first: string, second: string, edit = (text: string) => text): Files => ({
  [`${first}.conf`]: writeEnd('hub', 1),
  [`${second}.conf`]: edit(writeEnd('hub', 2)),
})

describe('one key on the interfaces of one host', () => {
  test.each([
    ['hub/wg0', 'hub/wg1'],
    ['hub/etc/wireguard/to-bergen', 'hub/etc/wireguard/to-tromso'],
    ['hub/etc/wireguard/wg0', 'hub/etc/wireguard/to-tromso'],
  ])('is healthy in %s and %s', (first, second) => {
    expect(analyze(hub(first, second))).toEqual({ rules: [], hosts: ['bergen', 'hub', 'tromso'] })
  })

  test('does not hide a shared port', () => {
    const { rules } = analyze(
      hub('hub/etc/wireguard/wg0', 'hub/etc/wireguard/wg1', text => text.replace('Port = 51822', 'Port = 51821')),
    )
    expect(rules).toContain('mesh/two-interfaces-one-port')
    expect(rules).not.toContain('mesh/wrong-public-key')
  })

  test('does not hide a missing peer', () => {
    expect(analyze(hub('hub/wg0', 'hub/wg1', text => text.split('\n[Peer]')[0]!)).rules).toContain(
      'mesh/one-sided-peer',
    )
  })
})

describe('one key on two hosts', () => {
  test.each<[string, Files]>([
    ['in two folders', hub('a/etc/wireguard/wg0', 'b/etc/wireguard/wg0')],
    ['in a folder of any files', hub('configs/alpha', 'configs/beta')],
    ['in one network', hub('etc/wireguard/alpha', 'etc/wireguard/beta', text => text.replace('2.1/30', '1.9/24'))],
  ])('is an error %s', (_, files) => {
    const { rules } = analyze(files)
    expect(rules).toContain('mesh/shared-private-key')
    expect(rules).not.toContain('mesh/wrong-public-key')
  })
})
