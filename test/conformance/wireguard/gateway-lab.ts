/**
 * The gateway lab: runs site gateways and hubs in network namespaces, with one wrong route at a time. The findings must
 * cover exactly the pairs of nodes that cannot ping, and their fix must restore the pings.
 */
import { execFile, execFileSync, spawnSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { foldConsequences } from '../../../server/src/core/findings/views/consequences.ts'
import { listRouteFaults } from '../../../server/src/core/simulation/scenario/cluster-projection.ts'
import {
  analyzeFiles,
  applyFirstFix,
  createNetwork,
  type Files,
  findHost,
  type Host,
  layouts,
  listNetworkFindings,
  mistakes,
  type NetworkOptions,
  writeNetwork,
} from '../../support/gateway-networks.ts'

type Mutation = readonly [mistake: keyof typeof mistakes, host: string, peer: string]

const everyMistake = (host: string, peer: string): readonly Mutation[] =>
  (Object.keys(mistakes) as Mutation[0][]).map(mistake => [mistake, host, peer])

const experiments: readonly (readonly [NetworkOptions, readonly Mutation[]])[] = [
  [{ shape: 'mesh', siteCount: 3 }, everyMistake('gw-east', 'gw-west')],
  [{ shape: 'mesh', siteCount: 2, style: 'hosts' }, [['missing', 'gw-west', 'gw-east']]],
  [
    { shape: 'hub', siteCount: 3 },
    [...everyMistake('hub', 'gw-west'), ['missing', 'gw-east', 'hub'], ['own-lan', 'gw-east', 'hub']],
  ],
  [
    { shape: 'star', siteCount: 2 },
    [
      ['narrow', 'east1', 'hub'],
      ['no-peer', 'hub', 'west2'],
    ],
  ],
  [{ shape: 'mixed', siteCount: 2, style: 'wide' }, everyMistake('west1', 'gw-east')],
]

const getNamespace = (name: string): string => `foretell-${process.pid}-${name}`
/** wireguard-go keeps the control sockets of all namespaces in one folder, so the names must differ. */
const getDevice = ({ id }: Host): string => `wg${process.pid}x${id}`
const runIp = (name: string, command: string): Buffer =>
  execFileSync('ip', ['-n', getNamespace(name), ...command.split(' ')])
const inside = (host: Host, ...command: readonly string[]): string[] => [
  'netns',
  'exec',
  getNamespace(host.name),
  ...command,
]
const formatPair = (...names: readonly string[]): string => names.toSorted().join('/')

/** Returns the number of differences. */
export async function compareGateways(scratch: string): Promise<number> {
  if (
    process.getuid?.() !== 0 ||
    ['ip', 'ping', 'wireguard-go'].some(program => spawnSync(program, ['--version']).error)
  ) {
    console.log('gateway lab skipped: it needs root, ip, ping and wireguard-go')
    return 0
  }
  const results: boolean[] = []
  for (const [options, mutations] of experiments) {
    const healthy = createNetwork(options)
    const namespaces = ['switch', ...healthy.map(({ name }) => name)].map(getNamespace)
    try {
      for (const namespace of namespaces) execFileSync('ip', ['netns', 'add', namespace])
      connectHosts(healthy)
      results.push(await compare(scratch, `${options.shape}, healthy`, healthy, writeNetwork(healthy), false))
      for (const [mistake, host, peer] of mutations) {
        const hosts = createNetwork(options)
        if (!mistakes[mistake](findHost(hosts, host), peer)) continue
        const [files, label] = [writeNetwork(hosts), `${options.shape}, ${mistake} on ${host}`]
        results.push(await compare(scratch, label, hosts, files, true))
        const [finding] = foldConsequences(listNetworkFindings(analyzeFiles(files)))
        if (finding)
          results.push(await compare(scratch, `${label}, fixed`, hosts, applyFirstFix(files, finding), false))
      }
    } finally {
      for (const namespace of namespaces) spawnSync('ip', ['netns', 'del', namespace])
    }
  }
  const differences = results.filter(agrees => !agrees).length
  console.log(`gateway lab: ${results.length} networks, ${differences} on which we differ`)
  return differences
}

function connectHosts(hosts: readonly Host[]): void {
  for (const bridge of new Set(['wan', ...hosts.flatMap(({ site }) => site ?? [])]))
    runIp('switch', `link add ${bridge} up type bridge`)
  for (const host of hosts) {
    const { name, id, site, lan, peers, address } = host
    const plug = (bridge: string, assigned: string): void => {
      runIp(
        'switch',
        `link add ${bridge}${id} up master ${bridge} type veth peer name ${bridge} netns ${getNamespace(name)}`,
      )
      runIp(name, `address add ${assigned}/24 dev ${bridge}`)
      runIp(name, `link set ${bridge} up`)
    }
    if (peers) plug('wan', `192.0.2.${id}`)
    if (lan) plug(site!, address ?? `${lan}.1`)
    if (peers) execFileSync('ip', inside(host, 'sh', '-c', 'echo 1 > /proc/sys/net/ipv4/ip_forward'))
    else runIp(name, `route add default via ${lan}.1`)
  }
}

async function compare(
  scratch: string,
  label: string,
  hosts: readonly Host[],
  files: Files,
  isBroken: boolean,
): Promise<boolean> {
  const cut = await measureCutPairs(scratch, hosts, files)
  const snapshot = analyzeFiles(files)
  const reported = new Set(
    listRouteFaults(snapshot.clusters[0]!).flatMap(fault => {
      const [sources, targets] = [fault.sources, fault.targets].map(ends => [...ends].flatMap(({ nodes }) => nodes))
      return sources!.flatMap(a => targets!.map(b => formatPair(a.name, b.name)))
    }),
  )
  const agrees =
    cut.length > 0 === isBroken &&
    foldConsequences(listNetworkFindings(snapshot)).length === Number(isBroken) &&
    cut.join() === [...reported].sort().join()
  console.log(`${label}: ${cut.length} pairs cut${agrees ? '' : ` (${cut}), but we report ${[...reported]}`}`)
  return agrees
}

async function measureCutPairs(scratch: string, hosts: readonly Host[], files: Files): Promise<readonly string[]> {
  const members = hosts.filter(({ peers }) => peers)
  try {
    for (const host of members) {
      const path = join(scratch, `${getDevice(host)}.conf`)
      writeFileSync(path, files.get(layouts.site(host)[1])!, { mode: 0o600 })
      // This fails on a gateway that routes its own LAN, because the route exists.
      spawnSync('ip', inside(host, 'wg-quick', 'up', path), { stdio: 'ignore' })
    }
    const nodes = hosts.filter(({ address }) => address)
    const pairs = nodes.flatMap((a, index) => nodes.slice(index + 1).map(b => [a, b] as const))
    const cut = await Promise.all(
      pairs.map(async ([a, b]) => ((await canPing(a, b)) ? [] : formatPair(a.name, b.name))),
    )
    return cut.flat().sort()
  } finally {
    for (const host of members) spawnSync('ip', inside(host, 'ip', 'link', 'del', getDevice(host)))
  }
}

/** Waits for two retries of a handshake, which are 5 seconds apart. */
function canPing(from: Host, to: Host): Promise<boolean> {
  return new Promise(resolve =>
    execFile('ip', inside(from, 'ping', '-n', '-c', '1', '-w', '12', to.address!), error => resolve(!error)),
  )
}
