/** The lines of an application that fail. In the editor, each opens its file. */
import type { WhatIfStatement } from '../../server/src/core/reports/what-if/what-if-answer.ts'
import { renderCollapsed } from './controls.ts'
import { createElement } from './create-element.ts'

const maxOpenStatements = 2

/** Renders the statements at the given positions. A longer list is collapsed. */
export function renderStatements(
  service: string,
  statements: readonly WhatIfStatement[],
  indexes: readonly number[],
  open: ((index: number) => void) | undefined,
): HTMLElement | undefined {
  if (indexes.length === 0) return undefined
  const items = indexes.map(index => {
    const { file, line, says, uri } = statements[index]!
    const place = `${file}:${line}`
    const link =
      open && uri
        ? createElement('button', { type: 'button', class: 'location', onclick: () => open(index) }, place)
        : createElement('code', {}, place)
    return createElement('li', { 'data-id': place }, link, ` ${says}`)
  })
  const list = createElement('ul', { class: 'statements' }, ...items)
  if (items.length <= maxOpenStatements) return list
  const verb = indexes.every(index => statements[index]!.result === 'fails') ? 'fail' : 'may fail'
  return renderCollapsed(`statements ${service}`, [`${items.length} statements ${verb}`], list)
}
