/** Code lenses. A title that needs a simulation is computed in steps, and only on request if the client can ask. */

import type { CancellationToken, CodeLens, Command, Connection } from 'vscode-languageserver'
import type { Task } from '../core/control-flow/task.ts'
import { listCodeLenses } from '../core/editor/code-lens.ts'
import type * as editor from '../core/editor/editor-types.ts'
import type { LspRequestRunner } from './request-runner.ts'
import { createLspResolveCache } from './resolve-cache.ts'
import type { LspRequestContext } from './session-state.ts'
import { toLocations, toLspCommand, toLspRange } from './to-lsp.ts'

type Resolver = () => Task<Command>

export function registerLensHandlers(connection: Connection, runner: LspRequestRunner): void {
  const { withAnalysis, withProgress, getCapabilities, getSettings, hasClientCommands } = runner
  const cache = createLspResolveCache<CodeLens & { readonly resolver?: Resolver | undefined }>()
  const resolve = async (lens: CodeLens, handler: Resolver | undefined, token: CancellationToken): Promise<CodeLens> =>
    handler
      ? {
          ...lens,
          command: await withProgress('code lens', { title: '', command: '' }, { params: undefined, token, handler }),
        }
      : lens
  connection.onCodeLens(async (params, token) => {
    const resolvers: (Resolver | undefined)[] = []
    const items = withAnalysis<CodeLens[]>('code lens', params, [], context => {
      const found = getSettings()?.codeLenses ? listCodeLenses(context.snapshot, context.path, context.getBase()) : []
      return context
        .keepLenses(found.map(lens => ({ range: toLspRange(lens.span), lens })))
        .map(({ range, lens }, index) => {
          const { prepare } = lens
          if (!prepare) return { range, command: toCommand(lens, context, hasClientCommands()) }
          resolvers[index] = function* () {
            yield* prepare()
            return toCommand(lens, context, hasClientCommands())
          }
          return { range }
        })
    })
    if (
      resolvers.length > 0 &&
      getCapabilities()?.textDocument?.codeLens?.resolveSupport?.properties.includes('command')
    )
      return cache.defer(
        items.map((item, index) => ({ ...item, resolver: resolvers[index] })),
        ['resolver'],
      )
    const resolved: CodeLens[] = []
    for (const [index, item] of items.entries()) resolved.push(await resolve(item, resolvers[index], token))
    return resolved.filter(({ command }) => command?.title)
  })
  connection.onCodeLensResolve((lens, token) =>
    resolve(
      lens,
      runner.withFallback('code lens', undefined, () => cache.resolve(lens).resolver),
      token,
    ),
  )
}

function toCommand(
  { title, command, locations, span }: editor.CodeLens,
  { toUri, bindCommand }: LspRequestContext,
  hasClientCommands: boolean,
): Command {
  if (command) return toLspCommand(title, bindCommand(command))
  if (!locations || !hasClientCommands) return { title, command: '' }
  return {
    title,
    command: 'foretell.showPlaces',
    arguments: [toUri(span.file.path), toLspRange(span).start, toLocations(locations, toUri)],
  }
}
