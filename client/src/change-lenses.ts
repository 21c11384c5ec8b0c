/** Code lenses on the changed lines of a comparison: the effect on running nodes, its plan, and reverts. */

import * as vscode from 'vscode'
import type { BaseLanguageClient } from 'vscode-languageclient'
import { applyEdit } from './apply-edit.ts'
import { toVsCodeRange } from './cluster-tree.ts'
import type { ChangeLensItem } from './server-requests.ts'

const applyFixCommand = 'foretell.applyChangeFix'
type LineFix = ChangeLensItem['fixes'][number]

const toMainCommand = ({ title, rule, plan }: ChangeLensItem): vscode.Command =>
  plan
    ? { title, command: 'foretell.openPlan', arguments: [plan] }
    : { title, command: 'foretell.explainRule', arguments: [rule] }

export function createChangeLensProvider(client: BaseLanguageClient) {
  const changed = new vscode.EventEmitter<void>()
  let lines: readonly ChangeLensItem[] = []

  const hasUri = (document: vscode.TextDocument, uri: string) =>
    vscode.Uri.parse(uri).toString() === document.uri.toString()
  const getLines = (document: vscode.TextDocument) => lines.filter(({ uri }) => hasUri(document, uri))
  const toCommand = (fix: LineFix) => ({ title: fix.title, command: applyFixCommand, arguments: [fix] })

  const disposables = vscode.Disposable.from(
    changed,
    vscode.commands.registerCommand(applyFixCommand, ({ edit }: LineFix) => applyEdit(client, edit)),
    vscode.languages.registerCodeLensProvider('*', {
      onDidChangeCodeLenses: changed.event,
      provideCodeLenses: document =>
        // A line shows its effect, and a fix if there is room. They stay until the next result.
        getLines(document).flatMap(line =>
          [toMainCommand(line), ...line.fixes.map(toCommand)]
            .slice(0, line.room)
            .map(command => new vscode.CodeLens(toVsCodeRange(line), command)),
        ),
    }),
  )

  return {
    show(newLines: readonly ChangeLensItem[]) {
      lines = newLines
      changed.fire()
    },
    dispose: () => disposables.dispose(),
  }
}
