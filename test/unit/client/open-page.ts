/** Draws the what-if page in a DOM without a browser. */

import { runInContext } from 'node:vm'
import { buildSync } from 'esbuild'
import { type HTMLElement, Window } from 'happy-dom'
import { onTestFinished } from 'vitest'
import type { MessageFromWhatIfPage, MessageToWhatIfPage } from '../../../client/panel/messages.ts'
import { runToCompletion } from '../../../server/src/core/control-flow/task.ts'
import { buildClusterMaps } from '../../../server/src/core/reports/cluster-map.ts'
import { askWhatIf, buildWhatIfMaps } from '../../../server/src/core/reports/what-if/ask-what-if.tsx'
import { carryFailure } from '../../../server/src/core/reports/what-if/carry-failure.ts'
import type { WhatIfQuestion } from '../../../server/src/core/reports/what-if/what-if-question.ts'
import type { SourceFile } from '../../../server/src/core/source/source-file.ts'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'

const script = buildSync({ entryPoints: ['client/panel/what-if.tsx'], bundle: true, write: false }).outputFiles[0]!.text

/** Opens the page in place of VS Code. Each answer goes through JSON, as it does on its way to a webview. */
export function openPage(files: readonly SourceFile[], first: Partial<WhatIfQuestion> = {}) {
  const workspace = createWorkspace({ today: '2026-01-31' })
  workspace.apply({ set: files })
  const snapshot = workspace.snapshot()
  const clusters = buildClusterMaps(snapshot)
  const window = new Window()
  onTestFinished(() => window.happyDOM.close())
  const sent: MessageFromWhatIfPage[] = []
  const answer = (question: WhatIfQuestion, maps?: MessageToWhatIfPage['clusters']) => {
    const { answer } = runToCompletion(askWhatIf(snapshot, question))
    const message = { clusters: maps, now: { ...question, lose: answer!.lose, phase: 'ready', answer } }
    window.dispatchEvent(new window.MessageEvent('message', { data: JSON.parse(JSON.stringify(message)) }))
  }
  let shown = clusters
  const postMessage = (message: MessageFromWhatIfPage) => {
    sent.push(message)
    if (message.kind === 'ready') answer({ cluster: clusters[0]!.cluster, lose: [], ...first }, clusters)
    if (message.kind !== 'lose') return
    const maps = buildWhatIfMaps(snapshot, message)
    const [before, after] = [shown, maps].map(some => some.find(({ cluster }) => cluster === message.cluster))
    shown = maps
    answer({ ...message, lose: carryFailure(message.lose, before, after!) }, maps)
  }
  window.document.body.innerHTML = '<main></main>'
  runInContext(script, Object.assign(window, { acquireVsCodeApi: () => ({ postMessage, setState: () => {} }) }))
  const findAll = (selector: string) => [...window.document.querySelectorAll(selector)] as HTMLElement[]
  const read = (selector: string) => findAll(selector).map(({ textContent }) => textContent.replace(/\s+/g, ' ').trim())
  const click = (text: string) =>
    findAll('button')
      .find(({ textContent }) => textContent === text)!
      .click()
  const selectCluster = (value: string) =>
    Object.assign(findAll('select')[0]!, { value }).dispatchEvent(new window.Event('change'))
  const refresh = (lose: readonly string[]) => answer({ cluster: clusters[0]!.cluster, lose }, clusters)
  const set = (id: string, value: string | number, type = 'change') =>
    Object.assign(findAll(`[data-id="${id}"]`)[0]!, { value: String(value) }).dispatchEvent(
      new window.KeyboardEvent(type, { key: 'Enter' }),
    )
  return { set, read, click, sent, selectCluster, findAll, refresh }
}
