/**
 * The requests behind the rows of the failure picker, each for the first time in a server that has checked its
 * workspace. The picker pauses 200 ms before it asks about a text, which is not included.
 */
import type { FailureTargetItem, SimulateResponse } from '../../server/src/lsp/protocol/custom-requests.ts'
import { loadBenchTools, median } from './measure.ts'

const { openChecked, rounds, workspaceOf } = await loadBenchTools()

/** Returns the CPU milliseconds of the server for the first row, a typed node, and the worst failures. */
async function measureRows(folder: string): Promise<readonly number[]> {
  const editor = await openChecked(folder)
  async function measure(method: string, params: object): Promise<number> {
    const before = editor.use().cpu
    const { problem } = await editor.request<SimulateResponse>(method, params)
    if (problem) throw new Error(problem)
    return editor.use().cpu - before
  }

  const first = await measure('foretell/clusterMaps', {})
  const targets = await editor.request<readonly FailureTargetItem[]>('foretell/losableThings', {})
  const { name } = targets.findLast(({ kind }) => kind === 'node')!
  const typed = await measure('foretell/simulate', { lose: [], typed: `${name} for 6h` })
  const worst = await measure('foretell/simulate', { lose: [], typed: '' })
  await editor.close()
  return [first, typed, worst]
}

console.log('| CPU time | Open the map | A typed node, `for 6h` | The worst failure of each kind |')
for (const nodes of [6, 1000]) {
  const folder = workspaceOf(nodes, true)
  const runs: (readonly number[])[] = []
  for (let round = 0; round < rounds; round++) runs.push(await measureRows(folder))

  const cells = runs[0]!.map((_, index) => `${Math.round(median(runs.map(times => times[index]!)))} ms`)
  console.log(`| The picker on ${nodes.toLocaleString('en-US')} nodes | ${cells.join(' | ')} |`)
}
