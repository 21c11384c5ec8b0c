/**
 * Probes for text document requests. Each sends a request to a running server and returns true if the response is
 * correct.
 */
import type {
  CodeAction,
  CodeLens,
  CompletionItem,
  CompletionList,
  DocumentLink,
  DocumentSymbol,
  FoldingRange,
  Hover,
  InlayHint,
  LinkedEditingRanges,
  Location,
  SelectionRange,
  SemanticTokens,
  SemanticTokensDelta,
  SignatureHelp,
  TextEdit,
  WorkspaceEdit,
} from 'vscode-languageserver'
import { getPosition, type LspSession } from '../lsp-session.ts'
import { pathByFormat } from './every-format.ts'

/** Probes by feature name. The session has a file of every format; see every-format.ts. */
export type Probes = Readonly<Record<string, (lsp: LspSession) => Promise<boolean>>>

const locate = (lsp: LspSession, path: string, word: string, offset = 1) => ({
  textDocument: { uri: lsp.uri(path) },
  position: getPosition(lsp.disk.get(path)!, word, offset),
})
const selectAll = (lsp: LspSession, path: string) => ({
  textDocument: { uri: lsp.uri(path) },
  range: { start: { line: 0, character: 0 }, end: { line: 999, character: 0 } },
})
const options = { tabSize: 2, insertSpaces: true }

/** A word in each format that has hover text. */
const hoverWords = {
  'cassandra.yaml': 'num_tokens',
  rackdc: 'dc1',
  topology: 'east',
  WireGuard: 'ListenPort',
  CQL: 'LOCAL_QUORUM',
  'JVM options': 'MaxGCPauseMillis',
  'cassandra-env.sh': 'MAX_HEAP_SIZE',
  'foretell.yaml': 'seeds/too-few',
} as const

/** Text to append to the file of each format, so that completions are available at its end. */
const completionPrefixes = {
  'cassandra.yaml': 'phi_',
  rackdc: 'prefer',
  topology: '10.9.0.3=',
  WireGuard: '[Peer]\nPublicKey = ',
  CQL: 'CREATE TABLE shop.new (id ',
  'JVM options': '-XX:MaxGC',
  'cassandra-env.sh': 'HEAP_',
  'foretell.yaml': 'ru',
} as const

type Format = keyof typeof pathByFormat
const checkEveryFormat = async (probe: (path: string, format: Format) => Promise<boolean>) => {
  for (const [format, path] of Object.entries(pathByFormat)) if (!(await probe(path, format as Format))) return false
  return true
}

async function requestCompletions(lsp: LspSession, path: string, text: string): Promise<CompletionList> {
  const original = lsp.disk.get(path)!
  await lsp.open(path, original + text)
  const lines = (original + text).split('\n')
  const list = await lsp.request<CompletionList>('textDocument/completion', {
    textDocument: { uri: lsp.uri(path) },
    position: { line: lines.length - 1, character: lines.at(-1)!.length },
  })
  await lsp.close(path)
  return list
}

export const documentProbes: Probes = {
  'textDocument/hover': lsp =>
    checkEveryFormat(async (path, format) => {
      const hover = await lsp.request<Hover | null>('textDocument/hover', locate(lsp, path, hoverWords[format]))
      return hover !== null
    }),
  'textDocument/completion': lsp =>
    checkEveryFormat(
      async (path, format) => (await requestCompletions(lsp, path, completionPrefixes[format])).items.length > 0,
    ),
  'completionItem/resolve': async lsp => {
    const { items } = await requestCompletions(lsp, pathByFormat['cassandra.yaml'], '')
    const [first] = items
    const resolved = await lsp.request<CompletionItem>('completionItem/resolve', first!)
    return JSON.stringify(items).length < 20_000 && !first!.documentation && resolved.documentation !== undefined
  },
  'textDocument/signatureHelp': async lsp =>
    (await lsp.request<SignatureHelp | null>('textDocument/signatureHelp', locate(lsp, 'schema.cql', "'dc1'"))) !==
    null,
  'textDocument/declaration': async lsp =>
    (await lsp.request<Location[]>('textDocument/declaration', locate(lsp, 'schema.cql', 'dc1'))).length > 0,
  'textDocument/definition': async lsp =>
    (await lsp.request<Location[]>('textDocument/definition', locate(lsp, 'schema.cql', 'dc1'))).length > 0,
  'textDocument/references': async lsp => {
    const params = locate(lsp, pathByFormat.rackdc, 'dc1')
    const countReferences = async (includeDeclaration: boolean) =>
      (await lsp.request<Location[]>('textDocument/references', { ...params, context: { includeDeclaration } })).length
    const [total, usages] = [await countReferences(true), await countReferences(false)]
    return usages > 0 && usages < total
  },
  'textDocument/documentHighlight': async lsp =>
    (await lsp.request<unknown[]>('textDocument/documentHighlight', locate(lsp, 'schema.cql', 'shop'))).length > 1,
  'textDocument/documentSymbol': lsp =>
    checkEveryFormat(
      async path =>
        (await lsp.request<DocumentSymbol[]>('textDocument/documentSymbol', selectAll(lsp, path))).length > 0,
    ),
  'textDocument/codeAction': async lsp => (await requestActions(lsp)).length > 0,
  'codeAction/resolve': async lsp => {
    const action = (await requestActions(lsp)).find(({ data }) => data !== undefined)!
    // An edit is given only for the text that it was computed for.
    const path = await openWithOldName(lsp)
    const { edit } = await lsp.request<CodeAction>('codeAction/resolve', action)
    await lsp.close(path)
    return !action.edit && edit !== undefined
  },
  'source.fixAll': async lsp => (await requestActions(lsp, ['source.fixAll'])).length === 1,
  'textDocument/codeLens': async lsp => (await requestLenses(lsp)).length > 0,
  'textDocument/documentLink': async lsp =>
    (await lsp.request<DocumentLink[]>('textDocument/documentLink', selectAll(lsp, 'foretell.yaml'))).length > 0,
  'textDocument/formatting': async lsp => {
    const isReformatted = async (path: string, text: string) => {
      await lsp.open(path, text)
      const edits = await lsp.request<TextEdit[]>('textDocument/formatting', { ...selectAll(lsp, path), options })
      await lsp.close(path)
      return edits.length > 0
    }
    return (
      (await isReformatted(pathByFormat.CQL, "create keyspace a with replication={'class':'SimpleStrategy'};")) &&
      (await isReformatted(pathByFormat.rackdc, 'dc = dc1\n')) &&
      (await isReformatted(pathByFormat.WireGuard, '[Interface]\nListenPort=51820\n'))
    )
  },
  'textDocument/rangeFormatting, rangesFormatting': async lsp => {
    await lsp.open(pathByFormat.rackdc, 'dc = dc1\nrack = r1\n')
    const { textDocument } = selectAll(lsp, pathByFormat.rackdc)
    const range = { start: { line: 0, character: 0 }, end: { line: 0, character: 2 } }
    const singleRangeEdits = await lsp.request<TextEdit[]>('textDocument/rangeFormatting', {
      textDocument,
      range,
      options,
    })
    const params = { textDocument, ranges: [range, range], options }
    const multiRangeEdits = await lsp.request<TextEdit[]>('textDocument/rangesFormatting', params)
    await lsp.close(pathByFormat.rackdc)
    return singleRangeEdits.length === 1 && multiRangeEdits.length === 1
  },
  'textDocument/onTypeFormatting': async lsp => {
    const text = "create keyspace a with replication = {'class':'SimpleStrategy','replication_factor':1};"
    await lsp.open('new.cql', text)
    const { textDocument } = selectAll(lsp, 'new.cql')
    const params = { textDocument, position: { line: 0, character: text.length }, ch: ';', options }
    const edits = await lsp.request<TextEdit[]>('textDocument/onTypeFormatting', params)
    await lsp.close('new.cql')
    return edits.length === 1
  },
  'textDocument/rename': async lsp => {
    const params = { ...locate(lsp, 'schema.cql', 'shop'), newName: 'store' }
    return (await lsp.request<WorkspaceEdit | null>('textDocument/rename', params)) !== null
  },
  'textDocument/prepareRename': async lsp =>
    (await lsp.request('textDocument/prepareRename', locate(lsp, 'schema.cql', 'shop'))) !== null,
  'textDocument/linkedEditingRange': async lsp => {
    const linked = await lsp.request<LinkedEditingRanges | null>(
      'textDocument/linkedEditingRange',
      locate(lsp, 'schema.cql', 'day date'),
    )
    return linked?.ranges.length === 2
  },
  'textDocument/foldingRange': async lsp => {
    for (const path of [
      pathByFormat['cassandra.yaml'],
      pathByFormat.topology,
      pathByFormat.WireGuard,
      pathByFormat.CQL,
      'foretell.yaml',
    ])
      if (!(await lsp.request<FoldingRange[] | null>('textDocument/foldingRange', selectAll(lsp, path)))?.length)
        return false
    return true
  },
  'textDocument/selectionRange': lsp =>
    checkEveryFormat(async (path, format) => {
      const { textDocument, position } = locate(lsp, path, hoverWords[format])
      const params = { textDocument, positions: [position] }
      const [range] = await lsp.request<SelectionRange[]>('textDocument/selectionRange', params)
      return range?.parent !== undefined
    }),
  'textDocument/semanticTokens/full': lsp =>
    checkEveryFormat(
      async path =>
        (await lsp.request<SemanticTokens>('textDocument/semanticTokens/full', selectAll(lsp, path))).data.length > 0,
    ),
  'textDocument/semanticTokens/full/delta, range': async lsp => {
    const params = selectAll(lsp, 'schema.cql')
    const { data, resultId } = await lsp.request<SemanticTokens>('textDocument/semanticTokens/full', params)
    await lsp.open('schema.cql', `${lsp.disk.get('schema.cql')}USE shop;\n`)
    const deltaParams = { ...params, previousResultId: resultId }
    const { edits } = await lsp.request<SemanticTokensDelta>('textDocument/semanticTokens/full/delta', deltaParams)
    await lsp.close('schema.cql')
    const rangeParams = { ...params, range: { start: { line: 0, character: 0 }, end: { line: 0, character: 1 } } }
    const partial = await lsp.request<SemanticTokens>('textDocument/semanticTokens/range', rangeParams)
    return (
      edits.length === 1 && edits[0]!.deleteCount === 0 && partial.data.length > 0 && partial.data.length < data.length
    )
  },
  'textDocument/inlayHint': async lsp => (await requestHints(lsp)).length > 0,
  'inlayHint/resolve': async lsp => {
    const hints = await requestHints(lsp)
    const resolved = await Promise.all(hints.map(hint => lsp.request<InlayHint>('inlayHint/resolve', hint)))
    return hints.every(({ tooltip }) => !tooltip) && resolved.some(({ tooltip }) => tooltip !== undefined)
  },
}

async function openWithOldName(lsp: LspSession): Promise<string> {
  const path = pathByFormat['cassandra.yaml']
  await lsp.open(path, `${lsp.disk.get(path)}max_hint_window_in_ms: 10800000\n`)
  return path
}

/** Requests the code actions for a file that has a deprecated setting name. */
async function requestActions(lsp: LspSession, only?: readonly string[]): Promise<CodeAction[]> {
  const path = await openWithOldName(lsp)
  const actions = await lsp.request<CodeAction[]>('textDocument/codeAction', {
    ...selectAll(lsp, path),
    context: { diagnostics: [], ...(only ? { only } : {}) },
  })
  await lsp.close(path)
  return actions
}

const requestLenses = (lsp: LspSession) =>
  lsp.request<CodeLens[]>('textDocument/codeLens', selectAll(lsp, pathByFormat.CQL))
const requestHints = (lsp: LspSession) =>
  lsp.request<InlayHint[]>('textDocument/inlayHint', selectAll(lsp, pathByFormat.WireGuard))
