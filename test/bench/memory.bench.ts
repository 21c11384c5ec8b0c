/** The memory of the language server with one file beside yaml-language-server, with an empty and a filled cache. */
import { rmSync } from 'node:fs'
import { loadBenchTools, median, printRatio } from './measure.ts'

const { compileCache, ownConversation, peerConversation, rounds } = await loadBenchTools()

const taken: { readonly peer: number; readonly first: number; readonly later: number }[] = []
for (let round = 0; round < rounds; round++) {
  const peer = (await peerConversation()).memory
  rmSync(compileCache, { recursive: true, force: true })
  const first = (await ownConversation()).memory
  const later = (await ownConversation()).memory
  taken.push({ peer, first, later })
}

const printSize = (label: string, sizes: readonly number[]) =>
  console.log(`| ${label} | ${median(sizes).toFixed(0)} MB |`)

for (const [start, when] of [
  ['first', 'at the first start'],
  ['later', 'at later starts'],
] as const) {
  const ratios = taken.map(sizes => sizes[start] / sizes.peer)
  printRatio(`Memory with one file, ${when}`, 'yaml-language-server', ratios)
  printSize(
    `Foretell with one file, ${when}`,
    taken.map(sizes => sizes[start]),
  )
}
printSize(
  'yaml-language-server with one file',
  taken.map(({ peer }) => peer),
)
