/** Entry point of the what-if page, which VS Code, the HTML report and the playground share. */

import { render } from 'preact'
import { enableFailureTable, markSelectedFailure } from './failure-table.ts'
import { Panel } from './panel.tsx'
import { enableTooltips } from './parts/tooltips.ts'
import { createScrollKeeper } from './scrolling.ts'
import { createSession } from './session.ts'

const page = document.querySelector('main')!
const scrolling = createScrollKeeper(page)
const session = createSession(redraw)

/** In pixels: what A4 and Letter leave between usual margins. */
const paperWidth = 700
let isPrinted = false

function redraw(): void {
  const { state } = session.read()
  if (!state) return

  // A report has a static scorecard here until its script runs.
  if (page.ariaBusy === null) page.replaceChildren()
  page.ariaBusy = String(state.phase === 'asking')
  const width = isPrinted ? paperWidth : page.clientWidth || innerWidth
  render(<Panel session={session} state={state} width={width} isPrinted={isPrinted} />, page)
  markSelectedFailure(state.cluster, state.lose)

  // A report starts with its counts, which must stay in view.
  if (session.takeNewSubject() && !document.body.matches('.report')) scrolling.revealFailure()
  else if (!isPrinted) scrolling.keepControlInPlace()
}

/** A browser does not wait for a script once it has laid out the paper, so the page takes that width before. */
function setPrinted(value: boolean): void {
  isPrinted = value
  page.style.width = isPrinted ? `${paperWidth}px` : ''
  redraw()
}

window.addEventListener('resize', redraw)
window.addEventListener('beforeprint', () => setPrinted(true))
window.addEventListener('afterprint', () => setPrinted(false))
enableTooltips(page)
enableFailureTable((cluster, id) => {
  session.ask({ cluster, lose: [id] })
  page.scrollIntoView()

  // The focus follows, or the next Tab would jump back to the table. A cut tunnel has no button yet.
  const pressed = page.querySelector<HTMLElement>('.map [aria-pressed="true"]')
  const control = pressed ?? page.querySelector<HTMLElement>('.invitation button')
  control?.focus()
})
session.host.send({ kind: 'ready' })
