/**
 * Shows a part of a true cluster beside true facts in foretell.yaml, and compares the result with that for all its
 * files. The part may know less. It never promises more, and stating a fact never hides a fault.
 */
import { expect, test } from 'vitest'
import { createSeededRandom, type SeededRandom } from '../model-check/seeded-random.ts'
import { designCluster, type Files, type Host, open, writeRack, writeSettings } from '../support/cluster-layouts.ts'
import { shareOfRuns } from '../support/test-size.ts'

const listSeeds = (count: number) =>
  Array.from({ length: shareOfRuns(count) }, (_, index) => Number(process.env.SEED ?? 1) * 1000 + index)

type Truth = ReturnType<typeof drawTruth>
type Analysis = ReturnType<typeof open>

function drawTruth(
  random: SeededRandom,
  { levels = ['LOCAL_QUORUM', 'QUORUM'], siteCount = random.between(1, 2) } = {},
) {
  const sizes = Array.from({ length: siteCount }, () => random.oneOf([3, 4, 6, 6]))
  const design = designCluster({ sizes, racks: random.oneOf([1, 2, 3, 3, 3]) })
  const network = random.oneOf(['none', 'mesh', siteCount > 1 ? 'gateways' : 'hub'])
  // Three seeds are missing from most parts, so that the files show that they are not all.
  const seeds = design.hosts.flatMap(({ address }) => (/\.[123]$/.test(address) ? address : []))
  return { ...design, seeds, network, level: random.oneOf(levels), cut: undefined as readonly Host[] | undefined }
}

const listSite = ({ hosts }: Truth, site: string) => hosts.filter(host => host.site === site)
const findGateway = (truth: Truth, site: string) => listSite(truth, site).at(-1)!

/** Lists the peers of a host, with their AllowedIPs. The last host of a datacenter forwards, if any does. */
function listPeers(truth: Truth, host: Host): readonly (readonly [Host, string])[] {
  const direct = (others: readonly Host[]) =>
    others.flatMap(other => (other === host ? [] : [[other, `${other.address}/32`] as const]))
  const [near, far] = [host.site, truth.sites.find(site => site !== host.site)].map(
    site => site && findGateway(truth, site),
  ) as [Host, Host]
  if (truth.network === 'mesh') return direct(truth.hosts)
  if (truth.network === 'hub') return host === near ? direct(truth.hosts) : [[near, '10.7.0.0/16']]

  const subnet = far.address.replace(/\d+$/, '0/24')
  const local = direct(listSite(truth, host.site))
  if (host === near) return [...local, [far, subnet]]
  return local.map(([peer, allowed]) => [peer, peer === near ? `${allowed}, ${subnet}` : allowed])
}

function writeTunnel(truth: Truth, host: Host): string {
  const forwards = truth.network !== 'mesh' && host === findGateway(truth, host.site)
  const isCut = (peer: Host) => truth.cut?.[0] === host && truth.cut[1] === peer
  const sections = listPeers(truth, host).flatMap(([peer, allowed]) => {
    const key = Buffer.alloc(32, `${peer.name}~`).toString('base64')
    const endpoint = `192.0.2.${truth.hosts.indexOf(peer) + 1}:51820`
    return isCut(peer)
      ? []
      : `[Peer]\n# ${peer.name}\nPublicKey = ${key}\nAllowedIPs = ${allowed}\nEndpoint = ${endpoint}\n`
  })
  const hooks = ['wg set %i private-key /etc/wireguard/key', ...(forwards ? ['sysctl net.ipv4.ip_forward=1'] : [])]
  const own = `[Interface]\nAddress = ${host.address}/16\nListenPort = 51820\n${hooks.map(hook => `PostUp = ${hook}\n`).join('')}`
  return [own, ...sections].join('\n')
}

function listRacks(hosts: readonly Host[], describe: (members: readonly Host[]) => unknown) {
  return Object.fromEntries(hosts.map(({ rack }) => [rack, describe(hosts.filter(host => host.rack === rack))]))
}

const withRacks = {
  counts: (hosts: readonly Host[]) => ({ nodes: hosts.length, racks: new Set(hosts.map(({ rack }) => rack)).size }),
  names: (hosts: readonly Host[]) => ({ racks: listRacks(hosts, members => members.map(({ name }) => name)) }),
  addresses: (hosts: readonly Host[]) => ({
    racks: listRacks(hosts, members => members.map(({ address }) => address)),
  }),
}
const withoutRacks = {
  nothing: () => ({}),
  count: (hosts: readonly Host[]) => ({ nodes: hosts.length }),
  names: (hosts: readonly Host[]) => ({ nodes: hosts.map(({ name }) => name) }),
  addresses: (hosts: readonly Host[]) => ({ nodes: hosts.map(({ address }) => address) }),
}
type Form = (hosts: readonly Host[]) => unknown
const allForms: readonly Form[] = [...Object.values(withRacks), ...Object.values(withoutRacks)]

function write(truth: Truth, shown: readonly Host[], forms: readonly Form[] = [], assertions: string[] = []): Files {
  const datacenters = forms.map((form, index) => [truth.sites[index], form(listSite(truth, truth.sites[index]!))])
  const workload = { keyspace: 'mail', read: truth.level, write: truth.level, clients: [truth.sites[0]] }
  const config = {
    datacenters: Object.fromEntries(datacenters),
    authentication: false,
    workloads: [workload],
    assertions,
  }
  const files: Files = { 'mail.cql': truth.schema, 'foretell.yaml': JSON.stringify(config, null, 1) }
  for (const host of shown) {
    files[`${host.name}/cassandra.yaml`] = writeSettings(truth, `listen_address: ${host.address}`)
    files[`${host.name}/cassandra-rackdc.properties`] = writeRack(host)
    if (truth.network !== 'none') files[`${host.name}/wg0.conf`] = writeTunnel(truth, host)
  }
  return files
}

/** Returns undefined if the workspace has no name for one of the hosts. */
function nameTargets(analysis: Analysis, hosts: readonly Host[]): readonly string[] | undefined {
  const known = analysis.nodes().clusters[0]?.nodes.map(({ name }) => name) ?? []
  const names = hosts.map(({ name, address }) => known.find(other => other === name || other === address))
  return names.every(Boolean) ? names.map(name => `node:${name}`) : undefined
}

const answer = (analysis: Analysis, lose: readonly string[]) => analysis.simulate({ lose }).clusters[0]!.result
const passesGate = (analysis: Analysis, lose: readonly string[]) =>
  analysis.simulate({ lose, failOnOutage: true, allUp: true }).gate!.passed

test.each(listSeeds(96))('a part promises nothing that the whole cluster breaks: seed %i', seed => {
  const random = createSeededRandom(seed)
  const truth = drawTruth(random)
  const first = random.oneOf(truth.hosts)
  const shown = truth.hosts.filter(host => host === first || random.isTrue(seed % 2 ? 0 : 0.4))
  const form = random.oneOf(allForms.filter(other => other !== withoutRacks.nothing))
  const assertions = ['mail survives any 1 node', 'mail survives any 1 rack']
  const whole = open(write(truth, truth.hosts, [], assertions))
  const part = open(write(truth, shown, [form, ...truth.sites.slice(1).map(() => form)], assertions))

  const failing = (hosts: readonly Host[]) => answer(whole, nameTargets(whole, hosts)!) === 'fails'
  const gateways = truth.sites.map(site => [findGateway(truth, site)])
  const pairs = Array.from({ length: 4 }, () => {
    const site = listSite(truth, random.oneOf(truth.sites))
    const index = random.between(1, site.length - 1)
    return site.slice(index - 1, index + 1)
  })
  for (const lost of [...gateways, ...pairs].filter(failing)) {
    const targets = nameTargets(part, lost)
    if (targets) expect(passesGate(part, targets), `the gate for ${targets}`).toBe(false)
    // An answer says that it assumes the routes which no file shows.
    if (targets && ['none', 'mesh'].includes(truth.network)) expect(answer(part, targets), `${targets}`).not.toBe('ok')
  }

  const listUnmet = ({ check }: Analysis, rules: RegExp) =>
    check.findings.flatMap(({ rule, range }) => (rules.test(rule) ? [range] : [])).length
  if (listUnmet(whole, /^assertions\/failed/) > 0)
    expect(listUnmet(part, /^assertions\//), 'assertions').toBeGreaterThan(0)

  const [ofPart, ofWhole] = [part, whole].map(analysis => analysis.resilience().clusters[0]!)
  const findRow = ({ scorecard }: typeof ofPart & object, kind: string) =>
    scorecard.find(({ failure }) => failure === kind)?.result
  if (truth.network === 'none' && findRow(ofWhole!, 'rack') === 'fails') expect(findRow(ofPart!, 'rack')).not.toBe('ok')

  // No batch protects a request that the restart of one node interrupts.
  for (const batch of findRow(ofWhole!, 'node') === 'ok' ? ofPart!.restartBatches : []) {
    const lost = batch.map(name => truth.hosts.find(host => host.name === name || host.address === name)!)
    expect(batch.length > 1 && failing(lost), `the batch ${batch}`).toBe(false)
  }
  expect(ofPart!.scorecard.length).toBeGreaterThan(0)
})

test.each(listSeeds(30))('stating the nodes hides no missing tunnel, and invents none: seed %i', seed => {
  const random = createSeededRandom(seed)
  const healthy = { ...drawTruth(random), network: 'mesh' }
  const host = random.oneOf(healthy.hosts)
  const seedHost = random.oneOf(healthy.hosts.filter(other => other !== host && healthy.seeds.includes(other.address)))
  const broken = { ...healthy, cut: [host, seedHost] }
  const form = random.oneOf(allForms)
  const forms = healthy.sites.map(() => form)
  const listErrors = ({ check }: Analysis) =>
    check.findings.flatMap(({ rule, severity }) => (severity === 'error' && /^(reach|mesh)\//.test(rule) ? rule : []))

  const stated = open(write(broken, [host], forms))
  expect(listErrors(open(write(broken, [host])))).toEqual(['reach/seed-not-covered'])
  expect(listErrors(stated)).toEqual(['reach/seed-not-covered'])
  expect(passesGate(stated, nameTargets(stated, [host])!)).toBe(false)
  expect(listErrors(open(write(healthy, [host], forms)))).toEqual([])
})

test.each(listSeeds(30))('a local answer does not depend on another datacenter: seed %i', seed => {
  const random = createSeededRandom(seed)
  const truth = { ...drawTruth(random, { levels: ['LOCAL_QUORUM', 'LOCAL_ONE'], siteCount: 2 }), network: 'none' }
  const home = listSite(truth, truth.sites[0]!)
  const whole = open(write(truth, truth.hosts))
  const part = open(write(truth, [], [withRacks.names, random.oneOf(Object.values(withoutRacks))]))

  const losses = [home.slice(0, 1), home.slice(0, 2)].map(hosts => nameTargets(whole, hosts)!)
  for (const lose of [...losses, [`rack:${home[0]!.site}/${home[0]!.rack}`]])
    expect(answer(part, lose), `${lose}`).toBe(answer(whole, lose))
  expect(part.simulate({ lose: losses[0]! }).clusters[0]!.missingFacts.map(({ fact }) => fact)).not.toContain('nodes')
})
