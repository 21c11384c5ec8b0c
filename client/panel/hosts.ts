/** Connects the what-if page to what answers its questions. */
import { type PackedJson, unpackJson } from '../../server/src/core/collections/pack-json.ts'
import { listTargetAliases } from './failure-targets.ts'
import type { MessageFromWhatIfPage, MessageToWhatIfPage, SavedWhatIfPage, WhatIfHost } from './messages.ts'

declare const acquireVsCodeApi:
  | undefined
  | (() => { postMessage(message: MessageFromWhatIfPage): void; setState(state: unknown): void })

type Listener = (message: MessageToWhatIfPage) => void

export function connectToHost(listener: Listener): WhatIfHost {
  const json = document.querySelector('#saved')?.textContent
  if (json) return createSavedHost(unpackJson(JSON.parse(json) as PackedJson) as SavedWhatIfPage, listener)
  const editor = typeof acquireVsCodeApi === 'function' ? acquireVsCodeApi() : undefined
  window.addEventListener('message', ({ data, origin }: MessageEvent<MessageToWhatIfPage>) => {
    // Browser extensions and accessibility checkers post messages of their own to frames.
    if ((editor || origin === location.origin) && data?.now) listener(data)
  })
  if (!editor) return { kind: 'playground', send: message => window.parent.postMessage(message, location.origin) }
  return {
    kind: 'editor',
    send(message) {
      if (message.kind === 'lose') {
        const { cluster, lose, replication, values, trial } = message
        editor.setState({ cluster, lose, replication, values, trial })
      }
      editor.postMessage(message)
    },
  }
}

/** A saved page has answers for single failures only, so a click replaces the previous failure. */
function createSavedHost({ clusters, now: initial, answers }: SavedWhatIfPage, listener: Listener): WhatIfHost {
  let now = initial
  return {
    kind: 'saved',
    send(message) {
      if (message.kind === 'lose') {
        const { cluster, lose } = message
        const clicked = lose.find(id => !now.lose.includes(id)) ?? lose[0]
        const answer = (clicked === undefined ? [''] : listTargetAliases(clicked))
          .map(id => answers.find(other => other.cluster === cluster && other.lose.join() === id))
          .find(Boolean)
        const command = `foretell simulate${clicked === undefined ? '' : ` --lose ${clicked}`}`
        const problem = `This page has no result for that.${now.sketch ? '' : ` Run \`${command}\`.`}`

        // The verdict stays with the failure that is shown. A page with one answer could not get back to it.
        now = answer ? { ...now, cluster, lose: answer.lose, answer, problem: undefined } : { ...now, problem }
      }
      listener({ clusters, now })
    },
  }
}
