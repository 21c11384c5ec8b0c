/** Opens a lesson from an empty folder, from the list that also has the samples. */

/** @param {import('../stage.mjs').Stage} stage */
export async function course({ editor, folder, step, picture }) {
  const { page, runCommand, quickInput, pickFolder } = editor
  await step('a lesson is copied, opened in a new window, and analyzed there', async () => {
    await runCommand('Foretell: Open a Sample Cluster or Lesson…')
    await quickInput.getByText('Select a cluster to copy').waitFor()
    await editor.typeInPalette('single seed')
    const lesson = quickInput.locator('.monaco-list-row', { hasText: 'A single seed' })
    await lesson.waitFor()
    await picture('lessons')
    await lesson.click()
    const [window] = await Promise.all([
      page.context().waitForEvent('page', { timeout: 90_000 }),
      pickFolder(folder, 'lessons', 'Copy Here'),
    ])
    try {
      await window.locator('.statusbar-item[id^="foretell."]', { hasText: '3 nodes' }).waitFor({ timeout: 90_000 })
    } finally {
      await window.close()
    }
  })
}
