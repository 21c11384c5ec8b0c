/** The lines of the applications that fail. In the editor, each opens its file. */
import type { WhatIfStatement } from '../../server/src/core/reports/what-if/what-if-answer.ts'
import { renderCollapsed } from './controls.ts'
import { createElement } from './create-element.ts'

const maxStatements = 5

export function renderStatementSection(
  statements: readonly WhatIfStatement[],
  open: ((index: number) => void) | undefined,
): readonly HTMLElement[] {
  if (statements.length === 0) return []
  const items = statements.map(({ file, line, says, uri }, index) =>
    createElement(
      'li',
      {},
      open && uri
        ? createElement('button', { type: 'button', class: 'location', onclick: () => open(index) }, `${file}:${line}`)
        : createElement('code', {}, `${file}:${line}`),
      ` ${says}`,
    ),
  )
  const more = items.slice(maxStatements)
  return [
    createElement(
      'div',
      { class: 'statements' },
      createElement('h2', {}, statements[0]!.result === 'fails' ? 'Statements that fail' : 'Statements that may fail'),
      createElement('ul', {}, ...items.slice(0, maxStatements)),
      more.length > 0
        ? renderCollapsed('more statements', [`${more.length} more`], createElement('ul', {}, ...more))
        : undefined,
    ),
  ]
}
