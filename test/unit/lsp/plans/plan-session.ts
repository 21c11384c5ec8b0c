/** A language server on a repository in memory, with what a plan's tab asks of it. */

import { expect } from 'vitest'
import type { CodeAction, TextEdit, WorkspaceEdit } from 'vscode-languageserver'
import { TextDocument } from 'vscode-languageserver-textdocument'
import { err, ok } from '../../../../server/src/core/control-flow/result.ts'
import type { LanguageServerHost } from '../../../../server/src/lsp/host.ts'
import { type CompareResponse, compareRequest } from '../../../../server/src/lsp/protocol/custom-requests.ts'
import {
  type FillValueResponse,
  fillValueRequest,
  type PlanParams,
  type PlanResponse,
  planRequest,
} from '../../../../server/src/lsp/protocol/plan-requests.ts'
import type { Files } from '../../../support/orders-cluster.ts'
import { startLspSession } from '../lsp-session.ts'

const toHash = (index: number): string => String(index + 1).repeat(40)

function createGitHost(commits: readonly Files[]): Partial<LanguageServerHost> {
  const find = (name: string) =>
    name === 'HEAD' ? commits.length - 1 : commits.findIndex((_, index) => toHash(index).startsWith(name))
  const read = (folder: string, name: string) => {
    const files = commits[find(name)]
    return files
      ? ok(Object.entries(files).map(([path, text]) => ({ uri: `${folder}/${path}`, text })))
      : err('unknown')
  }

  return {
    readRevision: async (folder, name) => read(folder, name),
    readRevisionNow: read,
    resolveRevision: (folder, name) => ({ gitFolder: `${folder}/.git`, commit: toHash(find(name)) }),
    listCommits: (_, since) => ({
      isShallow: false,
      commits: commits
        .slice(1)
        .map((files, index) => ({
          parent: toHash(index).slice(0, 7),
          paths: Object.keys(files).filter(path => files[path] !== commits[index]![path]),
        }))
        .slice(since === undefined ? 0 : find(since))
        .toReversed(),
    }),
  }
}

export type PlanSession = Awaited<ReturnType<typeof startPlanSession>>

/** The `files` are the first commit, unless the folder has no Git. */
export async function startPlanSession(files: Files, { hasGit = true } = {}) {
  const commits = [files]
  const readUri = (uri: string): string | undefined => lsp.disk.get(uri.slice(lsp.uri('').length))
  const host: Partial<LanguageServerHost> = {
    ...(hasGit && createGitHost(commits)),
    haveSameText: (_, a, b) => readUri(a) !== undefined && readUri(a) === readUri(b),
  }
  let lsp = await startLspSession(files, { host, initializationOptions: { clientCommands: true } })

  const compare = () => lsp.request<CompareResponse>(compareRequest, hasGit ? { base: 'HEAD' } : {})
  const plan = (params: PlanParams) => lsp.request<PlanResponse>(planRequest, params)
  const read = (): Files => Object.fromEntries(lsp.disk)

  async function type(path: string, text: string): Promise<void> {
    lsp.disk.set(path, text)
    await lsp.open(path)
  }

  async function apply({ changes = {}, documentChanges = [] }: WorkspaceEdit): Promise<void> {
    const edited = documentChanges.flatMap(change =>
      'edits' in change ? [[change.textDocument.uri, change.edits as TextEdit[]] as const] : [],
    )
    // An editor changes all files at once, so the server checks them once.
    await Promise.all(
      [...Object.entries(changes), ...edited].map(([uri, edits]) => {
        const path = uri.slice(lsp.uri('').length)
        return type(path, TextDocument.applyEdits(TextDocument.create(uri, '', 1, lsp.disk.get(path) ?? ''), edits))
      }),
    )
  }

  /** Opens a tab, which asks again with the parameters of its last answer, and with its values. */
  async function openTab(first: PlanParams) {
    let response = await plan(first)
    expect(response.problem).toBeUndefined()
    let { params } = response
    const values: Record<string, string> = { ...params?.values }

    const getInput = () => JSON.stringify([read(), values, commits.length])
    let shown = { lsp, input: getInput() }

    const refresh = async () => {
      response = await plan({ ...params, values })
      params = response.params ?? params
      shown = { lsp, input: getInput() }
      return response
    }
    // Like a real tab, it acts on the page that it has, unless something has changed.
    const getPage = async () => (shown.lsp === lsp && shown.input === getInput() ? response : refresh())
    const fill = async (label: string, value: string, isPublic = false) => {
      const field = (await getPage()).page!.fields.find(({ host, key }) => `${key} ${host}` === label)!
      const request = { field, value, isPublic, plan: { ...params, values } }
      const { edit, ...answer } = await lsp.request<FillValueResponse>(fillValueRequest, request)
      if (edit) await apply(edit)
      if (answer.value !== undefined) values[field.placeholder] = answer.value
      return answer
    }
    const applyStep = async (number: number) => {
      const { next, noEdit } = await getPage()
      expect(next?.number ?? noEdit).toBe(number)
      await apply(next!.edit)
    }
    return { first: response, refresh, fill, applyStep }
  }

  async function end(): Promise<void> {
    expect(lsp.errors).toEqual([])
    await lsp.end()
  }

  await compare()
  return {
    getLsp: () => lsp,
    read,
    compare,
    plan,
    type,
    apply,
    openTab,
    end,
    countFilesWith: (text: string) => Object.values(read()).filter(own => own.includes(text)).length,
    replace: (path: string, from: string | RegExp, to: string) => type(path, read()[path]!.replace(from, to)),
    /** The comparison notices a commit only after a moment, in which a tab may ask. */
    async commit(beforeComparison?: () => Promise<unknown>) {
      commits.push(read())
      await beforeComparison?.()
      await compare()
    },
    /** Starts a new server, as a reload of the window does. A restored tab may ask before the comparison. */
    async reload(beforeComparison?: () => Promise<unknown>) {
      await end()
      lsp = await startLspSession(read(), { host, initializationOptions: { clientCommands: true } })
      await beforeComparison?.()
      await compare()
    },
    /** Lists the quick fixes at the end of the first occurrence of a text. */
    async listQuickFixes(path: string, text: string) {
      const position = TextDocument.create('', '', 1, read()[path]!).positionAt(
        read()[path]!.indexOf(text) + text.length,
      )
      const params = { textDocument: { uri: lsp.uri(path) }, range: { start: position, end: position } }
      return lsp.request<CodeAction[]>('textDocument/codeAction', { ...params, context: { diagnostics: [] } })
    },
  }
}
