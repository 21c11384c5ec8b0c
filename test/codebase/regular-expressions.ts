/**
 * Collects every regular expression in Foretell: literals by parsing the source, and constructed expressions by
 * intercepting `RegExp` while the modules load.
 */
import { parseSync, Visitor } from 'oxc-parser'
import { productFiles, readSource } from '../support/source-files.ts'

/** Returns the regular expression literals in a source file, each as `/pattern/flags`. */
export function listRegexLiterals(path: string): readonly string[] {
  const literals: string[] = []
  const visitor = new Visitor({
    Literal(node) {
      if ('regex' in node) literals.push(`/${node.regex.pattern}/${node.regex.flags}`)
    },
  })
  visitor.visit(parseSync(path, readSource(path)).program)
  return literals
}

/** Finds the `RegExp` calls inside the functions of a source file, where untrusted text could get into the pattern. */
export function findRegExpCallsInFunctions(path: string): readonly string[] {
  const { program } = parseSync(path, readSource(path))
  const calls: string[] = []
  let depth = 0
  const enter = () => {
    depth++
  }
  const leave = () => {
    depth--
  }
  const visitCall = ({ callee, start }: { readonly callee: { readonly type: string }; readonly start: number }) => {
    const isRegExpCall =
      callee.type === 'Identifier' && (callee as unknown as { readonly name: string }).name === 'RegExp'
    if (isRegExpCall && depth > 0) calls.push(`${path}: ${readSource(path).slice(start).split('\n')[0]}`)
  }
  new Visitor({
    FunctionDeclaration: enter,
    'FunctionDeclaration:exit': leave,
    FunctionExpression: enter,
    'FunctionExpression:exit': leave,
    ArrowFunctionExpression: enter,
    'ArrowFunctionExpression:exit': leave,
    NewExpression: visitCall,
    CallExpression: visitCall,
  }).visit(program)
  return calls
}

/** Returns the expressions that are constructed while the CLI and the language server load. */
async function collectConstructedRegexes(): Promise<readonly string[]> {
  const OriginalRegExp = globalThis.RegExp
  const expressions: string[] = []
  globalThis.RegExp = new Proxy(OriginalRegExp, {
    construct(target, args: [string, string?]) {
      const regex = new target(...args)
      if (new Error().stack?.split('\n')[2]?.includes('/server/src/'))
        expressions.push(`/${regex.source}/${regex.flags}`)
      return regex
    },
  })
  try {
    await import('../../server/src/cli/main.ts')
    await import('../../server/src/lsp/serve.ts')
  } finally {
    globalThis.RegExp = OriginalRegExp
  }
  return expressions
}

export async function collectRegularExpressions(): Promise<readonly string[]> {
  return [...new Set([...productFiles.flatMap(listRegexLiterals), ...(await collectConstructedRegexes())])].sort()
}
