/** The worker of the site's playground. It checks the files, and answers the questions of the what-if page. */

import { buildCheckReport, type CheckReport } from '../cli/print-json.ts'
import { toolVersion } from '../cli/tool-version.ts'
import type { Result } from '../core/control-flow/result.ts'
import { runToCompletion } from '../core/control-flow/task.ts'
import { recognizeError } from '../core/help/errors/recognize-error.ts'
import { sketchCluster } from '../core/new-cluster/sketch.ts'
import type { ClusterMap } from '../core/reports/cluster-map.ts'
import { explainText } from '../core/reports/diagnosis/diagnosis-document.ts'
import { addUnexplainedErrors } from '../core/reports/diagnosis/saved-errors.ts'
import { renderMarkdown } from '../core/reports/document.ts'
import { findSmallestFailure, type SmallestFailure } from '../core/reports/smallest-failure.ts'
import { askWhatIf, buildWhatIfMaps } from '../core/reports/what-if/ask-what-if.ts'
import { carryFailure } from '../core/reports/what-if/carry-failure.ts'
import type { WhatIfQuestion } from '../core/reports/what-if/what-if-question.ts'
import { removeByteOrderMark } from '../core/source/file-encoding.ts'
import { type Snapshot, summarizeCheckScope } from '../core/workspace/snapshot.ts'
import { createWorkspace } from '../core/workspace/workspace.ts'
import { today } from '../entry/today.ts'
import type { File } from './analyse.ts'

/** `lose` and `break` come from the what-if page. With `files`, `lose` replaces the selected failure. */
type Request =
  | { readonly kind: 'files'; readonly files: readonly File[]; readonly sample: string; readonly lose?: string[] }
  | { readonly kind: 'sketch'; readonly sketch: string }
  | ({ readonly kind: 'lose' } & WhatIfQuestion)
  | { readonly kind: 'break'; readonly request: Parameters<typeof findSmallestFailure>[1] }

/** `page` is a message for the what-if page. */
type Response =
  | { readonly sample: string; readonly check: CheckReport; readonly explanation: string | undefined }
  | { readonly sketched: Result<readonly File[]> }
  | { readonly page: unknown }

declare const self: { onmessage: (event: { data: Request }) => void; postMessage(response: Response): void }

let snapshot: Snapshot | undefined
let question: WhatIfQuestion = { cluster: '', lose: [] }
let maps: readonly ClusterMap[] = []
let smallest: SmallestFailure | undefined

self.onmessage = ({ data: request }) => {
  if (request.kind === 'sketch') return self.postMessage({ sketched: sketchCluster(request) })
  if (request.kind === 'files') {
    const workspace = createWorkspace({ today: today() })
    workspace.apply({ set: request.files.map(removeByteOrderMark) })
    snapshot = workspace.snapshot()
    const scope = { ...summarizeCheckScope(snapshot), coverage: addUnexplainedErrors(snapshot, snapshot.coverage) }
    const check = buildCheckReport(snapshot.findings, scope, toolVersion, path => path)
    self.postMessage({ sample: request.sample, check, explanation: explainPaste(request.files, snapshot) })
    if (request.lose) question = { cluster: '', lose: request.lose }
    if (request.lose) maps = []
    smallest = undefined
    postAnswer(snapshot)
    return
  }
  if (!snapshot) return
  if (request.kind === 'lose') question = request
  else {
    smallest = findSmallestFailure(snapshot, request.request)
    question = { ...question, lose: smallest.sets[0]?.map(name => `node:${name}`) ?? question.lose }
  }
  postAnswer(snapshot)
}

/** Returns the meaning and causes of a pasted error message, as Markdown. */
function explainPaste(files: readonly File[], current: Snapshot): string | undefined {
  const text =
    files.length === 1 && (current.nodes.length === 0 || current.parsed.get(files[0]!.path)?.kind === 'saved-output')
      ? files[0]!.text
      : ''
  const isKnown = current.nodes.length > 0 || recognizeError(text) !== undefined
  const document = !isKnown
    ? undefined
    : explainText(text, createWorkspace({ today: today() }).snapshot(), { errorsOnly: true })
  return document && renderMarkdown(document.filter(({ kind }) => kind !== 'footnote'))
}

function postAnswer(current: Snapshot): void {
  const clusters = buildWhatIfMaps(current, question)
  const [before, map = clusters[0]] = [maps, clusters].map(some =>
    some.find(({ cluster }) => cluster === question.cluster),
  )
  if (map)
    question = {
      ...question,
      cluster: map.cluster,
      lose: before ? carryFailure(question.lose, before, map) : question.lose,
    }
  maps = clusters
  const response = clusters.length === 0 ? undefined : runToCompletion(askWhatIf(current, question))
  const { answer, problem, isTrial } = response ?? {}
  if (!isTrial) question = { ...question, trial: undefined }
  const now = { ...question, phase: problem === undefined ? 'ready' : 'failed', answer, problem, smallest }
  self.postMessage({ page: { clusters, now } })
}
