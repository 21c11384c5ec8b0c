/**
 * Setters of the Java driver 4 whose result is thrown away. Its statements are immutable, so
 * `insert.setConsistencyLevel(QUORUM);` changes nothing. The same line works on a builder, and in the driver 3.
 */
import { memoize } from '../../cache/memoize.ts'
import { type Code, getText, joinTokens, type TokenRange } from './call-arguments.ts'
import { readDeclaration } from './constants.ts'
import type { ProgrammingLanguage } from './languages.ts'
import { readCall } from './receiving-calls.ts'

/** The range starts at the setter's name and includes its arguments. */
export interface DiscardedSetter extends TokenRange {
  /** The variable that it is called on. Undefined unless the file shows both a statement and a lost result. */
  readonly statement: string | undefined
}

type CodeFile = Code & { readonly language: ProgrammingLanguage }

const setterPattern = /^set(?:[A-Z]|$)|^add(?:All)?$/

/** Returns undefined if the file does not show what the name at an index holds. */
function isStatement(code: Code, name: number): boolean | undefined {
  const declared = readDeclaration(code, name)
  if (declared === undefined) return /builder|template/i.test(getText(code, name)) ? false : undefined
  if (declared === 'Statement') return !code.source.includes('java.sql.Statement')
  if (/^(?:Simple|Bound|Batch|Batchable)Statement(?:$|\.newInstance\()|\.bind\(/.test(declared)) return true
  if (declared.includes('.build('))
    return /Statement\.?builder|insertInto|selectFrom|QueryBuilder/i.test(declared) || undefined
  return /builder|template|^[A-Z]\w{1,99}$/i.test(declared) ? false : undefined
}

/** Returns undefined if that depends on the code around, as for the last line of a lambda. */
function isResultLost(code: CodeFile, { first, end }: TokenRange): boolean | undefined {
  const [before, after] = [getText(code, first - 1), getText(code, end)]
  const block = code.enclosing[first]!
  const isAction = /\b(?:apply|also|for[eE]ach|peek|ifPresent)$/.test(getText(code, block - 1))
  if (code.language === 'java') {
    const isCast =
      before === ')' &&
      /^[A-Z>]/.test(getText(code, first - 2)) &&
      /Statement/.test(joinTokens(code, { first: first - 5, end: first }))
    return isAction ? undefined : after === ';' && /^(?:[;{})]|else|)$/.test(before) && !isCast
  }
  const startsStatement = /^[;{)]$/.test(before) || (code.tokens[first]!.startsLine && !/^[=>(,]$|^else$/.test(before))
  if (isAction && after === '}') return undefined
  return startsStatement && !/^(?:[.?,)}]|else|case)$/.test(after)
}

const maxChainLength = 12

function readSetter(code: CodeFile, index: number): DiscardedSetter | undefined {
  const call = readCall(code, index + 1)
  const close = code.closing.get(index + 1)
  if (!call || close === undefined) return undefined
  let end = close + 1
  for (let i = 0; i < maxChainLength && getText(code, end) === '.' && setterPattern.test(getText(code, end + 1)); i++)
    end = (code.closing.get(end + 2) ?? end + 1) + 1
  const isLost = isResultLost(code, { first: call.first, end })
  if (isLost === false) return undefined
  const [variable, ...calls] = call.name.replace(/^this\./, '').split('.')
  const isDirect = calls.length > 0 && calls.every(name => setterPattern.test(name))
  const isImmutable = isDirect ? isStatement(code, call.first + (call.name.startsWith('this.') ? 2 : 0)) : undefined
  if (isImmutable === false) return undefined
  return { first: index, end: close + 1, statement: isLost && isImmutable ? variable : undefined }
}

/** Lists the setters that have no effect, or may have none. */
export const listDiscardedSetters = memoize((code: CodeFile): readonly DiscardedSetter[] =>
  code.tokens.flatMap(({ text }, index) => (setterPattern.test(text) && readSetter(code, index)) || []),
)
