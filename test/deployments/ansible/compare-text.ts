/**
 * A text that a reader of files makes, beside what Ansible makes of the same template on two machines whose facts and
 * secrets differ.
 */

/** Null where Ansible fails. */
export type RecordedText = string | null

/** An open loop is one placeholder. */
const tagPattern = /\{%[-+]?\s*for\b[\s\S]*?\{%[-+]?\s*endfor\s*[-+]?%\}\n?|\{\{[\s\S]*?\}\}|\{%[\s\S]*?%\}/g

/** Undefined when the two agree; else what is wrong. */
export function describeMismatch(rendered: string, recorded: readonly RecordedText[]): string | undefined {
  const hasPlaceholder = tagPattern.test(rendered)
  tagPattern.lastIndex = 0
  if (recorded.includes(null)) return hasPlaceholder ? undefined : 'Ansible fails, and nothing is unknown here'
  const pattern = buildPattern(rendered)
  const mismatchIndex = recorded.findIndex(text => !pattern.test(text!))
  if (mismatchIndex >= 0) return `not what Ansible makes: ${JSON.stringify(recorded[mismatchIndex])}`
  // In an open branch may stand what Ansible would fail on.
  let depth = 0
  for (const [tag] of rendered.matchAll(tagPattern)) {
    const isEnd = /^\{%[-+]?\s*endif/.test(tag)
    if (depth === 0 && !unknownVariablePattern.test(tag)) return `needlessly unknown: ${tag}`
    if (isEnd) depth--
    else if (/^\{%[-+]?\s*if/.test(tag)) depth++
  }
  return undefined
}

/** Names of drawn repositories that only a machine or a key tells, and what may be made of them. */
const unknownVariablePattern = /v_address|v_secret|ansible_default_ipv4|\b(?:mine|one)\b|\{\{ a \}\}/

/** Placeholders are any text; branches of an open condition are one of them. */
function buildPattern(rendered: string): RegExp {
  let source = ''
  let offset = 0
  for (const match of rendered.matchAll(tagPattern)) {
    source += escapeRegExp(rendered.slice(offset, match.index))
    offset = match.index + match[0].length
    if (match[0].startsWith('{{')) source += '([\\s\\S]*?)'
    else {
      // Ansible takes out the line break behind it.
      if (rendered[offset] === '\n') offset++
      source += statementToPattern(match[0])
    }
  }
  return new RegExp(`^${source}${escapeRegExp(rendered.slice(offset))}$`)
}

const escapeRegExp = (text: string): string => text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')

function statementToPattern(statement: string): string {
  const keyword = /\{%[-+]?\s*(\w+)/.exec(statement)?.[1]
  if (keyword === 'if') return '(?:'
  if (keyword === 'elif' || keyword === 'else') return '|'
  return keyword === 'endif' ? '|)' : '[\\s\\S]*?'
}
