/** Saves the what-if page as a standalone HTML file that embeds its styles, script and results. */
import * as vscode from 'vscode'
import { packJson } from '../../server/src/core/collections/pack-json.ts'
import type { SavedWhatIfPage } from '../panel/messages.ts'

export async function saveWhatIfPage(
  extensionUri: vscode.Uri,
  maps: SavedWhatIfPage['clusters'],
  now: SavedWhatIfPage['now'],
): Promise<void> {
  const folder = vscode.workspace.workspaceFolders?.[0]?.uri
  const target = await vscode.window.showSaveDialog({
    filters: { 'Web page': ['html'] },
    title: 'Save the simulation as an HTML file',
    ...(folder ? { defaultUri: vscode.Uri.joinPath(folder, 'what-if.html') } : {}),
  })
  if (!target) return

  const readAsset = async (name: string) =>
    new TextDecoder().decode(await vscode.workspace.fs.readFile(vscode.Uri.joinPath(extensionUri, 'dist/panel', name)))
  const [style, script] = [await readAsset('what-if.css'), await readAsset('what-if.js')]

  const today = new Date().toISOString().slice(0, 10)

  // The page is for others, and a URI shows the folders of this machine.
  const clusters = maps
    .filter(({ cluster }) => cluster === now.cluster)
    .map(map => ({ ...map, brokenTunnels: (map.brokenTunnels ?? []).map(({ uri: _, ...tunnel }) => tunnel) }))
  const statements = now.answer?.statements?.map(({ uri: _, ...statement }) => statement)
  const faults = now.answer?.faults?.map(fault => ({
    ...fault,
    places: fault.places.map(({ uri: _, ...place }) => place),
  }))
  const answer = now.answer && { ...now.answer, ...(statements && { statements }), ...(faults && { faults }) }
  const shown = { ...now, answer, document: undefined, savedOn: today }
  const saved: SavedWhatIfPage = { clusters, now: shown, answers: answer ? [answer] : [] }

  const data = packJson(saved)
  await vscode.workspace.fs.writeFile(target, new TextEncoder().encode(renderStandaloneHtml(style, script, data)))

  const openAction = 'Open'
  const action = await vscode.window.showInformationMessage(
    'The simulation was saved. You can open the file in any browser.',
    openAction,
  )
  if (action === openAction) await vscode.env.openExternal(target)
}

/** Renders the file. The data is escaped, so that text from the user's files cannot close the enclosing element. */
function renderStandaloneHtml(style: string, script: string, data: object): string {
  const json = JSON.stringify(data).replaceAll('<', '\\u003c')
  return `<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>What if…</title>
<style>${style}</style>
</head>
<body><main aria-label="What if"></main>
<script type="application/json" id="saved">${json}</script>
<script>${script.replaceAll('</script', '<\\/script')}</script>
</body>
</html>
`
}
