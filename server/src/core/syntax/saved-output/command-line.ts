/** Finds the host that printed an output and its arguments, from the prompt or command line above it. */

import { startsWithCqlshPrompt } from '../../strings/cqlsh-prompt.ts'

const commandPattern = /\b(?:nodetool|cqlsh|ccm|wg)\b|\| rc=\d/

/** In order of precedence: a command that names its target runs somewhere else than its prompt says. */
const hostPatterns: readonly RegExp[] = [
  / (?:-h|--host)[ =](?!localhost|127\.0\.0\.1|::1)([\w:][\w.:-]{0,255})/,
  /\bcqlsh (?!localhost|127\.0\.0\.1)(\w[\w.:-]{0,255})/,
  / exec(?: -(?:[itT]{1,2}|[ncu] \S{1,99})){0,5} (?:pod\/)?(\w[\w.-]{0,255})/,
  /\bssh (?:-[tTqA]{1,3} ){0,3}(?:[\w.-]{1,64}@)?(\w[\w.:-]{0,255}) /,
  /\bccm (node\d{1,4}) /,
  /^([\w.-]{1,255}) \| [A-Z]{1,20} \| rc=\d/,
]
const promptPattern = /^(?:\([\w.-]{1,40}\) )?\[?[\w.-]{1,64}@(\w[\w.-]{0,255})[: ][^$#%]{0,200}[$#%] /
/** The command runs on another host, which the line does not name in a known way. */
const remoteCommandPattern = /\b(?:ssh|pssh|exec|ansible|for)\b| (?:-h|--host)[ =](?!localhost|127\.0\.0\.1|::1)/

/** `textAbove` is the text between the previous output and this one. */
export function findCommandLine(textAbove: string): string | undefined {
  const lines = textAbove.split('\n').map(line => line.slice(0, 600).trim())
  return lines.findLast(
    text =>
      commandPattern.test(text) &&
      !startsWithCqlshPrompt(text) &&
      !/^WARNING:|^\[cqlsh |^To disable|^See |^ATTENTION:/.test(text),
  )
}

/** Finds KEYSPACE in `nodetool status KEYSPACE` or `nodetool ring KEYSPACE`. */
export function findKeyspaceArgument(line: string, command: 'status' | 'ring'): string | undefined {
  const words = line.replaceAll('"', '').replaceAll("'", '').split(' ')
  const index = words.indexOf(
    command,
    words.findIndex(word => word.endsWith('nodetool')),
  )
  const [name = '', next = '|'] = words.slice(index + 1).filter(word => word !== '' && !word.startsWith('-'))
  // Prose such as "nodetool status shows this" is no command line.
  const isCommand = words.slice(0, index).every(word => !proseWords.has(word.toLowerCase())) && !/^\w/.test(next)
  const keyspace = name.endsWith(';') ? name.slice(0, -1) : name
  return index >= 0 && isCommand && /^\w{1,48}$/.test(keyspace) && !proseWords.has(keyspace) ? keyspace : undefined
}

const proseWords: ReadonlySet<string> = new Set(['the', 'my', 'of', 'is', 'output', 'shows', 'says', 'gives', 'result'])

export function findPrintingHost(line: string): string | undefined {
  for (const pattern of hostPatterns) {
    const host = pattern.exec(line)?.[1]
    if (host) return host
  }
  return remoteCommandPattern.test(line) ? undefined : promptPattern.exec(line)?.[1]
}
