/** The methods of Spring Data's repositories whose names stand for a query, such as `findByEmail`. */

import { memoize } from '../../cache/memoize.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, type Span } from '../../source/span.ts'
import { type Code, createCode, getText, joinTokens } from './call-arguments.ts'
import { listMembers, type Member } from './class-members.ts'
import { detectProgrammingLanguage } from './languages.ts'
import { tokenizeSourceCode } from './source-lexer.ts'

export interface DerivedMethod {
  /** Its name. */
  readonly span: Span
  readonly entityClass: string
  /** Its interface extends one that is only for Cassandra, unlike `CrudRepository`. */
  readonly isForCassandra: boolean
  readonly allowsFiltering: boolean
}

const derivedNamePattern = /^(?:find|read|get|query|search|stream|count|exists|delete|remove)(?:[A-Z]\w{0,99})?By[A-Z]/
/** These use the primary key, whatever its name is. */
const builtInPattern = /^(?:find|exists|delete)(?:All)?ById$/
const basePattern = /(Cassandra|Crud| )Repository < (\w{1,99})/

function readMethod(code: Code, { annotations, indexes }: Member) {
  const words = indexes.map(index => getText(code, index))
  const name = code.tokens[indexes[words.indexOf('(') - 1] ?? -1]
  if (!name || !derivedNamePattern.test(name.text) || builtInPattern.test(name.text)) return undefined
  const open = (annotations.find(annotation => annotation.name.endsWith('Query'))?.index ?? -2) + 1
  const options = joinTokens(code, { first: open + 1, end: code.closing.get(open) ?? 0 })
  const hasText = options
    .split(',')
    .some(option => option !== '' && !/^(?:allowFiltering|idempotent|count|exists)=/.test(option))
  if (hasText || words.includes('{') || words.includes('=')) return undefined
  return {
    name,
    allowsFiltering:
      /allowFiltering=(?!false)/.test(options) || annotations.some(({ name }) => name === 'AllowFiltering'),
  }
}

export const findDerivedMethods = memoize((file: SourceFile): readonly DerivedMethod[] => {
  const language = detectProgrammingLanguage(file.path)
  if (!language || !file.text.includes('org.springframework.data.') || !/Repository ?</.test(file.text)) return []
  const code = createCode(file.text, tokenizeSourceCode(file.text, language))
  return code.tokens.flatMap(({ text }, first) => {
    if (text !== 'interface') return []
    const length = code.tokens
      .slice(first + 1, first + 60)
      .findIndex(token => /^(?:\{|interface|class)$/.test(token.text))
    const open = first + 1 + length
    const [, base, entityClass] = basePattern.exec(joinTokens(code, { first: first + 2, end: open }, ' ')) ?? []
    if (entityClass === undefined) return []
    return listMembers(code, open, language === 'java')
      .flatMap(member => readMethod(code, member) ?? [])
      .map(({ name, allowsFiltering }) => ({
        span: createSpan(file, name.start, name.end),
        entityClass,
        isForCassandra: base === 'Cassandra',
        allowsFiltering,
      }))
  })
})
