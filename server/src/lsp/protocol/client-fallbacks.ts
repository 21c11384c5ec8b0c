/**
 * Converts responses to their older forms for clients that do not announce the newer ones. Optional fields need no
 * conversion, because clients ignore fields that they do not know.
 */
import {
  type ClientCapabilities,
  type CodeAction,
  Command,
  type DocumentSymbol,
  type MarkupContent,
  MarkupKind,
  type SignatureHelp,
  type SymbolInformation,
  SymbolKind,
} from 'vscode-languageserver'

/** The server command that applies its argument, a `WorkspaceEdit`. */
export const applyEditCommand = 'foretell.applyEdit'

export function supportsCodeActionLiterals(capabilities: ClientCapabilities | undefined): boolean {
  return capabilities?.textDocument?.codeAction?.codeActionLiteralSupport !== undefined
}

export function toCodeActionCommands(actions: readonly CodeAction[]): Command[] {
  return actions.map(({ title, edit, command }) => command ?? Command.create(title, applyEditCommand, edit))
}

/** A client that lists no kinds knows only those up to `Array`. */
export function toSupportedSymbolKind(kind: SymbolKind, supported: readonly SymbolKind[] | undefined): SymbolKind {
  return supported !== undefined || kind <= SymbolKind.Array ? kind : SymbolKind.Class
}

export function toSupportedDocumentSymbols(
  symbols: readonly DocumentSymbol[],
  uri: string,
  capabilities: ClientCapabilities | undefined,
): DocumentSymbol[] | SymbolInformation[] {
  const support = capabilities?.textDocument?.documentSymbol
  const convertKinds = (symbol: DocumentSymbol): DocumentSymbol => ({
    ...symbol,
    kind: toSupportedSymbolKind(symbol.kind, support?.symbolKind?.valueSet),
    children: (symbol.children ?? []).map(convertKinds),
  })
  const flatten = ({ name, kind, range, children = [] }: DocumentSymbol, parent?: string): SymbolInformation[] => [
    { name, kind, location: { uri, range }, ...(parent === undefined ? {} : { containerName: parent }) },
    ...children.flatMap(child => flatten(child, name)),
  ]
  const converted = symbols.map(convertKinds)
  return support?.hierarchicalDocumentSymbolSupport ? converted : converted.flatMap(symbol => flatten(symbol))
}

/** Labels Markdown as plain text if the client lists its formats and Markdown is not one of them. */
export function toSupportedMarkup(markdown: string, formats: readonly MarkupKind[] | undefined): MarkupContent {
  const kind = formats?.includes(MarkupKind.Markdown) === false ? MarkupKind.PlainText : MarkupKind.Markdown
  return { kind, value: markdown }
}

/** Replaces the offsets of each parameter with its text, unless the client supports offsets. */
export function toSupportedSignatureHelp(
  help: SignatureHelp,
  capabilities: ClientCapabilities | undefined,
): SignatureHelp {
  if (capabilities?.textDocument?.signatureHelp?.signatureInformation?.parameterInformation?.labelOffsetSupport)
    return help
  const signatures = help.signatures.map(signature => ({
    ...signature,
    parameters: (signature.parameters ?? []).map(parameter => ({
      ...parameter,
      label: typeof parameter.label === 'string' ? parameter.label : signature.label.slice(...parameter.label),
    })),
  }))
  return { ...help, signatures }
}
