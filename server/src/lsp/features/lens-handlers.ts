/** Code lenses. A title that needs a simulation is computed in steps, and only on request if the client can ask. */

import {
  type CancellationToken,
  type CodeLens,
  type Command,
  type Connection,
  LSPErrorCodes,
  ResponseError,
} from 'vscode-languageserver'
import type { Task } from '../../core/control-flow/task.ts'
import { listCodeLenses } from '../../core/editor/code-lens.ts'
import type * as editor from '../../core/editor/editor-types.ts'
import { toLocations, toLspCommand, toLspRange } from '../protocol/to-lsp.ts'
import type { LspRequestRunner } from '../requests/request-runner.ts'
import { createLspResolveCache } from '../requests/resolve-cache.ts'
import type { LspRequestContext } from '../session/session-state.ts'

type Resolver = () => Task<Command>

interface ListedLens {
  readonly item: CodeLens
  readonly resolver?: Resolver
  readonly isShown?: editor.CodeLens['isShown']
}

/** A listed lens cannot be withdrawn, and editors show one without a title as an empty line. */
const failedCommand: Command = { title: 'Foretell failed here. See its log', command: '' }

export function registerLensHandlers(connection: Connection, runner: LspRequestRunner): void {
  const { withAnalysis, withProgress, getCapabilities, getSettings, hasClientCommands } = runner
  const cache = createLspResolveCache<CodeLens & { readonly resolver?: Resolver | undefined }>()
  const run = <A>(handler: () => Task<A>, fallback: A, token: CancellationToken) =>
    withProgress('code lens', fallback, { params: undefined, token, handler })
  const resolve = async (
    lens: CodeLens,
    resolver: Resolver | undefined,
    token: CancellationToken,
  ): Promise<CodeLens> => (resolver ? { ...lens, command: await run(resolver, failedCommand, token) } : lens)

  connection.onCodeLens(async (params, token) => {
    // Only the items are returned, because the runner converts the positions in its result.
    const tasks: Omit<ListedLens, 'item'>[] = []
    const items = withAnalysis<CodeLens[]>('code lens', params, [], context => {
      const found = getSettings()?.codeLenses ? listCodeLenses(context.snapshot, context.path, context.getBase()) : []
      return context.keepLenses(found.map(lens => ({ range: toLspRange(lens.span), lens }))).map(({ range, lens }) => {
        const { prepare, isShown } = lens
        const getCommand = () => toCommand(lens, context, hasClientCommands())
        function* resolver(): Task<Command> {
          yield* prepare!()
          return getCommand()
        }
        tasks.push({ isShown, ...(prepare && { resolver }) })
        return prepare ? { range } : { range, command: getCommand() }
      })
    })

    const shown: ListedLens[] = []
    for (const [index, item] of items.entries()) {
      const { isShown } = tasks[index]!
      if (!isShown || (await run(isShown, false, token))) shown.push({ item, ...tasks[index] })
    }

    const canDefer = getCapabilities()?.textDocument?.codeLens?.resolveSupport?.properties.includes('command')
    if (canDefer && shown.some(({ resolver }) => resolver))
      return cache.defer(
        shown.map(({ item, resolver }) => ({ ...item, resolver })),
        ['resolver'],
      )
    const resolved: CodeLens[] = []
    for (const { item, resolver } of shown) resolved.push(await resolve(item, resolver, token))
    return resolved
  })

  connection.onCodeLensResolve((lens, token) => {
    const resolver = runner.withFallback('code lens', undefined, () => cache.resolve(lens).resolver)
    if (!resolver && !lens.command) throw new ResponseError(LSPErrorCodes.ContentModified, 'The lens is outdated.')
    return resolve(lens, resolver, token)
  })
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
