/** Several folders are one workspace. */

/** @param {import('../stage.mjs').Stage} stage in a workspace of two clusters, each a folder */
export async function twoFolders({ editor, step, whatIf, picture }) {
  const { page } = editor
  await step('two folders: both clusters are there, each by itself', async () => {
    await page.locator('.statusbar-item[id^="foretell."]', { hasText: '12 nodes' }).waitFor()
    await editor.showMap()
    const clusters = whatIf.getByRole('combobox', { name: 'Cluster' })
    await clusters.waitFor()
    const names = await clusters.locator('option').allTextContents()
    if (names.length !== 2) throw new Error(`clusters: ${names}`)
    await clusters.selectOption(names[1])
    await whatIf.locator('.scorecard').waitFor()
    await picture('two-folders')
  })
}
