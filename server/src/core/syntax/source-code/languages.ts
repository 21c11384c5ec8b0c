/** The programming languages that are searched for CQL, and how each of them writes string literals. */

export type ProgrammingLanguage = 'python' | 'java' | 'kotlin' | 'scala' | 'go' | 'javascript' | 'csharp'

const languageByExtension: ReadonlyMap<string, ProgrammingLanguage> = new Map([
  ['py', 'python'],
  ['java', 'java'],
  ['kt', 'kotlin'],
  ['kts', 'kotlin'],
  ['scala', 'scala'],
  ['sc', 'scala'],
  ['go', 'go'],
  ['cs', 'csharp'],
  ...['js', 'mjs', 'cjs', 'jsx', 'ts', 'mts', 'cts', 'tsx'].map(extension => [extension, 'javascript'] as const),
])

export function detectProgrammingLanguage(path: string): ProgrammingLanguage | undefined {
  return languageByExtension.get(path.slice(path.lastIndexOf('.') + 1))
}

export interface StringLiteralSyntax {
  /** The closing delimiter, which equals the opening one. */
  readonly quote: string
  readonly isMultiline: boolean
  /**
   * `backslash`: escape sequences. `raw-backslash`: a backslash protects a quote but stays in the value (Python's
   * `r"…"`). `doubled-quote`: `""` is a quote (C#'s `@"…"`).
   */
  readonly escapes: 'backslash' | 'raw-backslash' | 'doubled-quote' | 'none'
  /**
   * The delimiter that starts an interpolated expression: `{`, `{{` (C#'s `$$"""`), `${`, or `$` for both `$name` and
   * `${…}`.
   */
  readonly interpolation: '{' | '{{' | '${' | '$' | undefined
}

/**
 * Returns the syntax of the string literal whose opening quote is at `offset`, or undefined if none starts there.
 * `prefix` is the word directly before the quote, such as `f` or `$@`.
 */
export function detectStringLiteralSyntax(
  language: ProgrammingLanguage,
  text: string,
  offset: number,
  prefix: string,
): StringLiteralSyntax | undefined {
  const character = text[offset]!
  if (character === '`') return getBacktickSyntax(language)
  const hasSingleQuotedStrings = language === 'python' || language === 'javascript'
  if (character !== '"' && !(character === "'" && hasSingleQuotedStrings)) return undefined

  const isTriple = language !== 'go' && language !== 'javascript' && text.startsWith(character.repeat(3), offset)
  const base: StringLiteralSyntax = {
    quote: isTriple ? character.repeat(3) : character,
    isMultiline: isTriple,
    escapes: 'backslash',
    interpolation: undefined,
  }

  switch (language) {
    case 'python':
      return getPythonSyntax(base, prefix)
    case 'kotlin':
      return { ...base, escapes: isTriple ? 'none' : 'backslash', interpolation: '$' }
    case 'scala':
      return getScalaSyntax(base, prefix)
    case 'csharp':
      return getCsharpSyntax(base, prefix)
    default:
      return base
  }
}

function getBacktickSyntax(language: ProgrammingLanguage): StringLiteralSyntax | undefined {
  if (language === 'go') return { quote: '`', isMultiline: true, escapes: 'none', interpolation: undefined }
  if (language === 'javascript') return { quote: '`', isMultiline: true, escapes: 'backslash', interpolation: '${' }
  return undefined
}

function getPythonSyntax(base: StringLiteralSyntax, prefix: string): StringLiteralSyntax {
  const flags = /^[rbuf]{1,2}$/i.test(prefix) ? prefix.toLowerCase() : ''
  return {
    ...base,
    escapes: flags.includes('r') ? 'raw-backslash' : 'backslash',
    interpolation: flags.includes('f') ? '{' : undefined,
  }
}

function getScalaSyntax(base: StringLiteralSyntax, prefix: string): StringLiteralSyntax {
  const isRaw = prefix === 'raw' || (base.isMultiline && prefix === '')
  return { ...base, escapes: isRaw ? 'none' : 'backslash', interpolation: prefix === '' ? undefined : '$' }
}

function getCsharpSyntax(base: StringLiteralSyntax, prefix: string): StringLiteralSyntax {
  const singleBrace = prefix.includes('$') ? '{' : undefined
  const interpolation = prefix.includes('$$') ? '{{' : singleBrace
  if (prefix.includes('@')) return { quote: '"', isMultiline: true, escapes: 'doubled-quote', interpolation }
  return { ...base, escapes: base.isMultiline ? 'none' : 'backslash', interpolation }
}
