/**
 * Renders a rule's example as Markdown: a sentence that describes the setup, then each file under its path. The fixture
 * notation is described in CONTRIBUTING.md; its marks are for the tests and are left out.
 */
import { capitalize, pluralize } from '../format/text-format.ts'

const markLine = /^\s*(?:#|--|\/\/|!)\s*\^+(?:\.\.\.)?\s*(?:💡\s*)?(?:error|warning|info|hint)\[/u

/** A `#- header` line and the lines up to the next one. */
interface Section {
  readonly header: string
  readonly lines: string[]
}

export function renderRuleExample(fixture: string): string {
  const sections = splitSections(fixture)
  const headers = sections.map(({ header }) => header)
  const editIndex = headers.includes('edit') ? headers.indexOf('edit') : headers.length
  const before = renderRevision(sections.slice(0, editIndex))
  if (editIndex === headers.length) return before.join('\n\n')
  const after = renderRevision(sections.slice(editIndex + 1))
  return [...before, after.length > 0 ? 'Then changed:' : 'Then nothing changes.', ...after].join('\n\n')
}

function splitSections(fixture: string): Section[] {
  const sections: Section[] = []
  for (const line of fixture.split('\n')) {
    if (line.startsWith('#- ')) sections.push({ header: line.slice(3).trim(), lines: [] })
    else if (!markLine.test(line)) sections.at(-1)?.lines.push(line)
  }
  return sections
}

/** The paragraphs for the sections on one side of `#- edit`. */
function renderRevision(sections: readonly Section[]): string[] {
  const setup: string[] = []
  const paragraphs: string[] = []
  let hasCluster = false
  for (const section of sections) {
    const [directive, value = ''] = section.header.split(': ')
    if (directive === 'cluster') {
      setup.unshift(describeCluster(value))
      hasCluster = true
    } else if (directive === 'mesh')
      setup.push(hasCluster ? 'connected by a full WireGuard mesh' : `a healthy WireGuard mesh of ${value} hosts`)
    else if (directive === 'cassandra') setup.push(`Cassandra ${value}`)
    else if (directive === 'today') setup.push(`on ${value}`)
    else if (directive === 'removed') paragraphs.push(`\`${value}\` is removed.`)
    else if (directive !== 'isolated') paragraphs.push(renderFile(section))
  }
  if (setup.length === 0) return paragraphs
  const startsWithFile = paragraphs[0]?.endsWith('```') ?? false
  return [capitalize(setup.join(', ')) + (startsWithFile ? ', with:' : '.'), ...paragraphs]
}

/** `shape` is datacenters × nodes, such as `2x3`. */
function describeCluster(size: string): string {
  const [datacenters, nodes] = size.split('x').map(Number)
  const nodeCount = pluralize(nodes!, 'node')
  return `a healthy cluster of ${datacenters === 1 ? nodeCount : `${datacenters} datacenters with ${nodeCount} each`}`
}

const languageByExtension: readonly (readonly [RegExp, string])[] = [
  [/\.ya?ml(?:\.j2)?$/, 'yaml'],
  [/\.cql$/, 'sql'],
  [/\.sh$/, 'bash'],
  [/\.(?:conf|properties)$/, 'ini'],
]

function renderFile({ header, lines }: Section): string {
  const [, path = header, patch, removedKey] = /^(\S+) \((patch)(?:, without (\w+))?\)$/.exec(header) ?? []
  const code = lines.join('\n').trim().replaceAll('```', "'''")
  if (removedKey && code === '') return `\`${removedKey}\` is removed from \`${path}\`.`
  const removal = removedKey ? `; \`${removedKey}\` is not set` : ''
  const note = patch ? ` (excerpt${removal})` : ''
  const language = languageByExtension.find(([extension]) => extension.test(path))?.[1] ?? 'text'
  return `\`${path}\`${note}\n\n\`\`\`${language}\n${code}\n\`\`\``
}
