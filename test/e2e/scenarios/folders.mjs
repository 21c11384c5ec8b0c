/** Several folders are one workspace. */

/** @param {import('../stage.mjs').Stage} stage in a workspace of two clusters, each a folder */
export async function twoFolders({ editor, step, whatIf, picture }) {
  const { page } = editor
  await step('two folders: both clusters are there, each by itself', async () => {
    await page.locator('.statusbar-item[id^="foretell."]', { hasText: '12 nodes' }).waitFor()
    await editor.showMap()
    await whatIf.locator('.verdict:not(.pending)').waitFor()
    await whatIf.locator('.menu.cluster > button').click()
    const clusters = whatIf.getByRole('dialog', { name: 'Clusters' }).getByRole('button')
    await clusters.first().waitFor()
    const names = await clusters.allTextContents()
    if (names.length !== 2) throw new Error(`clusters: ${names}`)

    // Both have six nodes, so the panel may open on either.
    const wasInStore = await whatIf.locator('[data-datacenter="us-west"]').isVisible()
    await clusters.filter({ hasNotText: 'shown' }).click()
    await whatIf
      .locator(`[data-datacenter="${wasInStore ? 'frankfurt' : 'us-west'}"] .quorum .dots`)
      .first()
      .waitFor()
    await picture('two-folders')
  })
}
