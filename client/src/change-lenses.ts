/** Lenses and quick fixes on the edited lines of a comparison: what running nodes make of them, and *Restore*. */
import * as vscode from 'vscode'
import type { BaseLanguageClient } from 'vscode-languageclient'
import { rangeOf } from './cluster-tree.ts'
import type { ComparedLine } from './server-requests.ts'

const applyFix = 'foretell.applyChangeFix'
type LineFix = ComparedLine['fixes'][number]

export function createChangeLenses(client: BaseLanguageClient) {
  const changed = new vscode.EventEmitter<void>()
  let lines: readonly ComparedLine[] = []
  /** Of the open documents when the lines were asked for: an edit fits that text alone. */
  let versions: ReadonlyMap<string, number> = new Map()
  const isOf = (document: vscode.TextDocument, uri: string) =>
    vscode.Uri.parse(uri).toString() === document.uri.toString()
  const isAsAsked = ({ uri, version }: vscode.TextDocument) => version === (versions.get(uri.toString()) ?? 1)
  const linesIn = (document: vscode.TextDocument) =>
    isAsAsked(document) ? lines.filter(({ uri }) => isOf(document, uri)) : []
  const commandOf = (fix: LineFix) => ({ title: fix.title, command: applyFix, arguments: [fix] })
  const apply = async (fix: LineFix) => {
    const touched = Object.keys(fix.edit.changes ?? {})
    const open = vscode.workspace.textDocuments.filter(document => touched.some(uri => isOf(document, uri)))
    const isOffered = lines.some(({ fixes }) => fixes.some(one => JSON.stringify(one) === JSON.stringify(fix)))
    if (isOffered && open.every(isAsAsked))
      await vscode.workspace.applyEdit(await client.protocol2CodeConverter.asWorkspaceEdit(fix.edit))
  }
  const parts = vscode.Disposable.from(
    changed,
    vscode.commands.registerCommand(applyFix, apply),
    vscode.languages.registerCodeLensProvider('*', {
      onDidChangeCodeLenses: changed.event,
      provideCodeLenses: document =>
        linesIn(document).flatMap(line =>
          [
            { title: line.title, command: 'foretell.explainRule', arguments: [line.rule] },
            ...line.fixes.map(commandOf),
          ].map(command => new vscode.CodeLens(rangeOf(line), command)),
        ),
    }),
    vscode.languages.registerCodeActionsProvider('*', {
      provideCodeActions: (document, range) =>
        linesIn(document)
          .flatMap(line => (rangeOf(line).intersection(range) ? line.fixes : []))
          .map(fix => ({ title: fix.title, kind: vscode.CodeActionKind.QuickFix, command: commandOf(fix) })),
    }),
  )
  return {
    show(now: readonly ComparedLine[], askedAt: ReadonlyMap<string, number>) {
      lines = now
      versions = askedAt
      changed.fire()
    },
    dispose: () => parts.dispose(),
  }
}
