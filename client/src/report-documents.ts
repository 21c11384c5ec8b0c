/**
 * Shows Markdown reports in webview panels with their own titles.
 *
 * The panels use the editor's Markdown renderer and styles, so the text is selectable, searchable, themed and
 * accessible to screen readers. The built-in preview is not used, because it puts "Preview" before each title and comes
 * back empty after a reload.
 */
import * as vscode from 'vscode'

const scheme = 'foretell-report'

export interface MarkdownReportViewer extends vscode.Disposable {
  /** Shows a report under a title. Replaces an open report with the same title. */
  show(title: string, markdown: string): Promise<void>
}

export function createReportDocuments(extensionUri: vscode.Uri): MarkdownReportViewer {
  const panelsByTitle = new Map<string, vscode.WebviewPanel>()
  const fallback = createPlainTextDocuments()
  return {
    async show(title, markdown) {
      if (!findStyleFolder()) return fallback.show(title, markdown)
      const panel = panelsByTitle.get(title) ?? createReportPanel(title, extensionUri)
      if (!panelsByTitle.has(title)) {
        panelsByTitle.set(title, panel)
        panel.onDidDispose(() => panelsByTitle.delete(title))
      }
      panel.reveal()
      // The panel appears at once, but its content has to wait until the editor has started the Markdown extension.
      const html = await vscode.commands.executeCommand<string>('markdown.api.render', markdown)
      if (panelsByTitle.get(title) === panel) panel.webview.html = renderReportHtml(panel.webview, title, html)
    },
    dispose() {
      for (const panel of panelsByTitle.values()) panel.dispose()
      fallback.dispose()
    },
  }
}

/**
 * Finds the folder with the Markdown extension's style sheets. Returns undefined if the editor lacks that extension.
 */
const findStyleFolder = () => {
  const markdown = vscode.extensions.getExtension('vscode.markdown-language-features')
  return markdown && vscode.Uri.joinPath(markdown.extensionUri, 'media')
}

function createReportPanel(title: string, extensionUri: vscode.Uri): vscode.WebviewPanel {
  const styles = findStyleFolder()
  const panel = vscode.window.createWebviewPanel('foretell.report', title, vscode.ViewColumn.Active, {
    enableFindWidget: true,
    enableCommandUris: ['foretell.showPlaces'],
    localResourceRoots: styles ? [styles] : [],
  })
  panel.iconPath = vscode.Uri.joinPath(extensionUri, 'docs/images/icon.png')
  return panel
}

function renderReportHtml(webview: vscode.Webview, title: string, html: string): string {
  const folder = findStyleFolder()
  const styles = folder ? ['markdown.css', 'highlight.css'].map(name => vscode.Uri.joinPath(folder, name)) : []
  const links = styles.map(uri => `<link rel="stylesheet" href="${webview.asWebviewUri(uri)}">`).join('\n')
  return `<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src ${webview.cspSource}">
<meta name="viewport" content="width=device-width, initial-scale=1">
${links}
<title>${title.replaceAll('&', '&amp;').replaceAll('<', '&lt;')}</title>
</head>
<body class="vscode-body"><main>${html}</main></body>
</html>`
}

/** Creates the fallback that shows the Markdown source, which is readable enough. */
function createPlainTextDocuments(): MarkdownReportViewer {
  const texts = new Map<string, string>()
  const changed = new vscode.EventEmitter<vscode.Uri>()
  const registration = vscode.workspace.registerTextDocumentContentProvider(scheme, {
    onDidChange: changed.event,
    provideTextDocumentContent: uri =>
      texts.get(uri.path) ?? 'This report is no longer available. Run the command again.',
  })
  return {
    async show(title, markdown) {
      const uri = vscode.Uri.from({ scheme, path: `/${title.replaceAll('/', '-')}` })
      texts.set(uri.path, markdown)
      changed.fire(uri)
      await vscode.window.showTextDocument(uri, { preview: true })
    },
    dispose() {
      registration.dispose()
      changed.dispose()
    },
  }
}
