/** Simulation on a pasted status without tokens: the commands against `check`, and a click in the what-if panel. */

import { mkdirSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import type { WhatIfResponse } from '../../server/src/core/reports/what-if/ask-what-if.ts'
import type { WhatIfQuestion } from '../../server/src/core/reports/what-if/what-if-question.ts'
import { loadBenchTools, printRatio } from './measure.ts'
import { generateSavedStatus } from './saved-status.ts'

const { openChecked, peerConversation, processorOfCommand, rounds } = await loadBenchTools()
const page = resolve('.cache/bench/report.html')
const commands = [
  { name: 'simulate', options: ['--lose', 'rack:dc1/r1'] },
  { name: 'resilience', options: [] },
  { name: 'report', options: ['--output', page] },
]

function writeStatus(nodeCount: number): string {
  const folder = resolve(`.cache/bench/status-${nodeCount}`)
  mkdirSync(folder, { recursive: true })
  writeFileSync(join(folder, 'cluster.txt'), generateSavedStatus(nodeCount))
  return folder
}

for (const nodeCount of [30, 300]) {
  const folder = writeStatus(nodeCount)
  const run = (...argv: readonly string[]) => processorOfCommand(folder, argv)
  rmSync(page, { force: true })
  for (const { name, options } of commands) {
    const ratios = Array.from({ length: rounds }, () => run(name, ...options) / run('check'))
    printRatio(`\`${name}\` on ${nodeCount} nodes without tokens (CPU time)`, '`check`', ratios)
  }
  // Throws if the input was not understood.
  statSync(page)
}

/** Opens the panel on a fresh server, and returns the time of the slowest click. No two clicks are equivalent. */
async function measureClicks(folder: string): Promise<number> {
  const editor = await openChecked(folder)
  const ask = async (lose: readonly string[]): Promise<number> => {
    const start = performance.now()
    const { answer, problem } = await editor.request<WhatIfResponse>('foretell/whatIf', { cluster: 'orders', lose })
    if (!answer) throw new Error(`No answer for ${lose}: ${problem}`)
    return performance.now() - start
  }
  await ask([])
  const times: number[] = []
  for (const lose of [['node:10.1.0.1'], ['node:10.1.0.1', 'node:10.1.0.2'], ['rack:dc2/r1'], ['dc:dc2']])
    times.push(await ask(lose))
  await editor.close()
  return Math.max(...times)
}

const clickRatios: number[] = []
for (let round = 0; round < rounds; round++)
  clickRatios.push((await measureClicks(writeStatus(60))) / (await peerConversation()).change)
printRatio('The slowest click in the panel on 60 nodes', 'a keystroke in yaml-language-server', clickRatios)

/** Returns the mean time of a changed control, which also asks for the map, against that of a click on a node. */
async function compareControls(): Promise<number> {
  const folder = resolve('.cache/bench/counted-60')
  mkdirSync(folder, { recursive: true })
  const sites = '{ dc1: { nodes: 30, racks: 3 }, dc2: { nodes: 30, racks: 3 } }'
  writeFileSync(join(folder, 'foretell.yaml'), `datacenters: ${sites}\nkeyspaces: { shop: { replication: 3 } }\n`)
  const editor = await openChecked(folder)
  const measure = async (changes: readonly Partial<WhatIfQuestion>[]): Promise<number> => {
    const start = performance.now()
    for (const change of changes) {
      const question = { cluster: 'foretell.yaml', lose: ['node:dc1-1'], ...change }
      if (change.values) await editor.request('foretell/clusterMaps', question)
      const { problem } = await editor.request<WhatIfResponse>('foretell/whatIf', question)
      if (problem) throw new Error(problem)
    }
    return (performance.now() - start) / changes.length
  }
  await measure([{ lose: [] }])
  const nodes = ['node:dc1-1', 'node:dc2-1', 'node:dc1-4', 'node:dc2-4']
  const click = await measure(nodes.map((_, index) => ({ lose: nodes.slice(0, index + 1) })))
  const control = await measure([
    { values: { sites: [{ name: 'dc1', nodes: 33, racks: 3 }], keyspaces: [] } },
    { values: { sites: [{ name: 'dc1', nodes: 30, racks: 2 }], keyspaces: [] } },
    { values: { sites: [], keyspaces: [{ name: 'shop', replication: 'dc1:5,dc2:3' }] } },
    { values: { sites: [], keyspaces: [{ name: 'shop', read: 'QUORUM' }] } },
  ])
  await editor.close()
  return control / click
}

const controlRatios: number[] = []
for (let round = 0; round < rounds; round++) controlRatios.push(await compareControls())
printRatio('Changing a control in the panel on 60 nodes', 'a click on a node', controlRatios)
