/** The names that a Python or JavaScript file imports, each with its module. */
import { memoize } from '../../cache/memoize.ts'
import { type Code, getText, joinTokens, readString } from './call-arguments.ts'
import type { ProgrammingLanguage } from './languages.ts'

/** For each name, the modules that it may stand for, as paths without an extension: `./db`, `app/db`. */
export type ImportedNames = ReadonlyMap<string, readonly string[]>

const maxImportTokens = 100

function listWords(code: Code, first: number, end: number): readonly string[] {
  return code.tokens.slice(first, end).flatMap(({ kind, text }) => (kind === 'word' ? text : []))
}

/** `..app.db` becomes `./../app/db`. */
function toPythonPath(module: string): string {
  const dots = module.search(/[^.]|$/)
  const folders = dots === 0 ? [] : ['.', ...Array<string>(dots - 1).fill('..')]
  return [...folders, ...module.slice(dots).split('.')].filter(Boolean).join('/')
}

const readPythonImports = memoize((code: Code): ImportedNames => {
  const names = new Map<string, readonly string[]>()
  for (const [first, { text, startsLine }] of code.tokens.entries()) {
    if (!startsLine || (text !== 'from' && text !== 'import')) continue
    const continues = (index: number) =>
      code.tokens[index]?.startsLine === false || getText(code, index) === ')' || code.enclosing[index]! > first
    let end = first + 1
    while (end < first + maxImportTokens && continues(end)) end++
    const keyword = code.tokens.slice(first, end).findIndex(token => token.text === 'import') + first
    if (keyword < first) continue
    const words = listWords(code, keyword + 1, end)
    const module = text === 'from' ? toPythonPath(joinTokens(code, { first: first + 1, end: keyword })) : undefined
    const dotted = toPythonPath(
      joinTokens(code, { first: keyword + 1, end }, ' ')
        .split(/ as |,/, 1)[0]!
        .replaceAll(' ', ''),
    )
    for (const word of words) names.set(word, module ? [module, `${module}/${word}`] : [word, dotted])
  }
  return names
})

const readJavaScriptImports = memoize((code: Code): ImportedNames => {
  const names = new Map<string, readonly string[]>()
  for (const index of code.tokens.keys()) {
    const isRequired = getText(code, index - 1) === '(' && getText(code, index - 2) === 'require'
    const module = isRequired || getText(code, index - 1) === 'from' ? readString(code, index) : undefined
    if (module === undefined) continue
    const end = isRequired ? index - 2 : index - 1
    let first = end
    while (
      first > Math.max(0, end - maxImportTokens) &&
      !/^(?:import|export|const|let|var|;)$/.test(getText(code, first))
    )
      first--
    const path = module.replace(/^[@~]\//, '').replace(/\.[cm]?[jt]s$/, '')
    for (const word of listWords(code, first + 1, end)) if (!names.has(word)) names.set(word, [path])
  }
  return names
})

const noNames: ImportedNames = new Map()

/** In the other languages, a session comes from a field or a parameter, and an import does not show its origin. */
export function listImportedNames(code: Code, language: ProgrammingLanguage): ImportedNames {
  if (language === 'python') return readPythonImports(code)
  return language === 'javascript' ? readJavaScriptImports(code) : noNames
}
