/**
 * Merges the findings that one edited line causes on several nodes, such as a group variable or a field of an operator
 * resource. The merged finding names all of these nodes.
 */

import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { joinSentences } from '../../format/message-template.ts'
import { renderText, text } from '../../format/text.ts'
import type { RawFinding } from '../finding.ts'
import { addDetail } from '../revise-finding.ts'

export function mergeFindingsOfSharedLines(findings: readonly RawFinding[]): readonly RawFinding[] {
  const groups = groupBy(findings, finding => {
    const { rule, effect, span, cause, renderWithout } = finding
    const node = findOnlyNode(finding)
    if (!node) return finding
    return JSON.stringify([rule, effect, span.file.path, span.start, cause ?? renderWithout([node.name])])
  })
  return [...groups.values()].map(([first, ...rest]) => {
    const node = findOnlyNode(first!)
    const others = unique(rest.flatMap(finding => findOnlyNode(finding) ?? [])).filter(other => other !== node)
    if (!node || others.length === 0) return first!
    const { renderWithout } = first!
    const namesNode = renderWithout([node.name]) !== renderWithout([])
    const note = namesNode && text`The same applies to [node|nodes] ${others}.`
    return {
      ...first!,
      ...addDetail(first!, note),
      renderWithout: names => joinSentences(renderWithout(names), note && renderText(note, names)),
      relatedEntities: [first!, ...rest].flatMap(({ relatedEntities }) => relatedEntities).concat(others),
    }
  })
}

function findOnlyNode({ entities, relatedEntities }: RawFinding) {
  const nodes = unique([...entities, ...relatedEntities]).filter(entity => entity.kind === 'node')
  return nodes.length === 1 ? nodes[0] : undefined
}
