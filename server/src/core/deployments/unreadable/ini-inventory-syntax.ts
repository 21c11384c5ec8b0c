/** Validates an INI inventory as Ansible's `ini` plugin does, which rejects the whole file at its first error. */
import { getFileEncoding } from '../../source/file-encoding.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, type Located, located, type Span } from '../../source/span.ts'
import type { IniInventoryProblem } from './unreadable-file.ts'

type IniError = IniInventoryProblem['error']

/** `mayBeDefinedElsewhere` tells whether another source of the same inventory may define a group. */
export function findIniInventoryProblem(
  file: SourceFile,
  mayBeDefinedElsewhere: (group: string) => boolean,
): IniInventoryProblem | undefined {
  if (hasRejectedEncoding(file)) return { kind: 'ini', error: 'encoding', span: createSpan(file, 0, 1) }
  const defined = new Set(['all', 'ungrouped'])
  const references: { readonly group: string; readonly span: Span }[] = []
  let [sectionType, hasHosts] = ['hosts', false]
  for (const { value: line, span } of listContentLines(file)) {
    const [, group, type = 'hosts'] = /^\[([^:\]\s]+)(?::(\w+))?\]\s*(?:#.*)?$/.exec(line) ?? []
    if (group !== undefined) sectionType = type
    const error = group === undefined ? validateLine(line, sectionType) : validateSectionType(type)
    if (error) return { kind: 'ini', error, span }
    if (group === undefined && sectionType === 'children') references.push({ group: line.split(/[\s#]/, 1)[0]!, span })
    else if (group === undefined) hasHosts ||= sectionType === 'hosts'
    else if (type === 'vars') references.push({ group, span })
    else defined.add(group)
  }
  // A file without hosts only supplements other inventory sources.
  const missing = hasHosts && references.find(({ group }) => !defined.has(group) && !mayBeDefinedElsewhere(group))
  return missing ? { kind: 'ini', error: 'undefined-group', span: missing.span } : undefined
}

/** Ansible keeps a byte order mark as part of the first line, so it does not recognize a section header there. */
function hasRejectedEncoding(file: SourceFile): boolean {
  const encoding = getFileEncoding(file)
  return encoding === 'utf-8-bom' ? /^\ufeff?\[/.test(file.text) : encoding !== undefined
}

function listContentLines(file: SourceFile): readonly Located<string>[] {
  return [...file.text.matchAll(/\S.*/g)].flatMap(({ 0: rest, index }) => {
    const line = rest.trimEnd()
    return line[0] === '#' || line[0] === ';' ? [] : located(line, createSpan(file, index, index + line.length))
  })
}

const validateSectionType = (type: string): IniError | undefined =>
  ['hosts', 'vars', 'children'].includes(type) ? undefined : 'unknown-section-type'

function validateLine(line: string, sectionType: string): IniError | undefined {
  if (line.startsWith('[') && (line.endsWith(']') || !/[\]=]/.test(line))) return 'invalid-section'
  if (sectionType === 'vars') return line.includes('=') ? undefined : 'group-variable-without-value'
  if (sectionType === 'children') return /^[^:\]\s]+\s*(?:#|$)/.test(line) ? undefined : 'invalid-group-name'
  // Only the boundaries of words matter here, so quoted and escaped spaces are masked.
  const masked = line.replace(/#.*|\\.|"(?:[^"\\]|\\.)*"|'[^']*'/g, maskShellToken)
  if (/["'\\]/.test(masked)) return 'quote-not-closed'
  const [host = '', ...assignments] = masked.trim().split(/[ \t]+/)
  if (!isValidHostPattern(host)) return 'invalid-host'
  return assignments.every(word => word.includes('=')) ? undefined : 'host-variable-without-value'
}

const maskShellToken = (token: string): string => (token[0] === '#' ? '' : token.replace(/[\s"'\\]/g, '_'))

function isValidHostPattern(host: string): boolean {
  if (/^\[[^[\]]+\]:\d+$/.test(host)) return true
  if (host === '---' || (host.endsWith(':') && !host.endsWith('::'))) return false
  return host
    .split('[')
    .slice(1)
    .every(part => {
      const [, first = '', last] = /^(\w*):(\w+)(?::\d+)?\]/.exec(part) ?? []
      if (last === undefined) return false
      if (/^[a-z]$/i.test(first) && /^[a-z]$/i.test(last)) return true
      return /^\d*$/.test(first) && /^\d+$/.test(last) && (!/^0\d/.test(first) || first.length === last.length)
    })
}
