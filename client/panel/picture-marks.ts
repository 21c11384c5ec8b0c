/** The marks on the nodes of the cluster picture, and the legend that explains those in view. */
import type { ClusterMap } from '../../server/src/core/reports/cluster-map.ts'
import type { WhatIfAnswer } from '../../server/src/core/reports/what-if/what-if-answer.ts'
import { createElement } from './create-element.ts'
import { isTargetDown } from './failure-targets.ts'
import type { SelectedResult } from './result-selection.ts'

export interface PictureState {
  readonly lose: readonly string[]
  /** While a simulation is running, it is still the previous answer. */
  readonly answer: WhatIfAnswer | undefined
  readonly selected: SelectedResult | undefined
  /** The nodes that hold the range of the selected result. */
  readonly range: SelectedResult['cell']['range']
}

/** The classes of a node, and what each adds to its name for screen readers. */
const markNames = {
  dead: 'already down in the saved output',
  lost: 'down',
  replica: 'a replica of the selected range',
  unsafe: 'do not restart now, because that can break a quorum',
  unproven: 'not known to be safe to restart',
}

export function markTargets(stage: HTMLElement, map: ClusterMap, { lose, answer, range }: PictureState): void {
  const [dead, down] = [new Set(map.snapshot?.down), new Set(answer?.down)]
  const [unsafe, unproven] = [new Set(answer?.restart?.critical), new Set(answer?.restart?.unproven)]
  const cutLinks = new Set(answer?.cutLinks?.flatMap(([a, b]) => [`link:${a}/${b}`, `link:${b}/${a}`]))
  // With several workloads, a node shows the one whose load grows most.
  const loads = (answer?.numbers ?? []).filter(({ nodes }) => nodes).sort((a, b) => a.value - b.value)
  const loadByNode = new Map(loads.flatMap(load => load.nodes!.map(name => [name, load])))
  for (const button of stage.querySelectorAll<HTMLElement>('button:is([data-lose], [data-node])')) {
    const { lose: id, node = '', label } = button.dataset
    const isPressed = id !== undefined && isTargetDown(lose, id)
    const marks = {
      dead: dead.has(node),
      lost: isPressed || (down.has(node) && !dead.has(node)) || cutLinks.has(id ?? ''),
      replica: range?.replicas.includes(node) ?? false,
      unsafe: unsafe.has(node),
      unproven: unproven.has(node),
    }
    const names = Object.entries(markNames).flatMap(([mark, name]) =>
      button.classList.toggle(mark, marks[mark as keyof typeof marks]) ? name : [],
    )
    const load = loadByNode.get(node)
    const title = [label, ...names, load && `${load.title}: ${load.told}`].filter(Boolean).join(', ')
    if (id !== undefined) button.ariaPressed = String(isPressed)
    if (button.title === title) continue
    button.title = title
    button.ariaLabel = title
    button.classList.toggle('loaded', load !== undefined)
    button.dataset.badge = load ? `${load.told.replace(/\d/, '+$&')} reads` : ''
  }
}

export function renderLegend(stage: HTMLElement, map: ClusterMap, { answer, range }: PictureState): readonly Node[] {
  const texts = {
    replica: range?.isExample ? 'nodes that could hold it' : 'nodes that hold it',
    dead: 'down now',
    lost: map.snapshot ? 'down in this simulation' : 'down',
    unsafe: 'do not restart: it can break a quorum',
    unproven: `not known to be safe, because ${answer?.restart?.unprovenReason}`,
  }
  const entries = Object.entries(texts).filter(([mark]) => stage.querySelector(`.racks:not([hidden]) .node.${mark}`))
  const hint = `Click a ${map.isMesh ? 'host or tunnel' : 'node, rack or datacenter'} to take it down.`
  const samples = entries.map(([mark, text]) =>
    createElement('span', {}, createElement('span', { class: `sample ${mark}`, 'aria-hidden': 'true' }), text),
  )
  const dots = map.isMesh ? [] : [createElement('span', {}, '●○ replicas of the worst token range')]
  return [...dots, ...(samples.length > 0 ? samples : [createElement('span', {}, hint)])]
}
