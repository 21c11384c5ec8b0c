/**
 * A rule's example as a reader sees it: each file under its path, and in words what else is given. The notation that
 * its test reads is in test/fixture.ts.
 */
import { count } from '../format/words.ts'

const mark = /^\s*(?:#|--|\/\/|!)\s*\^+\s*(?:💡\s*)?(?:error|warning|info|hint)\[/u

/** Markdown. */
export function exampleMarkdown(fixture: string): string {
  const given: string[] = []
  const parts: Part[] = []
  for (const line of fixture.replaceAll('$0', '').split('\n')) {
    const header = line.startsWith('#- ') ? line.slice(3).trim() : undefined
    if (header !== undefined) addHeader(header, given, parts)
    else if (!mark.test(line)) parts.at(-1)?.lines.push(line)
  }
  const intro = given.join(', ')
  const start = intro === '' ? [] : [intro[0]!.toUpperCase() + intro.slice(1) + (parts[0]?.path ? ', with:' : '.')]
  return [...start, ...parts.map(shown)].join('\n\n')
}

function addHeader(header: string, given: string[], parts: Part[]): void {
  const [, kind = header, value = ''] = /^(cluster|cassandra|today|removed): (\S+)$/.exec(header) ?? []
  switch (kind) {
    case 'cluster':
      given.unshift(clusterInWords(value))
      break
    case 'cassandra':
      given.push(`Cassandra ${value}`)
      break
    case 'today':
      given.push(`on ${value}`)
      break
    case 'edit':
      parts.push({ said: 'Then changed:', lines: [] })
      break
    case 'removed':
      parts.push({ said: `\`${value}\` is removed.`, lines: [] })
      break
    case 'isolated':
      break
    default:
      parts.push({ path: header, lines: [] })
  }
}

/** A file, or words between files. */
interface Part {
  readonly path?: string
  readonly said?: string
  readonly lines: string[]
}

function shown({ path, said, lines }: Part): string {
  return path === undefined ? (said ?? '') : `\`${path}\`\n\n${fenced(lines.join('\n').trim(), path)}`
}

/** `2x3` */
function clusterInWords(shape: string): string {
  const [datacenters, nodes] = shape.split('x').map(Number)
  const each = count(nodes!, 'node')
  return `a healthy cluster of ${datacenters === 1 ? each : `${datacenters} datacenters with ${each} each`}`
}

const languages: readonly (readonly [RegExp, string])[] = [
  [/\.ya?ml(?:\.j2)?$/, 'yaml'],
  [/\.cql$/, 'sql'],
  [/\.sh$/, 'bash'],
  [/\.(?:conf|properties)$/, 'ini'],
]

function fenced(text: string, path: string): string {
  const language = languages.find(([ending]) => ending.test(path))?.[1] ?? 'text'
  return `\`\`\`${language}\n${text.replaceAll('```', "'''")}\n\`\`\``
}
