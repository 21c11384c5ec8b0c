/**
 * The rows below the picture: each failing service with its remedy and its statements, and then the other problems.
 * *Try it* applies a remedy to the simulation, and changes no file.
 */
import type { ServiceAnswer } from '../../server/src/core/reports/what-if/service-answers.ts'
import type { WhatIfAnswer } from '../../server/src/core/reports/what-if/what-if-answer.ts'
import { renderButton, renderCollapsed, renderMark } from './controls.ts'
import { createElement, renderInlineCode } from './create-element.ts'
import type { WhatIfState } from './messages.ts'
import { renderStatements } from './statement-section.ts'
import { renderLine, showsVerdict } from './verdict-section.ts'

export interface ServiceEvents {
  /** Not set on a saved page. */
  readonly setTrial: ((trial: WhatIfState['trial']) => void) | undefined
  readonly openStatement: ((index: number) => void) | undefined
}

type Child = Node | string | undefined

const renderRemedyRow = (text: readonly Child[], ...buttons: readonly Child[]): HTMLElement =>
  createElement('p', { class: 'remedy' }, createElement('span', {}, ...text), ...buttons)

export function renderServiceSection(
  { answer }: WhatIfState,
  events: ServiceEvents,
): readonly (HTMLElement | undefined)[] {
  if (!answer) return []
  const { services, lines, ownSite, statements = [] } = answer
  const remedies = renderRemedies(answer, events)
  const takeRemedies = (id: string, keys: readonly (string | number)[]): readonly (HTMLElement | undefined)[] => {
    const [first, ...others] = keys.flatMap(key => remedies.get(key) ?? [])
    for (const key of keys) remedies.delete(key)
    if (!first) return keys.length > 0 ? [renderRemedyRow(['The remedy is the same as above.'])] : []
    return [first, others.length > 0 ? renderCollapsed(`remedies ${id}`, ['Other remedies'], ...others) : undefined]
  }
  const renderService = ({
    name,
    isClient,
    says,
    remedyIds = [],
    limits = [],
    statements: own,
  }: ServiceAnswer): HTMLElement => {
    const text = [isClient ? createElement('b', {}, `${name} `) : undefined, ...renderInlineCode(says)]
    return createElement(
      'div',
      { class: 'service', 'data-id': `service ${name}` },
      createElement('p', { class: 'line' }, renderMark('fails'), createElement('span', {}, ...text)),
      ...takeRemedies(name, [...remedyIds, ...limits]),
      renderStatements(name, statements, own, events.openStatement),
    )
  }
  const otherStatements = [...statements.keys()].filter(index => !services.some(row => row.statements.includes(index)))
  return [
    ...services.map(renderService),
    ...(showsVerdict(answer) ? lines : []).map(renderLine),
    ownSite === undefined ? undefined : createElement('p', { class: 'quiet' }, ownSite),
    ...takeRemedies('', [...remedies.keys()]),
    renderStatements('', statements, otherStatements, events.openStatement),
  ]
}

/** The keys are the ids of the remedies, and the positions of the limits. */
function renderRemedies(
  { remedies = [], remedyLimits = [], lose }: WhatIfAnswer,
  { setTrial }: ServiceEvents,
): Map<string | number, HTMLElement> {
  return new Map<string | number, HTMLElement>([
    ...remedies.map(({ id, title, cost, keyspace, keyspaces }) => {
      const text = [`${title}. `, createElement('span', { class: 'quiet' }, cost)]
      const button =
        setTrial &&
        renderButton('Try it', () => setTrial({ id, title, lose, keyspace, keyspaces }), { id: `remedy ${id}` })
      return [id, renderRemedyRow(text, button)] as const
    }),
    ...remedyLimits.map((text, index) => [index, renderRemedyRow(renderInlineCode(text))] as const),
  ])
}
