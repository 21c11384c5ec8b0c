/** Finds the host that printed an output, from the prompt or command line above it. */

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
export function findPrintingHost(textAbove: string): string | undefined {
  const lines = textAbove.split('\n').map(line => line.slice(0, 600).trim())
  const line = lines.findLast(
    text =>
      commandPattern.test(text) &&
      !/^(?:\w{1,64}@)?cqlsh[:>]|^WARNING:|^\[cqlsh |^To disable|^See |^ATTENTION:/.test(text),
  )
  if (line === undefined) return undefined
  for (const pattern of hostPatterns) {
    const host = pattern.exec(line)?.[1]
    if (host) return host
  }
  return remoteCommandPattern.test(line) ? undefined : promptPattern.exec(line)?.[1]
}
