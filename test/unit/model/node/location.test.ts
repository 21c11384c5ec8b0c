/**
 * Tests that each snitch resolves the same datacenter and rack as Cassandra's own classes would from the same files.
 */
import { expect, test } from 'vitest'
import { resolveNodeLocation, type SnitchLocationInputs } from '../../../../server/src/core/model/node/location.ts'
import { absent, type Fact, known, unknown } from '../../../../server/src/core/source/fact.ts'
import { createSpan, located } from '../../../../server/src/core/source/span.ts'
import { parseSnitchProperties } from '../../../../server/src/core/syntax/properties/properties.ts'

const emptySpan = createSpan({ path: 'foretell.yaml', text: '' }, 0, 0)
const rackdc = (text: string) => parseSnitchProperties({ path: 'cassandra-rackdc.properties', text }, 'rackdc')
const topology = (text: string) => parseSnitchProperties({ path: 'cassandra-topology.properties', text }, 'topology')

function locate(snitch: string | Fact<string>, inputs: Partial<SnitchLocationInputs> = {}): string {
  const { datacenter, rack, source } = resolveNodeLocation({
    snitch: typeof snitch === 'string' ? known(snitch) : snitch,
    locationProvider: absent,
    rackdc: undefined,
    topology: undefined,
    broadcast: known('10.20.3.4'),
    config: {},
    ...inputs,
  })
  const formatFact = (fact: Fact<string>) => (fact.kind === 'known' ? JSON.stringify(fact.value) : fact.kind)
  return `${formatFact(datacenter)} ${formatFact(rack)} ${source}`
}

const gossiping = 'GossipingPropertyFileSnitch'

test.each<[string, string]>([
  ['dc=dc1\nrack=r1', '"dc1" "r1" rackdc'],
  ['dc = dc1 \nrack=\t r1 ', '"dc1" "r1" rackdc'],
  ['dc=\nrack=r1', '"" "r1" rackdc'],
  ['DC=dc1\nrack=r1', 'unknown "r1" rackdc'],
  ['dc=dc1\ndc=dc2\nrack=r1', '"dc2" "r1" rackdc'],
  ['dc=dc1 # first\nrack=r1', '"dc1 # first" "r1" rackdc'],
  ['dc={{ dc }}\nrack=r1', 'unknown "r1" rackdc'],
  ['dc=dc1\ndc_suffix=_x\nrack=r1', '"dc1" "r1" rackdc'],
])('GossipingPropertyFileSnitch resolves %j', (text, expected) => {
  expect(locate(gossiping, { rackdc: rackdc(text) })).toBe(expected)
})

test.each<[string, string]>([
  ['10.20.3.4=DC1:RAC1', '"DC1" "RAC1" topology'],
  ['10.20.3.4= DC1 : RAC1 ', '"DC1" "RAC1" topology'],
  ['/10.20.3.4=DC1:RAC1', '"DC1" "RAC1" topology'],
  ['10.20.3.4=DC1', '"default" "default" topology'],
  ['10.20.3.4=DC1:', '"default" "default" topology'],
  ['10.20.3.4=DC1:RAC1:more', '"DC1" "RAC1" topology'],
  ['default=DC9:r9', '"DC9" "r9" topology'],
  ['10.20.3.4=DC1:RAC1\ndefault=DC9:r9', '"DC1" "RAC1" topology'],
  ['10.20.3.4=A:a\n10.20.3.4=B:b', '"B" "b" topology'],
  ['db7.example=DC1:RAC1\ndefault=DC9:r9', 'unknown unknown unknown'],
  ['10.20.3.5=DC1:RAC1', 'unknown unknown unknown'],
])('PropertyFileSnitch resolves %j', (text, expected) => {
  expect(locate('PropertyFileSnitch', { topology: topology(text) })).toBe(expected)
})

test('matches an IPv6 address with escaped colons in a topology file', () => {
  expect(
    locate('PropertyFileSnitch', { topology: topology('fd00\\:\\:1=DC1:RAC1'), broadcast: known('fd00::1') }),
  ).toBe('"DC1" "RAC1" topology')
})

test('ignores the rackdc file for snitches that do not take the location from it', () => {
  expect(locate('SimpleSnitch', { rackdc: rackdc('dc=dc9\nrack=r9') })).toBe('"datacenter1" "rack1" simple-snitch')
  expect(locate('RackInferringSnitch')).toBe('"20" "3" rack-inferring')
  expect(locate('RackInferringSnitch', { broadcast: known('fd00::1') })).toBe('unknown unknown unknown')
  expect(locate('Ec2Snitch', { rackdc: rackdc('dc=dc1\nrack=r1') })).toBe('unknown unknown unknown')
  expect(locate('com.example.OurSnitch', { rackdc: rackdc('dc=dc1\nrack=r1') })).toBe('unknown unknown unknown')
})

test('uses the location provider in 6.0', () => {
  const provider = (name: string) => ({ locationProvider: known(name), rackdc: rackdc('dc=dc1\nrack=r1') })
  expect(locate(absent, provider('RackDCFileLocationProvider'))).toBe('"dc1" "r1" rackdc')
  expect(locate(absent, provider('SimpleLocationProvider'))).toBe('"datacenter1" "rack1" simple-snitch')
})

test('handles a missing rackdc file, an unknown snitch and a missing cassandra.yaml', () => {
  expect(locate(gossiping)).toBe('unknown unknown unknown')
  expect(locate(unknown('a placeholder'), { rackdc: rackdc('dc=dc1\nrack=r1') })).toBe('unknown unknown unknown')
  expect(locate(absent, { rackdc: rackdc('dc=dc1\nrack=r1') })).toBe('"dc1" "r1" rackdc')
})

test("falls back to foretell.yaml only for what the node's files do not specify", () => {
  const config = { datacenter: located('dc7', emptySpan), rack: located('r7', emptySpan) }
  expect(locate('Ec2Snitch', { config })).toBe('"dc7" "r7" foretell')
  expect(locate(gossiping, { config, rackdc: rackdc('dc=dc1\nrack=r1') })).toBe('"dc1" "r1" rackdc')
  expect(locate(gossiping, { config, rackdc: rackdc('dc=dc1') })).toBe('"dc1" "r7" rackdc')
})
