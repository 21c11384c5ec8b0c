/**
 * Bundles the lab and runs it: `node test/lab/run.mjs 5.0.9 4.1.10`. First killed nodes, release by release, then the
 * first release again behind tunnels, where this machine has namespaces and wireguard-go (`--tunnels`: only that); at
 * last, on the first release, how long requests take over a slow link (`--latency`: only that, on all that are named).
 * `--failures`, `--snapshot` and `--driver` run only those parts of the first lab (lab.ts).
 * `--application`: the failing lines of a Python application instead (application-lab.ts).
 * `--authentication` and `--views` run those parts of dependency-lab.ts instead.
 * `--joining`: a joining node that is killed instead (joining-lab.ts).
 * `--new`: the files of `foretell new` behind real gateways instead (new-cluster-lab.ts).
 * `--new-mesh`: a mesh of `foretell new` that is reloaded and gets a node instead (new-mesh-lab.ts).
 * `--rotate-key`: that plan under the load of a real driver instead (rotate-key-lab.ts).
 * `--first-start`: a draft from which each edit is left out in turn instead (first-start-lab.ts).
 * `--logs`: what `explain` says about the logs of real starts instead (log-lab.ts).
 * `--gate`: a rolling restart that the gate drives, under load, instead (gate-lab.ts).
 * `--fixes`: the advice for mistakes that were deployed instead (fix-lab.ts).
 * `--repairs`: the help for a higher RF on more nodes than replicas instead (repair-lab.ts).
 * `--edit`: the plan of a typed edit instead (edit-lab.ts).
 * `--checklist`: repairs that start together, and a clock that is behind, instead (checklist-lab.ts).
 * `--small` leaves out the slow link and the slowest partition.
 * `--changes`: edits and plans instead (changes-lab.ts). Signals reach it, so that it can end its nodes.
 */
import { spawn, spawnSync } from 'node:child_process'
import { mkdirSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { build } from 'esbuild'
import { loadSources, packageDefines } from '../../tasks/load-sources.mjs'

const root = fileURLToPath(new URL('../..', import.meta.url))
const releases = process.argv.slice(2).filter(word => !word.startsWith('--'))
const onlyTunnels = process.argv.includes('--tunnels')
const onlyLatency = process.argv.includes('--latency')

async function run(name, before, words) {
  const outfile = `${root}.cache/lab/${name}.mjs`
  mkdirSync(`${root}.cache/lab`, { recursive: true })
  await build({
    entryPoints: [fileURLToPath(new URL(`${name}.ts`, import.meta.url))],
    bundle: true,
    platform: 'node',
    format: 'esm',
    outfile,
    logLevel: 'error',
    define: packageDefines,
    banner: { js: "import { createRequire } from 'node:module'; const require = createRequire(import.meta.url);" },
  })
  const [program, ...rest] = [...before, process.execPath, outfile, ...words]
  const child = spawn(program, rest, { stdio: 'inherit', cwd: root })
  const forward = signal => child.kill(signal)
  for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, forward)
  return new Promise(resolve => child.on('exit', code => resolve(code ?? 1)))
}

/** The network and seven hosts. */
const namespaces = Array.from({ length: 8 }, (_, i) => `foretell-lab${i}`)
const succeeds = (program, ...words) => spawnSync(program, words, { stdio: 'ignore' }).status === 0

async function runTunnels(lab = 'tunnel-lab') {
  const hasTools = succeeds('wg', '--version') && succeeds('wireguard-go', '--version')
  if (process.getuid?.() !== 0 || !hasTools || !namespaces.every(name => succeeds('ip', 'netns', 'add', name))) {
    for (const name of namespaces) succeeds('ip', 'netns', 'del', name)
    console.log('tunnels: skipped, they need root, network namespaces, wg and wireguard-go')
    return 0
  }
  try {
    // Nothing can be downloaded inside the namespaces.
    const { fetchJars } = await loadSources('test/lab/cassandra-node.ts')
    const { installPythonDriver } = await loadSources('test/lab/python-driver.ts')
    fetchJars(releases[0] ?? '5.0.9')
    if (lab === 'rotate-key-lab') installPythonDriver()
    return await run(lab, ['ip', 'netns', 'exec', namespaces[0]], [releases[0] ?? '5.0.9', ...process.argv.slice(2)])
  } finally {
    // Deleting its interface ends a wireguard-go.
    for (const [i, name] of namespaces.entries())
      for (const device of [`lab${i}`, 'wg0']) succeeds('ip', '-n', name, 'link', 'del', device)
    for (const name of namespaces) succeeds('ip', 'netns', 'del', name)
  }
}

if (process.argv.includes('--changes')) process.exit(await run('changes-lab', [], process.argv.slice(2)))
if (['--failures', '--snapshot', '--driver'].some(part => process.argv.includes(part)))
  process.exit(await run('lab', [], process.argv.slice(2)))
if (process.argv.includes('--application')) process.exit(await run('application-lab', [], releases))
if (['--authentication', '--views'].some(part => process.argv.includes(part)))
  process.exit(await run('dependency-lab', [], process.argv.slice(2)))
if (process.argv.includes('--joining')) process.exit(await run('joining-lab', [], releases))
if (process.argv.includes('--new')) process.exit(await runTunnels('new-cluster-lab'))
if (process.argv.includes('--new-mesh')) process.exit(await runTunnels('new-mesh-lab'))
if (process.argv.includes('--rotate-key')) process.exit(await runTunnels('rotate-key-lab'))
if (process.argv.includes('--first-start')) process.exit(await runTunnels('first-start-lab'))
if (process.argv.includes('--logs')) process.exit(await run('log-lab', [], releases))
if (process.argv.includes('--gate')) process.exit(await run('gate-lab', [], releases))
if (process.argv.includes('--fixes')) process.exit(await run('fix-lab', [], process.argv.slice(2)))
if (process.argv.includes('--repairs')) process.exit(await run('repair-lab', [], releases))
if (process.argv.includes('--edit')) process.exit(await run('edit-lab', [], releases))
if (process.argv.includes('--checklist')) process.exit(await run('checklist-lab', [], releases))
if (onlyLatency) process.exit(await run('latency-lab', [], releases))
const killed = onlyTunnels ? 0 : await run('lab', [], releases)
process.exit(
  Math.max(
    killed,
    await runTunnels(),
    onlyTunnels || process.argv.includes('--small') ? 0 : await run('latency-lab', [], releases.slice(0, 1)),
  ),
)
