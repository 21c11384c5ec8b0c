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

function redraw(): void {
  const { state } = session.read()
  if (!state) return

  // A report has a static scorecard here until its script runs.
  if (page.ariaBusy === null) page.replaceChildren()
  page.ariaBusy = String(state.phase === 'asking')
  render(<Panel session={session} state={state} width={page.clientWidth || innerWidth} />, page)
  markSelectedFailure(state.cluster, state.lose)

  if (session.takeNewSubject()) scrolling.revealFailure()
  else scrolling.keepControlInPlace()
}

window.addEventListener('resize', redraw)
enableTooltips(page)
enableFailureTable((cluster, id) => {
  session.ask({ cluster, lose: [id] })
  page.scrollIntoView()
})
session.host.send({ kind: 'ready' })
