/** The header of the what-if page: the cluster, the commands, and the saved output that the answer rests on. */

import { formatClusterName } from '../../server/src/core/model/cluster/cluster-name.ts'
import type { ClusterMap } from '../../server/src/core/reports/cluster-map.ts'
import { renderButton } from './controls.ts'
import { createElement, renderInlineCode } from './create-element.ts'
import type { WhatIfHost, WhatIfState } from './messages.ts'

const exportCommands = { copy: 'Copy as Markdown', save: 'Save as HTML…', text: 'Open as text' }

export function renderHeader(
  { cluster, lose, answer, savedOn, sketch }: WhatIfState,
  clusters: readonly ClusterMap[],
  host: WhatIfHost,
  ask: (change: Partial<Pick<WhatIfState, 'cluster' | 'lose'>>) => void,
): readonly HTMLElement[] {
  const onchange = ({ target }: Event) => ask({ cluster: (target as HTMLSelectElement).value })
  const options = clusters.map(({ cluster: value }) =>
    createElement('option', { value, selected: value === cluster }, formatClusterName(value)),
  )
  const title =
    clusters.length > 1
      ? createElement('select', { 'aria-label': 'Cluster', 'data-id': 'cluster', onchange }, ...options)
      : (sketch && cluster) || formatClusterName(cluster)
  const { snapshot: savedState, assumedNodes } = clusters.find(map => map.cluster === cluster)!
  const isPasted = savedState?.isPasted && host.kind === 'editor'
  return [
    createElement('h1', {}, 'What if… ', title),
    createElement('span', { class: 'quiet' }, savedOn && `saved on ${savedOn}`),
    createElement(
      'div',
      { class: 'actions' },
      renderButton('Reset failures', () => ask({ lose: [] }), { disabled: lose.length === 0 }),
      host.kind === 'editor' && answer ? renderExportMenu(host) : undefined,
    ),
    createElement(
      'p',
      { class: 'node-source quiet', hidden: !savedState },
      `${savedState?.source ?? ''} `,
      isPasted ? renderButton('Save pasted text…', () => host.send({ kind: 'keep' })) : undefined,
      ' ',
      isPasted ? renderButton('Discard pasted text', () => host.send({ kind: 'discard' })) : undefined,
    ),
    ...(assumedNodes ? [createElement('p', { class: 'node-source quiet' }, ...renderInlineCode(assumedNodes))] : []),
    ...(sketch !== undefined && host.kind === 'editor' ? [renderSketchNotice(host)] : []),
  ]
}

function renderSketchNotice(host: WhatIfHost): HTMLElement {
  return createElement(
    'p',
    { class: 'node-source quiet' },
    'This cluster is a sketch, and has no files yet. ',
    renderButton('Write the files…', () => host.send({ kind: 'write-sketch' })),
    ' ',
    renderButton('Change datacenters…', () => host.send({ kind: 'edit-sketch' })),
  )
}

function renderExportMenu(host: WhatIfHost): HTMLElement {
  const findMenu = () => document.querySelector<HTMLDetailsElement>('details.menu')!
  const close = () => {
    findMenu().open = false
    findMenu().querySelector('summary')!.focus()
  }
  const items = Object.entries(exportCommands).map(([kind, label]) =>
    renderButton(label, () => {
      close()
      host.send({ kind: kind as keyof typeof exportCommands })
    }),
  )
  return createElement(
    'details',
    {
      class: 'menu',
      onkeydown: event => (event as KeyboardEvent).key === 'Escape' && close(),
      onfocusout: event => {
        if (!findMenu().contains((event as FocusEvent).relatedTarget as Node | null)) findMenu().open = false
      },
    },
    createElement('summary', { class: 'plain', 'data-id': 'export' }, 'Export'),
    createElement('div', {}, ...items),
  )
}
