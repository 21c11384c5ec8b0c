/** What the search for remedies adds to `foretell check` and to a keystroke, in a failing cluster of 60 nodes. */
import { execFileSync } from 'node:child_process'
import { addRemedies } from '../../server/src/core/remedies/finding-remedies.ts'
import { createWorkspace } from '../../server/src/core/workspace/workspace.ts'
import { healthyCluster } from '../support/fixture.ts'
import { runCommand } from '../unit/cli/run-command.ts'

const pairCount = 9

const files = healthyCluster(2, 30)
for (const [index, path] of [...files.keys()].filter(name => name.endsWith('.properties')).entries())
  files.set(path, index < 30 ? `dc=dc1\nrack=r${(index % 3) + 1}\n` : `dc=dc2\nrack=r${(index % 2) + 1}\n`)
files.set(
  'schema.cql',
  "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 2, 'dc2': 3};\n",
)
files.set(
  'foretell.yaml',
  `workloads: [{ keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [dc1, dc2] }]
assertions: [shop survives any 1 rack, shop QUORUM survives any 1 datacenter]
`,
)

function getCpuMillis(): number {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1000
}

/** Each returns its CPU time. `searches` is false for the baseline. */
const measurements: Record<string, (searches: boolean) => Promise<number>> = {
  async '`foretell check --format json`'(searches) {
    await runCommand(['check', '--format', searches ? 'json' : 'concise'], files)
    return getCpuMillis()
  },
  async '30 keystrokes in the schema, each with its full pass'(searches) {
    const workspace = createWorkspace()
    workspace.apply({ set: [...files].map(([path, text]) => ({ path, text })) })
    const { findings } = workspace.snapshot()
    if (searches) findings.forEach(addRemedies)
    const start = getCpuMillis()
    for (let count = 0; count < 30; count++) {
      workspace.apply({ set: [{ path: 'schema.cql', text: `${files.get('schema.cql')}-- ${count}\n` }] })
      workspace.checkEdits()
      if (workspace.snapshot().findings.length !== findings.length) throw new Error('A comment changed the findings')
    }
    return getCpuMillis() - start
  },
}

function measureRow(name: string): string {
  const run = (searches: boolean) => Number(execFileSync(process.execPath, [process.argv[1]!, name, String(searches)]))
  const ratios = Array.from({ length: pairCount }, () => run(true) / run(false)).sort((a, b) => a - b)
  return `| ${name} | ${ratios[pairCount >> 1]!.toFixed(2)} | ${ratios[0]!.toFixed(2)} to ${ratios.at(-1)!.toFixed(2)} |`
}

const [name, searches] = process.argv.slice(2)
if (name) console.log(String(await measurements[name]!(searches === 'true')))
else console.log(Object.keys(measurements).map(measureRow).join('\n'))
