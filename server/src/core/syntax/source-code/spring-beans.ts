/** Recognizes code that replaces the session of Spring Boot, and code that still uses Boot's settings. */

import { memoize } from '../../cache/memoize.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { type Code, createCode, getText, joinTokens } from './call-arguments.ts'
import { readLineBefore } from './constants.ts'
import { type DriverSetting, java4 } from './driver-table.ts'
import type { DriverUse } from './driver-use.ts'
import { detectProgrammingLanguage } from './languages.ts'
import { tokenizeSourceCode } from './source-lexer.ts'

const sessionTypes = ['CqlSession', 'CqlSessionFactoryBean']
const bootTypes = ['CqlSessionBuilder', 'CqlSessionBuilderCustomizer', 'DriverConfigLoader', 'CassandraProperties']

const readCode = ({ path, text }: SourceFile): Code =>
  createCode(text, tokenizeSourceCode(text, detectProgrammingLanguage(path)!))

/** Checks for a session bean that exists in every profile. Boot builds its own only if there is none. */
export const declaresSessionBean = memoize(({ name, span, values, baseClass }: DriverUse): boolean => {
  const has = (wanted: DriverSetting) => values.some(({ setting }) => setting === wanted)
  if (name !== java4.name || !has('session') || has('cloud')) return false
  const code = readCode(span.file)
  const words = code.tokens.map(({ text }) => text)
  const isConfiguration = words.includes('@Configuration') || words.includes('@SpringBootApplication')
  if (!isConfiguration || words.some(word => word === '@Profile' || word.startsWith('@Conditional'))) return false
  return baseClass !== undefined || words.some((word, index) => word === '@Bean' && returnsSession(code, index))
})

/** Looks for the type between the annotation and the body, and not among the parameters. */
function returnsSession(code: Code, annotation: number): boolean {
  for (let index = annotation, steps = 0; steps < 20; index = (code.closing.get(index) ?? index) + 1, steps++) {
    const text = getText(code, index)
    if (sessionTypes.includes(text)) return true
    if (text === '{' || text === '=') break
  }
  return false
}

/** In `DriverConfigLoader loader = DriverConfigLoader.fromFile(…)`, the loader is the application's own. */
export const usesBootSettings = memoize((file: SourceFile): boolean => {
  if (!bootTypes.some(type => file.text.includes(type))) return false
  const code = readCode(file)
  return code.tokens.some(({ text }, index) => {
    if (!bootTypes.includes(text) || readLineBefore(code, index).startsWith('import')) return false
    const after = joinTokens(code, { first: index + 1, end: index + 4 }, ' ')
    return !/^(?:\. (?!class)|(?:\w{1,99} )?= (?:CqlSession|DriverConfigLoader)\b)/.test(after)
  })
})
