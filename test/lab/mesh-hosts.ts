/**
 * The hosts of a mesh from `foretell new`. Each has its own network and mount namespace, so every command runs as
 * printed. run.mjs runs their labs without a route out.
 */
import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, cpSync, mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { createCluster } from '../../server/src/core/new-cluster/create-cluster.ts'
import { generatePlan } from '../../server/src/core/plans/generate-plan.ts'
import type { Plan, PlannedFileChange } from '../../server/src/core/plans/plan.ts'
import type { PlanRequest, Procedure } from '../../server/src/core/plans/procedure.ts'
import { createWorkspace } from '../../server/src/core/workspace/workspace.ts'
import { createClusterWriter } from '../../server/src/entry/cluster-writer.ts'
import { today } from '../../server/src/entry/today.ts'
import { readFolder } from '../support/read-corpus.ts'
import { trackProcess } from './cassandra-node.ts'
import type { GeneratedCluster } from './generated-cluster.ts'
import { getNamespaceName, run } from './namespaces.ts'

const version = process.argv[2] ?? '5.0.9'
export const home = `${process.cwd()}/.cache/lab/mesh-${version}`
const generated = join(home, 'generated')

/** The process that keeps the namespaces of each host alive. */
export const holders = new Map<string, number>()
const inside = (host: string): readonly string[] => [
  'nsenter',
  `--target=${holders.get(host)}`,
  '--mount',
  '--net',
  '--wd',
]
export const cluster: GeneratedCluster = { version, home, inside }

/**
 * No systemd runs in a namespace. This stand-in runs the command that systemd reads from the unit and its drop-ins, in
 * which systemd would replace `$$` with `$`.
 */
const systemctl = String.raw`
run_unit() {
  line="$(SYSTEMD_LOG_LEVEL=debug systemd-analyze verify --man=no "$2.service" 2>/dev/null |
    sed -n "/-> $1:/,/-> ExecStop:/p" | sed -n 's/^\s*Command Line: //p' | head -n 1 | sed 's/\\\$\\\$/\\$/g')"
  [ -n "$line" ] && eval "$line"
}
systemctl() {
  case "$1 $2" in
    'daemon-reload ') ;;
    'enable --now') command systemctl --root=/ enable "$3" && run_unit ExecStart "$3" >/dev/null 2>&1 ;;
    reload\ *) run_unit ExecReload "$2" ;;
    *) return 1 ;;
  esac
}
`

export async function runOn(host: string, command: string): Promise<string> {
  const [program, ...words] = [...inside(host), 'bash', '-c', `${systemctl}${command}`]
  return (await promisify(execFile)(program!, words)).stdout.trim()
}

/** The lab's own process uses the network of the host that `isLocal`. */
export async function addHost(name: string, endpoint: string, isLocal = false): Promise<void> {
  const namespace = getNamespaceName(isLocal ? 0 : Number(name.slice(2)))
  const mounts = ['wireguard', 'systemd/system'].map(path => {
    mkdirSync(join(home, 'etc', name, path), { recursive: true })
    return `mount --bind '${join(home, 'etc', name, path)}' /etc/${path}`
  })
  const script = [...mounts, 'mount -t tmpfs tmpfs /run', 'echo ready', 'exec sleep infinity'].join(' && ')
  // `ip netns exec` also creates a mount namespace.
  const holder = spawn('ip', ['netns', 'exec', namespace, 'sh', '-c', script], { stdio: ['ignore', 'pipe', 'inherit'] })
  await once(trackProcess(holder).stdout!, 'readable')
  holders.set(name, holder.pid!)
  if (!isLocal) run(`ip link add ${name} up master wan type veth peer name wan netns ${namespace}`.split(' '))
  await runOn(name, `ip address add ${endpoint}/24 dev wan && ip link set wan up && ip link set lo up`)
}

export function deployTunnelFile(host: string, file: string): void {
  const target = join(home, 'etc', host, 'wireguard', file)
  cpSync(join(generated, 'hosts', host, file), target)
  chmodSync(target, 0o600)
}

export const deployDropIns = (host: string): void =>
  cpSync(join(generated, 'systemd'), join(home, 'etc', host, 'systemd/system'), { recursive: true })

/** Generates the files, and creates the network between the hosts. */
export function createMesh(datacenters: string): void {
  rmSync(home, { recursive: true, force: true })
  const request = { datacenters, network: 'mesh', cassandra: version } as const
  const created = createCluster(request, generated, createClusterWriter(home), today())
  if (!created.ok) throw new Error(created.error)
  run('ip link add wan up type bridge'.split(' '))
}

export function planFromFiles(procedure: Procedure, request: PlanRequest): Plan {
  const workspace = createWorkspace({ today: today() })
  workspace.apply({ set: readFolder(generated) })
  const snapshot = workspace.snapshot()
  const plan = generatePlan(procedure, request, { snapshot, cluster: snapshot.clusters[0]! })
  if (!plan.ok) throw new Error(JSON.stringify(plan.error))
  return plan.value
}

/** Makes the edits of a step in the generated files, with the key in place of its placeholder. */
export function writeStepFiles(files: readonly PlannedFileChange[], publicKey: string): void {
  for (const { path, text } of files) {
    mkdirSync(dirname(join(generated, path)), { recursive: true })
    writeFileSync(join(generated, path), text!.replace(/\$\{\w+_PUBLIC_KEY\}/, publicKey))
  }
}
