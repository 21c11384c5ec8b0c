/**
 * An operator opens a broken cluster, reads what is wrong, asks what a keyspace survives, and loses a rack.
 */

/** @param {import('../stage.mjs').Stage} stage */
export async function brokenCluster({ editor, step, picture, whatIf, verdict }) {
  const { page, runCommand, openFile, quickInput, typeInPalette, word, clickWord } = editor
  const markers = page.locator('.markers-panel-container')
  const problem = text => markers.locator('.monaco-list-row', { hasText: text }).first()
  const button = name => whatIf.getByRole('button', { name, exact: true })
  const reset = async () => {
    await button('Reset').click()
    await verdict('warn', 'Node fra3 will not start again')
  }

  await step('the extension starts on the folder', async () => {
    await page.locator('.statusbar-item[id^="foretell."]', { hasText: '6 nodes in 2 datacenters' }).waitFor()
  })

  await step('problems of files that nobody opened are in the Problems panel', async () => {
    await openFile('frankfurt/fra3/cassandra.yaml')
    await runCommand('Problems: Focus on Problems View')
    await problem('phi_convict_treshold').waitFor()
    await problem('frankfrt').waitFor()
    await picture('problems')
  })

  await step('an edit is judged while it is typed', async () => {
    await openFile('frankfurt/fra3/cassandra.yaml')
    await clickWord('phi_convict_treshold')
    await page.keyboard.press('F8')
    await page.locator('.zone-widget .marker-widget').waitFor()
    await picture('finding')
    await page.keyboard.press('Escape')
  })

  await step('a fix is offered, and the finding goes when it is taken', async () => {
    await clickWord('phi_convict_treshold')
    await editor.openQuickFix('phi_convict_threshold')
    await picture('quick-fix')
    await page.keyboard.press('Enter')
    await word('phi_convict_threshold').waitFor()
    await problem('phi_convict_treshold').waitFor({ state: 'detached' })
    await page.keyboard.press('Control+S')
  })

  await step('a WireGuard file is coloured and judged against its network', async () => {
    await openFile('frankfurt/fra3/wg0.conf')
    await page.locator('.statusbar-item', { hasText: 'WireGuard' }).waitFor()
    await problem('MTU of host fra3').waitFor()
    await picture('wireguard')
  })

  await step('the hover of a finding adds the help to its headline', async () => {
    await editor.goTo('5:8')
    await runCommand('Show or Focus Hover')
    await page
      .locator('.monaco-hover', { hasText: /Help: Set MTU = 1420/ })
      .first()
      .waitFor()
    await picture('help')
    await page.keyboard.press('Escape')
  })

  await step('the rule id of a finding opens the bundled page of the rule', async () => {
    await problem('MTU of host fra3').locator('a', { hasText: 'mtu/above-underlay' }).click()
    await page.locator('.tab.active', { hasText: 'above-underlay.md' }).waitFor()
    await page.locator('.editor-group-container.active .view-line', { hasText: /What.it.checks/ }).waitFor()
    await runCommand('View: Close Editor')
  })

  await step('a keyspace says what it survives', async () => {
    await openFile('schema.cql')
    await page.locator('.codelens-decoration', { hasText: 'QUORUM' }).first().waitFor()
    await page.keyboard.press('Control+Home')
    await page.keyboard.press('ArrowDown')
    for (let i = 0; i < 3; i++) await page.keyboard.press('Control+ArrowRight')
    await page.keyboard.press('ArrowLeft')
    await runCommand('Show or Focus Hover')
    await page.locator('.monaco-hover', { hasText: 'LOCAL_QUORUM' }).first().waitFor()
    await picture('hover')
    await page.keyboard.press('Escape')
    await page.locator('.codelens-decoration a', { hasText: 'QUORUM' }).first().click()
    await whatIf.locator('.verdict:not(.pending)').waitFor()
    await runCommand('View: Close Editors in Other Groups')
  })

  await step('a rule is explained on a page with its own title', async () => {
    await runCommand('Foretell: Explain Rule…')
    await typeInPalette('mtu/above')
    await quickInput.locator('.monaco-list-row', { hasText: 'mtu/above-underlay' }).first().click()
    await page.getByRole('tab', { name: /^mtu\/above-underlay/ }).waitFor()
    await whatIf.getByRole('heading', { name: 'How to fix' }).waitFor()
    await picture('rule')
    await runCommand('View: Close Editor')
  })

  await step('Simulate Failure… opens the map, where a rack is lost', async () => {
    await editor.pickMap()
    await page.locator('.tab.active', { hasText: 'What if…' }).waitFor()
    await whatIf.locator('.verdict:not(.pending)').waitFor()
    await reset()
    await whatIf.getByRole('button', { name: /^rack rack2 of frankfurt/ }).click()
    await verdict('fail', 'With rack2 down, shop fails in frankfurt')
    await runCommand('View: Toggle Panel Visibility')
    await runCommand('View: Toggle Primary Side Bar Visibility')
    await whatIf.locator('.keyspace', { hasText: 'shop' }).click()
    await whatIf.locator('[data-datacenter="frankfurt"] .quorum.fail', { hasText: '1 replica up, 2 needed' }).waitFor()
    await whatIf.getByRole('tab', { name: 'Levels' }).click()
    await whatIf.getByRole('button', { name: /^LOCAL_QUORUM from frankfurt: fails/, pressed: true }).waitFor()
    await whatIf.locator('.because', { hasText: /needs \d live replica/ }).waitFor()
    await picture('simulate')
  })

  await step('the map by mouse: a press brings a node back and loses another, and the answer follows', async () => {
    await reset()
    await whatIf.getByRole('button', { name: /^node ams1/ }).click()
    await verdict('fail', 'With ams1 down')
    await picture('what-if')
  })

  await step('the map by keyboard: one tab stop, arrows move, space loses', async () => {
    await whatIf.getByRole('button', { name: /^node ams1/ }).focus()
    await page.keyboard.press('ArrowDown')
    await whatIf.locator('.node[data-host="ams2"]:focus').waitFor()
    await page.keyboard.press('Space')
    await verdict('fail', 'With ams1 and ams2 down')
    // The answer is drawn anew, yet the keyboard stays where it was.
    await whatIf.locator('.node[data-host="ams2"][aria-pressed="true"]:focus').waitFor()
    await whatIf.getByRole('button', { name: /^QUORUM from amsterdam/ }).focus()
    await page.keyboard.press('ArrowDown')
    await page.keyboard.press('Space')
    await whatIf.locator('[aria-label^="QUORUM from frankfurt"][aria-pressed="true"]:focus').waitFor()
  })

  await step('another replication can be tried, and one click ends the trial', async () => {
    for (const site of ['amsterdam', 'frankfurt']) {
      await whatIf.getByRole('textbox', { name: `RF in ${site}` }).fill('2')
      await page.keyboard.press('Enter')
      await whatIf.getByRole('textbox', { name: `RF in ${site}, trial` }).waitFor()
    }
    await whatIf.locator('.keyspace[data-tip="shop: RF amsterdam: 2, frankfurt: 2"]').waitFor()
    await whatIf.locator('.verdict .trial').waitFor()
    await picture('replication')
    await button('End trial').click()
    await whatIf.locator('.keyspace[data-tip="shop: RF amsterdam: 3, frankfurt: 3"]').waitFor()
    await whatIf.locator('.trial').waitFor({ state: 'detached' })
    await verdict('fail', 'With ams1 and ams2 down')
  })

  await step('the smallest failure that breaks a request is shown, and the next one', async () => {
    await reset()
    await whatIf.getByRole('button', { name: /^LOCAL_QUORUM from amsterdam/ }).click()
    await button('Smallest failure that breaks it').click()
    await whatIf.locator('.smallest', { hasText: '1 of' }).waitFor()
    await button('Next').click()
    await whatIf.locator('.smallest', { hasText: '2 of' }).waitFor()
    await picture('break-it')
    await runCommand('View: Toggle Primary Side Bar Visibility')
  })

  await step('the tree shows the cluster as it is written', async () => {
    await runCommand('Focus on Clusters View')
    await page.locator('.monaco-list-row', { hasText: 'rack2' }).first().waitFor()
    await page.mouse.move(700, 880)
    await picture('clusters')
  })
}
