/** Starts one of several related programs by name, as in `npm run conformance -- cql`. Further arguments go to it. */
import { spawnSync } from 'node:child_process'

/** Arguments for Node.js, by the name of the suite. */
type Suites = Readonly<Record<string, readonly string[]>>

/** Node.js 20 cannot run TypeScript. */
const loader = 'tasks/load-sources.mjs'
const machineTests = ['node_modules/vitest/vitest.mjs', 'run', '--config', 'test/e2e/vitest.config.ts']

export const suitesByScript: Readonly<Record<string, Suites>> = {
  conformance: {
    clients: [loader, 'test/conformance/clients/run.ts'],
    cql: ['tasks/conformance-cql.mjs'],
    deployments: ['tasks/conformance-deployments.mjs'],
    heap: ['test/conformance/jvm/ask-scripts.ts'],
    jvm: ['tasks/conformance-jvm.mjs'],
    'live-settings': ['tasks/live-settings.mjs'],
    'migration-tools': [loader, 'test/conformance/migration-tools/run.ts'],
    mutations: ['test/conformance/cassandra-yaml/ask-mutations.mjs'],
    nodetool: ['tasks/conformance-nodetool.mjs'],
    settings: ['test/conformance/cassandra-yaml/ask-cassandra.mjs'],
    sources: ['tasks/conformance-sources.mjs'],
    wireguard: ['test/conformance/wireguard/ask-wg.mjs'],
  },
  'test:machine': {
    electron: ['test/e2e/electron.mjs'],
    installation: [...machineTests, 'installation'],
    neovim: [...machineTests, 'neovim'],
    'ordinary-user': [...machineTests, 'ordinary-user'],
    pages: [...machineTests, 'pages'],
    site: ['test/e2e/site.mjs'],
    wine: [...machineTests, 'wine'],
  },
  fuzz: {
    edits: ['test/fuzz/run.mjs', 'stress'],
    files: ['test/fuzz/run.mjs', 'fuzz'],
    mutants: [loader, 'test/fuzz/mutants/run.ts'],
    simulation: ['test/model-check/run.mjs'],
  },
  corpus: { diff: ['tasks/corpus-diff.mjs'], download: [loader, 'tasks/download-corpus.ts'] },
  catalogue: { patches: [loader, 'tasks/catalogue/patch-settings.ts'], settings: ['tasks/catalogue/make.mjs'] },
}

export function main([script = '', name = '', ...options]: readonly string[]): void {
  const suites = new Map(Object.entries(suitesByScript[script] ?? {}))
  const command = suites.get(name)
  if (command === undefined) {
    console.error(`Usage: npm run ${script} -- NAME\nNAME is one of: ${[...suites.keys()].join(', ')}`)
    process.exitCode = 2
    return
  }
  process.exitCode = spawnSync(process.execPath, [...command, ...options], { stdio: 'inherit' }).status ?? 1
}
