/** A new user starts in an empty window, and presses every button of the walkthrough in order. */

import assert from 'node:assert/strict'
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { withholdRepository } from '../repository.ts'
import { writeRfTwo } from './remedies.ts'
import type { Stage } from './stage-types.ts'

export function write(folder: string): void {
  mkdirSync(join(folder, 'own'))
  writeRfTwo(join(folder, 'own'))
  mkdirSync(join(folder, 'own/copies'))
  withholdRepository(folder)
}

/** With motion, a step takes the focus a moment after its click, which closes a picker that has opened by then. */
export const settings = { 'workbench.welcomePage.preferReducedMotion': true }

const ids = ['warning', 'hover', 'simulate', 'open', 'sketch', 'course'] as const
type StepId = (typeof ids)[number]

function useWalkthrough({ editor: { page, runCommand } }: Stage) {
  const find = (id: StepId) => page.locator(`.getting-started-step[data-step-id$="#${id}"]`)

  const expand = async (id: StepId): Promise<void> => {
    if (!(await find(id).isVisible())) {
      await runCommand('View: Close All Editors')
      await runCommand('Foretell: Get Started')
    }
    await find(id).locator('.step-title').click()
    await find(id).and(page.locator('.expanded')).waitFor()
  }

  return {
    find,
    expand,
    async press(id: StepId, name: string): Promise<void> {
      await expand(id)
      await find(id).getByRole('button', { name }).click()
    },
    async expectDone(id: StepId, isDone = true): Promise<void> {
      if (!(await find(id).isVisible())) await expand(id)
      await find(id)
        .locator(isDone ? '.complete' : '.codicon:not(.complete)')
        .first()
        .waitFor()
    },
  }
}

async function openEmptyWindow({ editor: { page } }: Stage): Promise<void> {
  await page.goto(new URL('/?ew=true', page.url()).href)
  await page.locator('.activitybar').getByRole('tab', { name: 'Foretell' }).waitFor()
}

/** The window, the extension and the step start one after the other, so each gets a wait of its own. */
async function copySample({ editor, folder, status }: Stage): Promise<void> {
  await editor.pickFolder(folder, 'own', 'Copy Here')
  await editor.page.locator('.explorer-folders-view', { hasText: 'schema.cql' }).waitFor()
  await status('2 datacenters')
}

async function askForDublin({ editor, verdict, whatIf }: Stage): Promise<void> {
  await editor.quickInput.getByText('What if this fails?').waitFor()
  await editor.typeInPalette('dublin for 6h')
  await editor.quickInput.locator('.monaco-list-row.focused', { hasText: /OK.*dublin/ }).waitFor()
  await editor.page.keyboard.press('Enter')
  await verdict('ok', 'dublin')
  await whatIf.getByText('Run nodetool repair -full').waitFor()
}

export async function run(stage: Stage): Promise<void> {
  const { editor, folder, step, picture, status, whatIf } = stage
  const { page, quickInput, pickFolder } = editor
  const { press, expectDone } = useWalkthrough(stage)
  const hover = (hasText: string) => page.locator('.monaco-hover', { hasText }).first()

  await step('a step that is canceled is not done', async () => {
    await openEmptyWindow(stage)
    await press('warning', 'Show the Warning')
    await quickInput.getByRole('button', { name: 'Copy Here' }).waitFor()
    await page.keyboard.press('Escape')
    await expectDone('warning', false)
  })

  await step('the first button opens the sample at its warning, whose fix ends it', async () => {
    await press('warning', 'Show the Warning')
    await copySample(stage)
    await hover('Raise the RF of shop to 3').waitFor()
    await page.locator('.markers-panel .monaco-list-row', { hasText: 'fails when one node in dublin' }).waitFor()
    await expectDone('warning')
    await picture('warning')
    await editor.openQuickFix('Change 2 to 3')
    await page.keyboard.press('Enter')
    await page.locator('.codelens-decoration', { hasText: 'tolerates 1 node' }).waitFor()
    await editor.saveAll()
  })

  await step('the second shows the quorum math', async () => {
    await press('hover', 'Show the Hover')
    await hover('needs a majority of the 3 replicas').waitFor()
    await expectDone('hover')
    await picture('hover')
  })

  await step('the third takes the question that the step gives', async () => {
    await press('simulate', 'Simulate Failure')
    await askForDublin(stage)
    await hover('needs a majority').waitFor({ state: 'hidden' })
    await picture('failure')
    await expectDone('simulate')
  })

  await step(
    "the sample is not the user's own cluster, but another folder is, and output can be diagnosed",
    async () => {
      await expectDone('open', false)
      await press('open', 'Open Folder')
      await pickFolder(join(folder, 'own'), 'copies', 'OK')
      await page.locator('.explorer-folders-view', { hasText: 'copies' }).waitFor()
      await status('3 nodes')
      await expectDone('open')

      await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
      await page.evaluate('navigator.clipboard.writeText("Cannot achieve consistency level LOCAL_QUORUM")')
      await press('open', 'Diagnose Output')
      const diagnosis = page.frameLocator('iframe.webview.ready').last().frameLocator('iframe#active-frame')
      await diagnosis.getByText('needs 2 of 2 replicas in dc1').waitFor()
      await picture('diagnosed')
    },
  )

  await step('a new cluster is sketched, and the button of its map keeps that design', async () => {
    await press('sketch', 'New Cluster')
    await quickInput.getByText('its number of nodes').waitFor()
    await editor.typeInPalette('fra:4,dub:3')
    await page.keyboard.press('Enter')
    await whatIf.getByRole('button', { name: 'Write the files…' }).click()
    await quickInput.getByText('New Cluster: fra:4,dub:3').waitFor()
    await picture('design')
    await page.keyboard.press('Escape')
    await expectDone('sketch')
  })

  await step('a lesson opens in a window of its own', async () => {
    await press('course', 'Open a Lesson')
    await quickInput.locator('.monaco-list-row', { hasText: 'A single seed' }).click()
    const [window] = await Promise.all([page.context().waitForEvent('page'), pickFolder(folder, 'own', 'Copy Here')])
    await window.locator('.statusbar-item[id^="foretell."]', { hasText: '3 nodes' }).waitFor({ timeout: 120_000 })
    await window.close()
    await expectDone('course')
    await picture('done')
  })
}

export async function startAtQuestion(stage: Stage): Promise<void> {
  await stage.step('in an empty window, the third button copies the sample and takes the question', async () => {
    await openEmptyWindow(stage)
    await useWalkthrough(stage).press('simulate', 'Simulate Failure')
    await copySample(stage)
    await askForDublin(stage)
    await stage.picture('failure')
  })
}

export async function lookAtPages(stage: Stage): Promise<void> {
  const { page } = stage.editor
  const { find, expand } = useWalkthrough(stage)
  const viewport = page.viewportSize()!

  for (const width of [viewport.width, 900])
    await stage.step(`at ${width} pixels, no button runs over its card`, async () => {
      await page.setViewportSize({ ...viewport, width })
      for (const id of ids) {
        await expand(id)
        if (id === 'open' || id === 'course') await stage.whatIf.locator('h1').first().waitFor({ state: 'attached' })
        await stage.picture(`${id}-${width}`)
        assert.ok(await find(id).evaluate(card => card.scrollWidth <= card.clientWidth + 1), id)
      }
    })
}
