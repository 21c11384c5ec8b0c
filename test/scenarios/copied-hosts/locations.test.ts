/** A copied host has its own addresses, but still the datacenter or rack of its original. */

import { describe, expect, test } from 'vitest'
import { createHosts, type Host } from '../../support/copied-hosts.ts'
import { printOnFixture, runOnFixture } from '../../support/run-fixture.ts'
import { share } from '../../support/test-size.ts'
import {
  analyze,
  applyFirstFix,
  edit,
  type Files,
  listCauses,
  listHeadlines,
  toFixture,
  withoutMesh,
  writeDraft,
} from './drafts.ts'

const numbered = createHosts(['db1', 'db2', 'db3', 'db4', 'db5', 'db6'])

/** Writes the hosts with other values. The seeds follow their addresses. */
function write(change: (host: Host, index: number) => Partial<Host> = () => ({})): Files {
  const hosts = numbered.map((host, index) => ({ ...host, ...change(host, index) }))
  const seeds = [0, 1, 3, 4].map(index => hosts[index]!.address).join()
  const files = Object.entries(withoutMesh(writeDraft(() => false, { hosts })))
  return Object.fromEntries(files.map(([path, text]) => [path, text.replace(/seeds: .*/, `seeds: "${seeds}"`)]))
}

const flat = write((_, index) => ({ address: `10.8.0.${index + 1}` }))
const bySubnet = write((_, index) => ({ address: `10.${8 + Math.floor(index / 3)}.${(index % 3) + 1}.5` }))
const setLine = (files: Files, name: string, line: string): Files =>
  edit(files, `hosts/${name}/cassandra-rackdc.properties`, new RegExp(`^${line.split('=')[0]}=.*`, 'm'), line)

const writeClient = (local: string): string => `datastax-java-driver.basic {
  contact-points = ["10.8.0.4:9042", "10.8.0.5:9042"]
  session-keyspace = shop
  request.consistency = LOCAL_QUORUM
  load-balancing-policy.local-datacenter = ${local}
}
`

describe('with evidence, the line is the cause, and one fix restores it', () => {
  const names = ['por-a', 'por-b', 'por-c', 'far-a', 'far-b', 'far-c']
  const named = write((_, index) => ({ name: names[index]!, address: `10.8.0.${index + 1}` }))
  const trees = write((_, index) => ({ name: ['oak', 'elm', 'ash', 'yew', 'fir', 'box'][index]! }))
  const zones = write(({ dc }, index) => ({ rack: `${dc}-${'abc'[index % 3]}` }))
  const client = { 'apps/faro/application.conf': writeClient('faro'), ...flat }

  test.each<[string, Files, (files: Files) => Files]>([
    ['Node far-c has dc=porto, but its path points to faro', named, files => setLine(files, 'far-c', 'dc=porto')],
    ['Node db6 has dc=porto, but its address points to faro', bySubnet, files => setLine(files, 'db6', 'dc=porto')],
    [
      'Node db4 has dc=porto, but its address points to faro',
      write(),
      files => ['db4', 'db5', 'db6'].reduce((all, name) => setLine(all, name, 'dc=porto'), files),
    ],
    ['Node db5 has rack=r1, but the racks of porto point to r2', flat, files => setLine(files, 'db5', 'rack=r1')],
    ['Node fir has rack=r1, but the racks of porto point to r2', trees, files => setLine(files, 'fir', 'rack=r1')],
    [
      'Node db2 has rack=porto-a, but the racks of faro point to porto-b',
      zones,
      files => setLine(files, 'db2', 'rack=porto-a'),
    ],
    ['Node db6 has rack=r1, but its subnet points to r3', bySubnet, files => setLine(files, 'db6', 'rack=r1')],
    [
      'This client has local-datacenter=porto, but its path and its contact points point to faro',
      client,
      files => ({ ...files, 'apps/faro/application.conf': writeClient('porto') }),
    ],
  ])('%s', (headline, healthy, spoil) => {
    expect(listCauses(spoil(healthy)).map(finding => `${finding.severity}: ${finding.headline}`)).toEqual([
      `warning: ${headline}`,
    ])
    expect(applyFirstFix(spoil(healthy))).toEqual(healthy)
  })

  test('the warning is no fault', async () => {
    const { status } = await runOnFixture(
      'simulate --lose db1 --all-up --fail-on-outage',
      toFixture(setLine(flat, 'db5', 'rack=r1')),
    )
    expect(status).toBe(0)
  })

  test('once it is suppressed, the findings that it caused are shown', () => {
    const draft = setLine(flat, 'db5', 'rack=r1')
    const allowed = edit(
      draft,
      'hosts/db5/cassandra-rackdc.properties',
      'rack=',
      '# foretell: ignore identity/unfinished-copy r2 is full\nrack=',
    )
    const rules = analyze(allowed).findings.flatMap(({ rule, causedBy }) => (causedBy ? [] : rule))
    expect(rules).toContain('topology/racks-fewer-than-factor')
    expect(rules.filter(rule => /^(identity|suppressions)/.test(rule))).toEqual([])
  })

  test('a node that falls to the default of PropertyFileSnitch is named', () => {
    const writeTopology = (lines: readonly string[]): Files => ({
      ...Object.fromEntries(
        Object.entries(write()).map(([path, text]) =>
          path.includes('rackdc')
            ? [path.replace('rackdc', 'topology'), [...lines, 'default=porto:r1\n'].join('\n')]
            : [path, text.replace('Gossiping', '')],
        ),
      ),
    })
    const lines = numbered.map(({ address, dc, rack }) => `${address}=${dc}:${rack}`)
    const headline = 'Node db6 gets the default location, because 10.8.2.3 is not listed'
    expect(listHeadlines(writeTopology(lines.with(5, '10.8.2.30=faro:r3')))).toContain(headline)
    expect(listHeadlines(writeTopology(lines.slice(0, 5)))).toContain(headline)
    expect(listHeadlines(writeTopology(lines.slice(1))).join()).not.toContain('default location')
  })
})

describe('with two readings, the help names both, and the bulk fix changes nothing', () => {
  const drafts: [string, Files][] = [
    ['If db6 is really in another rack, correct its rack= line', setLine(flat, 'db6', 'rack=r1')],
    ['If a node with dc=porto belongs in faro, correct that line', setLine(flat, 'db4', 'dc=porto')],
    [
      'If the client runs in faro, make that its local datacenter',
      { ...flat, 'app/application.conf': writeClient('porto') },
    ],
    ['If db2 is really in another rack', setLine(setLine(flat, 'db2', 'rack=r1'), 'db5', 'rack=r1')],
  ]

  test.each(share(drafts))('%s', async (reading, files) => {
    const output = await printOnFixture('check', toFixture(files))
    expect(output).toContain(reading)
    expect(output).not.toContain('unfinished-copy')
    expect(await printOnFixture('check --fix --not-deployed --diff', toFixture(files))).not.toContain('+++')
  })
})

test('resilience names the other reading before it advises new nodes', async () => {
  const output = await printOnFixture('resilience', toFixture(setLine(flat, 'db6', 'rack=r1')))
  expect(output).toMatch(/If db6 is really in another rack, .* To survive the loss of a rack, add/)
})

test.each<[string, Files]>([
  ['two racks in each datacenter', write((_, index) => ({ rack: `r${((index % 3) % 2) + 1}` }))],
  [
    'a name that fits another datacenter',
    write((_, index) => ({ name: ['por1', 'por2', 'far9', 'far1', 'far2', 'far3'][index]! })),
  ],
  [
    'a small datacenter with a subnet of its own',
    write((_, index) => (index === 3 ? { dc: 'porto', address: '10.8.1.4' } : {})),
  ],
])('%s raises no suspicion', (_, files) => {
  expect(
    analyze(files).findings.filter(({ rule, advice }) => advice.otherReading ?? rule === 'identity/unfinished-copy'),
  ).toEqual([])
})
