/**
 * The same extension in the browser's extension host: the server is a web worker, and files come through the editor.
 */

/** @param {import('../stage.mjs').Stage} stage started with `remote.extensionKind` web for the extension */
export async function webHost({ editor, step, picture, whatIf }) {
  const { page, runCommand, openFile } = editor
  await step('in the browser: the worker starts, and files are read through the editor', async () => {
    await page.locator('.statusbar-item[id^="foretell."]', { hasText: '6 nodes in 2 datacenters' }).waitFor()
    await openFile('schema.cql')
    await runCommand('Problems: Focus on Problems View')
    await page.locator('.markers-panel-container .monaco-list-row', { hasText: 'frankfrt' }).first().waitFor()
    await runCommand('View: Toggle Panel Visibility')
    const workers = page.workers().map(worker => worker.url())
    if (!workers.some(url => /extensionHostWorker|blob:|web\/server/.test(url)))
      throw new Error(`no worker runs: ${workers}`)
  })
  await step('in the browser: the map is shown, and a datacenter is lost', async () => {
    await editor.showMap()
    await whatIf.getByRole('button', { name: /^datacenter frankfurt/ }).click()
    await whatIf.locator('.verdict', { hasText: 'With frankfurt down' }).waitFor()
    await picture('web-host')
  })
  await step('in the browser: the server is started again', async () => {
    await runCommand('Foretell: Restart Server')
    await page.locator('.statusbar-item[id^="foretell."]', { hasText: '6 nodes in 2 datacenters' }).waitFor()
  })
}
