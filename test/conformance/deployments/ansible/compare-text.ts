/**
 * Compares a template rendered by Foretell with Ansible's output on two machines that have different facts and secrets.
 */

/** A text that Ansible rendered, or null if Ansible failed. */
export type RecordedText = string | null

/** Matches a Jinja tag. An unresolved loop counts as one placeholder. */
const tagPattern = /\{%[-+]?\s*for\b[\s\S]*?\{%[-+]?\s*endfor\s*[-+]?%\}\n?|\{\{[\s\S]*?\}\}|\{%[\s\S]*?%\}/g

/** Describes the mismatch between Foretell's text and Ansible's, or returns undefined if they agree. */
export function describeMismatch(rendered: string, recorded: readonly RecordedText[]): string | undefined {
  const hasPlaceholder = tagPattern.test(rendered)
  tagPattern.lastIndex = 0
  if (recorded.includes(null)) return hasPlaceholder ? undefined : 'Ansible fails, and nothing is unknown here'
  const pattern = buildPattern(rendered)
  const mismatchIndex = recorded.findIndex(text => !pattern.test(text!))
  if (mismatchIndex >= 0) return `not what Ansible makes: ${JSON.stringify(recorded[mismatchIndex])}`
  // An unresolved branch may contain expressions that Ansible would fail on.
  let depth = 0
  for (const [tag] of rendered.matchAll(tagPattern)) {
    const isEnd = /^\{%[-+]?\s*endif/.test(tag)
    if (depth === 0 && !unknownVariablePattern.test(tag)) return `needlessly unknown: ${tag}`
    if (isEnd) depth--
    else if (/^\{%[-+]?\s*if/.test(tag)) depth++
  }
  return undefined
}

/**
 * Matches the variables of random repositories that depend on a machine or a vault key, and those derived from them.
 */
const unknownVariablePattern = /v_address|v_secret|ansible_default_ipv4|\b(?:mine|one)\b|\{\{ a \}\}/

/**
 * Builds a regular expression in which a placeholder matches any text and an unresolved condition matches any one of
 * its branches.
 */
function buildPattern(rendered: string): RegExp {
  let source = ''
  let offset = 0
  for (const match of rendered.matchAll(tagPattern)) {
    source += escapeRegExp(rendered.slice(offset, match.index))
    offset = match.index + match[0].length
    if (match[0].startsWith('{{')) source += '([\\s\\S]*?)'
    else {
      // Ansible removes the line break after a statement tag.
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
