/** What users wait for: the installed command in a terminal, and the servers, with an empty and a filled code cache. */
import { rmSync } from 'node:fs'
import { resolve } from 'node:path'
import { type Conversation, loadBenchTools, median, printRatio } from './measure.ts'

const { codeCache, installedCommand, ownConversation, peerConversation, processorOf } = await loadBenchTools()

/** One start differs from the next by a third, so this has more rounds than other parts. */
const rounds = 7
/** In this order, because the first run fills the cache. */
const cacheStates = ['an empty cache', 'a filled cache']
const emptyCache = () => rmSync(codeCache, { recursive: true, force: true })

/** `script` gives the command a terminal. */
function measureCheck(program: string): number {
  const command = `'${process.execPath}' '${program}' check`
  return processorOf(['--quiet', '--command', command, '/dev/null'], 1, resolve('samples/two-datacenters'), 'script')
}

const checks = Array.from({ length: rounds }, () => {
  emptyCache()
  return { plain: measureCheck(resolve('dist/cli.cjs')), own: cacheStates.map(() => measureCheck(installedCommand)) }
})
for (const [index, state] of cacheStates.entries()) {
  const label = `\`foretell check\` with ${state} | ${median(checks.map(({ own }) => own[index]!))} ms`
  printRatio(
    label,
    '`dist/cli.cjs`',
    checks.map(({ own, plain }) => own[index]! / plain),
  )
}

const servers = { '`foretell lsp`': [installedCommand, 'lsp'], "VS Code's server": [resolve('dist/server.cjs')] }
const pairs = new Map<string, { readonly own: Conversation; readonly peer: Conversation }[]>()
for (let round = 0; round < rounds; round++) {
  const peer = await peerConversation()
  for (const [name, command] of Object.entries(servers)) {
    emptyCache()
    for (const label of cacheStates.map(state => `${name} with ${state}`))
      pairs.set(label, [...(pairs.get(label) ?? []), { own: await ownConversation(command), peer }])
  }
}

for (const [label, taken] of pairs) {
  const describe = (figure: 'start' | 'memory', unit: string) => {
    const ratio = median(taken.map(({ own, peer }) => own[figure] / peer[figure]))
    return `${median(taken.map(({ own }) => own[figure])).toFixed(0)} ${unit} | ${ratio.toFixed(2)}`
  }
  console.log(`| ${label} | ${describe('start', 'ms')} | ${describe('memory', 'MB')} |`)
}
