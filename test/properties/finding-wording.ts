/** The form that the headline, the detail and the help of every finding must have. */
import type { RawFinding } from '../../server/src/core/findings/finding.ts'
import { wordFinding } from '../support/worded-finding.ts'

export function listWordingProblems(finding: RawFinding): string[] {
  const { headline, detail, help, message } = wordFinding(finding)
  return [
    /`|\*\*|\]\(/.test(headline) && 'the headline has Markdown',
    /^$|\.$|[a-z)]\. [A-Z]/.test(headline) && 'the headline is not one sentence without a final period',
    /^$|\.$/.test(help) && 'the help is missing or ends with a period',
    /[^.?]$/.test(detail) && 'the detail does not end with a period',
    message.includes('[object ') && 'a text was put into a plain string',
    ...listFixedNames(finding).map(name => `${name} is inside a plain string, so findings will not be merged`),
  ].filter(problem => problem !== false)
}

/** Lists the names of the finding's nodes, hosts and files that remain when all of them are hidden. */
function listFixedNames({ entities, relatedEntities, cause, renderWithout }: RawFinding): string[] {
  if (cause !== undefined) return []
  const names = [...entities, ...relatedEntities]
    .flatMap(entity => (entity.kind === 'tunnel' ? entity.hosts : [entity]))
    .flatMap(entity => {
      if (entity.kind === 'file') return entity.file.path
      return entity.kind === 'node' || entity.kind === 'host' ? entity.name : []
    })
  const words = new Set(renderWithout(names).match(/[\w./-]*[\w/-]/g))
  return [...new Set(names)].filter(name => words.has(name))
}
