/** The way out that a refusal prints opens the gate, unless the files prove that requests fail. */
import { describe, expect, test } from 'vitest'
import { allRules } from '../../../server/src/core/rules/all-rules.ts'
import { parseFixture } from '../../support/fixture.ts'
import {
  askGate,
  configure,
  copyFiles,
  healthy,
  holds,
  meshed,
  open,
  patch,
  savedOutput,
  tlsOnOne,
  withDriver,
} from './workspaces.ts'

const listOffers = (reasons: readonly string[]) =>
  Array.from(reasons.join(' ').matchAll(/If the finding is wrong, suppress ([\w/-]+)/g), match => match[1]!)
const suppress = (rules: readonly string[]) =>
  `suppress: [${rules.map(rule => `{ rule: ${rule}, reason: we know better }`).join(', ')}]`

/** Does what the refusals say, for as long as they name a further rule. */
function followRefusals<T extends { readonly reasons: readonly string[] }>(ask: (rules: readonly string[]) => T) {
  const rules: string[] = []
  for (;;) {
    const gate = ask(rules)
    const offers = listOffers(gate.reasons)
    expect(offers.filter(rule => rules.includes(rule))).toEqual([])
    if (offers.length === 0) return { ...gate, rules }
    rules.push(...new Set(offers))
  }
}

const editTunnel = (host: string, edit: (text: string) => string) =>
  copyFiles(meshed, `dc1/${host}/wg0.conf`, `dc1/${host}/wg0.conf`, edit)
const withoutRoutes = (text: string) => text.replace('/24', '/32').replace('MTU', 'Table = off\nMTU')
const routedByDaemon = meshed + ['db1', 'db2', 'db3'].map(host => editTunnel(host, withoutRoutes)).join('')

describe.each([
  ['from the files', ''],
  ['beside saved output', savedOutput],
])('%s', (_, output) => {
  test.each([
    ['TLS on one node', healthy + tlsOnOne],
    ['an unknown setting', healthy + patch('db1', 'vendor_cache: 4')],
    ['a node on loopback', healthy + patch('db1', 'listen_address: localhost')],
    ['a client behind a proxy', healthy + withDriver('orders')],
    ['routes that a daemon adds', routedByDaemon],
    ['routes that a daemon adds on another host', meshed + editTunnel('db3', withoutRoutes)],
    ['a private key that the host adds', meshed + editTunnel('db1', text => text.replace(/PrivateKey.*\n/, ''))],
  ])('%s', (_, files) => {
    const { passed, rules } = followRefusals(rules => askGate(files + output + configure(suppress(rules)), 'db1'))
    expect(rules).not.toEqual([])
    expect(passed).toBe(true)
  })
})

test('overruled routes count for the scorecard and the restart batches too', () => {
  const [cluster] = open(routedByDaemon + configure('rules: { mesh/leaks-around-the-tunnel: info }')).resilience()
    .clusters
  expect(cluster!.scorecard.find(({ failure }) => failure === 'node')!.result).toBe('ok')
  expect(cluster!.restartBatches.flat()).toHaveLength(3)
})

test('an overruled doubt no longer leaves an assertion undecided', () => {
  const files = meshed + editTunnel('db1', text => text.replace(/PrivateKey.*\n/, ''))
  expect(holds(files)).toBe(false)
  expect(holds(files + configure(suppress(['wireguard/missing-private-key'])))).toBe(true)
})

test('a tunnel that the files prove to be down stays down', () => {
  const files = meshed + editTunnel('db3', text => text.replaceAll('AllowedIPs = 10.20.', 'AllowedIPs = 10.99.'))
  expect(followRefusals(rules => askGate(files + configure(suppress(rules)), 'db1')).passed).toBe(false)
})

test('a refusal says that overruling is not enough for a file that stays unread', () => {
  const broken = copyFiles(healthy, 'dc1/db1/cassandra.yaml', 'dc1/db1/cassandra.yaml', text => `${text}\n  a: [\n`)
  const { reasons } = askGate(healthy + broken, 'db1')
  expect(reasons[0]).toContain('will still fail until that file is fully analyzed')
  expect(askGate(healthy + tlsOnOne, 'db1').reasons[0]).not.toContain('will still fail')
})

test('no example of a rule keeps its fault in the refusal once that is overruled', () => {
  const examples = allRules
    .filter(({ scope }) => scope !== 'change')
    .flatMap(rule => [rule.invalid, ...(rule.moreInvalid ?? [])])
    .filter(
      text => text.includes('#- cluster') && !parseFixture(text).files.some(({ path }) => path === 'foretell.yaml'),
    )

  const overruled = examples.filter(text => {
    const ask = (rules: readonly string[]) => {
      const workspace = open(`${text}\n#- foretell.yaml\n${suppress(rules)}\n`)
      const [node] = workspace.nodes().clusters[0]?.nodes ?? []
      return node
        ? workspace.simulate({ lose: [`node:${node.name}`], failOnOutage: true, allUp: true }).gate!
        : { reasons: [] }
    }
    return followRefusals(ask).rules.length > 0
  })
  expect(overruled.length).toBeGreaterThan(40)
})
