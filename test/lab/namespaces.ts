/**
 * Sets up hosts as network namespaces, each with the tunnels of its own WireGuard file. One bridge connects them and
 * acts as the underlay. A tunnel is cut the way a real one fails: in the underlay, with no notification to either end.
 */
import { spawnSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

export interface LabHosts {
  /** Returns the prefix that runs a command on the host. */
  getCommandPrefix(host: string): readonly string[]
  cutTunnel(a: string, b: string): void
  restoreTunnel(a: string, b: string): void
  /** Takes the whole host off the network. */
  disconnectHost(host: string): void
}

/**
 * Returns the name of a namespace. run.mjs creates and deletes the namespaces, and this process runs in the first one.
 */
export const getNamespaceName = (index: number) => `foretell-lab${index}`

export function run(argv: readonly string[]): void {
  const { status, stderr } = spawnSync(argv[0]!, argv.slice(1), { encoding: 'utf8' })
  if (status !== 0) throw new Error(`${argv.join(' ')}: ${stderr}`)
}

/**
 * Configures the hosts and brings up their tunnels. `files` has each host's wg0.conf, and `underlayAddresses` has its
 * address on the bridge.
 */
export function setUpHosts(
  home: string,
  files: ReadonlyMap<string, string>,
  underlayAddresses: ReadonlyMap<string, string>,
): LabHosts {
  const hosts = [...files.keys()]
  const getCommandPrefix = (host: string) => ['ip', 'netns', 'exec', getNamespaceName(1 + hosts.indexOf(host))]
  run(['ip', 'link', 'add', 'br0', 'type', 'bridge'])
  run(['ip', 'addr', 'add', '203.0.113.250/24', 'dev', 'br0'])
  run(['ip', 'link', 'set', 'br0', 'up'])
  run(['ip', 'link', 'set', 'lo', 'up'])
  for (const [i, host] of hosts.entries()) {
    const hostNamespace = getNamespaceName(1 + i)
    run(['ip', 'link', 'add', `v${i}`, 'type', 'veth', 'peer', 'name', 'eth0', 'netns', hostNamespace])
    run(['ip', 'link', 'set', `v${i}`, 'master', 'br0', 'up'])
    run(['ip', '-n', hostNamespace, 'link', 'set', 'lo', 'up'])
    run(['ip', '-n', hostNamespace, 'addr', 'add', `${underlayAddresses.get(host)}/24`, 'dev', 'eth0'])
    run(['ip', '-n', hostNamespace, 'link', 'set', 'eth0', 'up'])
    run([...getCommandPrefix(host), 'sh', '-c', 'echo 1 > /proc/sys/net/ipv4/ip_forward'])
  }
  mkdirSync(home, { recursive: true, mode: 0o700 })
  for (const [i, text] of [...files.values()].entries()) {
    // All wireguard-go processes on a machine share one socket folder, so each interface needs a unique name.
    const file = join(home, `lab${1 + i}.conf`)
    writeFileSync(file, text, { mode: 0o600 })
    run([...getCommandPrefix(hosts[i]!), 'wg-quick', 'up', file])
  }
  /**
   * Changes the neighbor entries of two hosts for each other. A tunnel is cut by sending its packets to a nonexistent
   * MAC address, because WireGuard bypasses a route that prohibits them.
   */
  const changeNeighborEntries = (a: string, b: string, change: readonly string[]) => {
    for (const [from, to] of [
      [a, b],
      [b, a],
    ] as const)
      run([
        ...getCommandPrefix(from),
        'ip',
        'neigh',
        change[0]!,
        underlayAddresses.get(to)!,
        ...change.slice(1),
        'dev',
        'eth0',
      ])
  }
  return {
    getCommandPrefix,
    cutTunnel: (a, b) => changeNeighborEntries(a, b, ['replace', 'lladdr', '02:00:00:00:00:fe', 'nud', 'permanent']),
    restoreTunnel: (a, b) => changeNeighborEntries(a, b, ['del']),
    disconnectHost: host => run(['ip', 'link', 'set', `v${hosts.indexOf(host)}`, 'down']),
  }
}
