/** The fields of a plan: each gets a wrong entry first, and no private key passes through them. */

import assert from 'node:assert/strict'
import { canBePublicKey, hasPrivateKeyForm } from '../../../server/src/core/syntax/wireguard/keys.ts'
import { copyHost, createPrivateKey, createPublicKey, listOrdersFiles } from '../../support/orders-cluster.ts'
import { createRepository } from '../repository.ts'
import { usePlans, writeFiles } from './plan-tab.ts'
import type { Stage } from './stage-types.ts'

const [keyField, endpointField] = ['Public key of fra-db4', 'Endpoint of fra-db4']
const ownFile = 'hosts/fra-db4/wg0.conf'

const names = Array.from({ length: 100 }, (_, index) => `host ${index}`)
const [name, otherName] = names.filter(
  name => !canBePublicKey(createPrivateKey(name)) && !hasPrivateKeyForm(createPublicKey(name)),
) as [string, string]
const [privateKey, publicKey, otherKey] = [createPrivateKey(name), createPublicKey(name), createPublicKey(otherName)]

const writeWith = (keys: 'inline' | 'hook') => (folder: string) => writeFiles(folder, listOrdersFiles(keys))

async function enterWrongValues(stage: Stage): Promise<void> {
  const { editor, step, picture } = stage
  const { plan, start, planNewNode, applyEdits, enter, countFilesWith, pictureAtBothWidths } = usePlans(stage)

  await step('a private key is refused as the public one, and leaves the screen', async () => {
    await start()
    await planNewNode()
    await pictureAtBothWidths('empty')
    await applyEdits(1)
    await enter(keyField, privateKey, 'This is a private key')
    assert.equal(await plan.getByLabel(keyField).inputValue(), '')
  })

  await step('one that could be a public key gets a question', async () => {
    const doubtful = names.map(createPrivateKey).find(canBePublicKey)!
    await enter(keyField, doubtful)
    await editor.page.locator('.monaco-dialog-box', { hasText: 'private key' }).waitFor()
    await picture('question')
    await editor.page.locator('.monaco-dialog-box').getByRole('button', { name: 'Cancel' }).click()
    await plan.getByText('so it was not written').waitFor()

    await editor.saveAll()
    assert.deepEqual([privateKey, doubtful].map(countFilesWith), [0, 0])
  })

  await step('the key and the endpoint of another host are refused', async () => {
    await enter(keyField, createPublicKey('fra-db2'), 'belongs to fra-db2')
    await enter(endpointField, '172.20.1.11', 'the endpoint of fra-db1')
    await pictureAtBothWidths('refused')
  })
}

async function enterInWizard(stage: Stage): Promise<void> {
  const { editor, step, picture } = stage
  const { plan, start, answer, enter, pictureAtBothWidths } = usePlans(stage)

  await step('the wizard refuses the endpoint of another host, and clears a key', async () => {
    await start()
    await editor.planChange('add-node')
    await answer('Select the datacenter', 'frankfurt')
    await answer('number of nodes')
    await answer('name of new node', 'fra-db4')
    for (const prompt of ['address of node fra-db4', 'rack of node']) await answer(prompt)
    await answer('peers use', '172.20.1.11')
    await answer('the endpoint of fra-db1', privateKey.slice(0, -1))
    await editor.quickInput.getByText('looks like a key').waitFor()
    assert.equal(await editor.quickInput.locator('input[type=text]').inputValue(), '')
    await picture('key')
  })

  await step('its endpoint has a field, which shows a warning and takes a correction', async () => {
    await answer('looks like a key', '127.0.0.1')
    await plan.locator('.fields > .uncertain', { hasText: '127.0.0.1' }).waitFor()
    await pictureAtBothWidths('warning')
    await enter(endpointField, '172.20.1.14')
    await plan.locator('.fields > .holds', { hasText: endpointField }).waitFor()
  })
}

async function correctValues(stage: Stage): Promise<void> {
  const { editor, step } = stage
  const plans = usePlans(stage)
  const { plan, enter, countFilesWith } = plans

  await step('a typo is corrected in every file', async () => {
    await plans.start()
    await plans.planNewNode()
    await plans.applyEdits(1)
    await enter(endpointField, '172.20.1.41', '6 files')
    await enter(endpointField, '172.20.1.14')
    await enter(keyField, otherKey, '6 files')
    await editor.saveAll()
    assert.deepEqual(['= 172.20.1.14:51820', '172.20.1.41'].map(countFilesWith), [6, 0])
  })

  await step('neither the page nor its Markdown has a placeholder', async () => {
    await plan.getByText('${').first().waitFor({ state: 'detached' })
    assert.doesNotMatch(await plans.copyMarkdown(), /\$\\?\{/)
    await plans.pictureAtBothWidths('filled')
  })

  await step('so is a wrong key, after a commit and a reload', async () => {
    await plan.getByRole('checkbox').first().check()
    await plans.commit()
    await plans.showTab()
    await plans.reload()
    await plan.getByText('This plan starts at commit').waitFor()
    await plan.getByRole('checkbox', { checked: true }).waitFor()

    await enter(keyField, publicKey)
    await editor.page.locator('.tab.dirty').first().waitFor()
    // The peers need the corrected key, so their step has to be done again.
    await plan.getByRole('checkbox', { checked: true }).waitFor({ state: 'detached' })
    await plan.getByText('Save 6 files first').waitFor()
    await plans.applyEdits(2)
    await editor.saveAll()
    assert.deepEqual([publicKey, otherKey].map(countFilesWith), [6, 0])
    await stage.status('7 nodes')
    await plans.pictureAtBothWidths('second-step')
  })
}

async function keepPrivateKeyInItsFile(stage: Stage): Promise<void> {
  const { editor, step, picture } = stage
  const plans = usePlans(stage)
  const { plan, countFilesWith } = plans

  await step('the page has no field for the private key, and names its file', async () => {
    await plans.start()
    await plans.planNewNode()
    assert.equal(await plan.getByRole('textbox', { name: 'Private key' }).count(), 0)
    await plan.locator('.fields p', { hasText: ownFile }).waitFor()
    await plans.enter(endpointField, '172.20.1.14', 'The edits of this plan')
    await plans.pictureAtBothWidths('page')

    await plans.applyEdits(1, async () => {
      await picture('preview')
      assert.doesNotMatch(await editor.page.locator('.bulk-edit-panel').innerText(), /PrivateKey = [^$]/)
    })
  })

  await step('once that file has it, the public key follows from it, also after a reload', async () => {
    await editor.saveAll()
    await plans.typeOver(ownFile, 'PrivateKey = ', '${FRA_DB4_PRIVATE_KEY}', privateKey)
    await editor.saveAll()
    await plans.showTab()
    await plans.reload()

    const write = plan.getByRole('button', { name: 'Write It to the Peers' })
    await write.waitFor()
    assert.equal(await plan.getByLabel(keyField).isEditable(), false)
    await plans.pictureAtBothWidths('derived')
    await write.click()
    await plan.locator('.summary .holds').waitFor()

    await editor.saveAll()
    assert.deepEqual([privateKey, publicKey, '${'].map(countFilesWith), [1, 6, 0])
    assert.ok(![await plan.locator('main').innerHTML(), await plans.copyMarkdown()].join().includes(privateKey))
  })
}

function writeCopy(folder: string): void {
  writeWith('inline')(folder)
  createRepository(folder)
  writeFiles(folder, copyHost(listOrdersFiles()))
}

async function finishCopiedHost(stage: Stage): Promise<void> {
  const { editor, step, picture } = stage
  const plans = usePlans(stage)
  const { plan, enter, countFilesWith } = plans

  await step('the plan of a copied host has the fields and the edits', async () => {
    await editor.openFile('hosts/fra-db4/cassandra.yaml')
    await plans.lens.first().click()
    await enter(endpointField, '172.20.1.14', 'The edits of this plan')
    await enter(keyField, publicKey, 'The edits of this plan')
    await plans.pictureAtBothWidths('plan')
    await plans.applyEdits(1, async () => void (await picture('preview')))
  })

  await step('only its private key is left to type', async () => {
    await editor.saveAll()
    await plans.typeOver(ownFile, 'PrivateKey = ', '${FRA_DB4_PRIVATE_KEY}', privateKey)
    await editor.saveAll()
    await plans.showTab()
    await plan.locator('.summary .holds').waitFor()
    await editor.page.locator('.statusbar-item [aria-label*="7 nodes, 0 errors"]').waitFor()
    assert.deepEqual([publicKey, '= 172.20.1.14:', createPrivateKey('fra-db3')].map(countFilesWith), [6, 6, 1])
    await picture('finished')
  })
}

async function rotateKey(stage: Stage): Promise<void> {
  const { editor, step } = stage
  const plans = usePlans(stage)

  await step('a key that is entered after the edits replaces their placeholders', async () => {
    await plans.start()
    await editor.planChange('rotate-key')
    await plans.answer('Select the host', 'fra-db2')
    await plans.applyEdits(2)
    await plans.enter('Public key of fra-db2', createPublicKey('fra-db2'), 'the old key')
    await plans.enter('Public key of fra-db2', publicKey, '5 files')
    await stage.picture('rotated')
    await editor.saveAll()
    assert.equal(plans.countFilesWith(publicKey), 5)
  })
}

export const scenarios = {
  'plan-fields-refusal': { write: writeWith('hook'), run: enterWrongValues },
  'plan-fields-wizard': { write: writeWith('hook'), run: enterInWizard },
  'plan-fields-correction': { write: writeWith('hook'), run: correctValues },
  'plan-fields-private-key': { write: writeWith('inline'), run: keepPrivateKeyInItsFile },
  'plan-fields-rotation': { write: writeWith('hook'), run: rotateKey },
  'plan-fields-copy': { write: writeCopy, run: finishCopiedHost },
}
