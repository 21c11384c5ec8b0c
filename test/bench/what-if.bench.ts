/**
 * What a press on the map of 1,000 nodes takes, each with tunnels to 12 others, beside the server's first pass over
 * them, in one process: wanted is less than a tenth. The map is opened before, which asks what works with nothing lost.
 */

import type { Slices } from '../../server/src/core/control-flow/in-slices.ts'
import { publicHalf } from '../../server/src/core/syntax/wireguard/key.ts'
import { createWorkspace } from '../../server/src/core/workspace/workspace.ts'
import { simulate } from '../../server/src/lsp/simulate-answer.ts'
import { privateKeyOf, sparseMesh } from './large-meshes.ts'

const halves = new Map<number, string>()
const files = sparseMesh(1000, 12, number => {
  const half = halves.get(number) ?? publicHalf(privateKeyOf(number))!
  halves.set(number, half)
  return half
})

/** Seconds of the processor. */
function now(): number {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1e6
}

function timed<A>(what: string, slices: Slices<A>, firstPass?: number): { readonly value: A; readonly took: number } {
  const start = now()
  let [before, longest] = [start, 0]
  for (;;) {
    const slice = slices.next()
    const here = now()
    longest = Math.max(longest, here - before)
    before = here
    if (!slice.done) continue
    const took = here - start
    const ratio = firstPass ? `, ${(took / firstPass).toFixed(3)} of the first pass` : ''
    console.log(`  ${what.padEnd(28)} ${took.toFixed(2)} s, others wait ${longest.toFixed(2)} s at most${ratio}`)
    return { value: slice.value, took }
  }
}

const workspace = createWorkspace({}, true)
const start = now()
workspace.apply({ set: files })
const read = now() - start
const { value: snapshot, took } = timed('first pass', workspace.judge())
const cluster = snapshot.clusters[0]!.name
for (const lose of [[], ['node:db2'], ['node:db700'], ['node:db2', 'node:db3'], ['rack:dc1/r1'], ['dc:dc2']])
  timed(`without ${lose.join(' ') || 'anything'}`, simulate(snapshot, { lose, cluster }), read + took)
