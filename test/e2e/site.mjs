/**
 * `npm run test:machine -- site`: builds the site and tests it in a real browser. Its links must resolve, its pages must have no
 * serious accessibility violations, and the playground must report the same findings as the command line.
 */

import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { dirname, extname, join } from 'node:path'
import { freePort, openBrowser } from './browser.mjs'
import { installTools } from './install-tools.mjs'

const root = join(import.meta.dirname, '../..')
const folder = join(root, 'dist-site')
const pictures = join(root, '.cache/e2e/site')
mkdirSync(pictures, { recursive: true })
const tools = installTools(join(root, '.cache/e2e'))
if (!process.argv.includes('--no-build')) {
  const built = spawnSync(process.execPath, ['tasks/site.mjs'], { cwd: root, stdio: 'inherit' })
  if (built.status !== 0) process.exit(1)
}

const types = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.json': 'application/json',
  '.png': 'image/png',
  '.webp': 'image/webp',
  '.woff2': 'font/woff2',
}
/** Returns the built file that a URL refers to, if there is one. */
function findFile(url) {
  const path = join(folder, decodeURIComponent(url.pathname))
  if (!path.startsWith(folder)) return undefined
  return [path, `${path}.html`, join(path, 'index.html')].find(file => existsSync(file) && statSync(file).isFile())
}

function isLinkAlive(url) {
  const file = findFile(url)
  if (!file) return false
  return url.hash === '' || readFileSync(file, 'utf8').includes(` id="${decodeURIComponent(url.hash.slice(1))}"`)
}

const server = createServer((request, response) => {
  const file = findFile(new URL(request.url, 'http://localhost'))
  if (!file) return response.writeHead(404).end()
  response.writeHead(200, { 'content-type': types[extname(file)] ?? 'application/octet-stream' })
  return response.end(readFileSync(file))
})
const port = await freePort()
await new Promise(done => server.listen(port, '127.0.0.1', () => done(undefined)))
const { browser, page } = await openBrowser(tools.chromium)
page.setDefaultTimeout(60_000)
const failed = []
const missing = []
page.on('response', response => {
  if (response.status() >= 400) missing.push(`${response.status()} ${response.url()}`)
})
page.on('pageerror', error => failed.push(`an error on ${page.url()}: ${error.message}`))
let keepsText = false
page.on('dialog', dialog => (keepsText ? dialog.dismiss() : dialog.accept()))
const panel = page.frameLocator('.playground iframe')
const open = path => page.goto(`http://127.0.0.1:${port}${path}`)

async function step(what, act) {
  try {
    await act()
    console.log(`  ${what}`)
  } catch (error) {
    failed.push(what)
    console.error(`  failed: ${what}: ${error instanceof Error ? error.message : error}`)
  }
}

/** Lists the accessibility violations that axe rates as serious or critical. */
async function listViolations() {
  for (const frame of page.frames())
    await frame.evaluate(readFileSync(join(tools.modules, 'axe-core/axe.min.js'), 'utf8'))
  const { violations } = await page.evaluate(() => globalThis.axe.run(document, { resultTypes: ['violations'] }))
  return violations
    .filter(({ impact }) => impact === 'serious' || impact === 'critical')
    .map(({ id, nodes }) => `${id}: ${nodes.length} times, as in ${nodes[0].html.slice(0, 160)}`)
}

await step('every internal link and anchor resolves', () => {
  const htmlFiles = readdirSync(folder, { recursive: true }).filter(path => path.endsWith('.html'))
  const urls = htmlFiles.flatMap(path =>
    [...readFileSync(join(folder, path), 'utf8').matchAll(/<a [^>]*?href="(?!https?:)([^"]+)"/g)].map(
      ([, link]) => new URL(link, `http://localhost/${path}`).href,
    ),
  )
  if (urls.length === 0) throw new Error('found no links')
  const dead = [...new Set(urls)].filter(url => !isLinkAlive(new URL(url)))
  if (dead.length > 0) throw new Error(dead.join('\n'))
})

const manualPages = ['cli', 'configuration', 'inputs', 'simulation', 'changes', 'ci', 'rules/seeds']
const otherPages = ['/', '/README', '/samples/course/05-hints/README', '/playground']
for (const path of [...otherPages, ...manualPages.map(name => `/docs/${name}`)])
  for (const colorScheme of ['light', 'dark'])
    await step(`${path}, ${colorScheme}: no serious accessibility violations`, async () => {
      await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' })
      await open(path)
      if (path === '/playground') {
        await panel.locator('.tunnel-mark.broken').waitFor()
        await page.locator('.cm-lintRange').first().waitFor()
      }
      await page.screenshot({
        path: join(pictures, `${path.replaceAll('/', '-').slice(1) || 'index'}-${colorScheme}.png`),
      })
      const found = await listViolations()
      if (found.length > 0) throw new Error(found.join('\n'))
    })

await step('the home page shows the product without scrolling', async () => {
  await open('/')
  const picture = page.getByRole('img', { name: /what-if panel/ })
  await picture.evaluate(image => image.decode())
  const { y, width, height } = await picture.boundingBox()
  if (width < 600 || y + height > page.viewportSize().height) throw new Error(`${width} px wide, ends at ${y + height}`)
})

const samples = JSON.parse(readFileSync(join(folder, 'samples.json'), 'utf8'))
const sizeOf = ({ files }) => files.reduce((sum, { text }) => sum + text.length, 0)
const largest = samples.reduce((a, b) => (sizeOf(b) > sizeOf(a) ? b : a)).name
await open('/playground')
for (const { name } of samples)
  await step(`the playground and the command line agree on ${name}`, async () => {
    const words = [join(root, 'dist/cli.cjs'), 'check', '--format', 'json', '--fail-on', 'never']
    const { stdout } = spawnSync(process.execPath, words, { cwd: join(root, 'samples', name), encoding: 'utf8' })
    const expected = JSON.parse(stdout).findings.map(({ rule, range }) => `${range.start.line} ${rule}`)
    await page.locator('.playground section[data-sample]').waitFor()
    const start = Date.now()
    await page.getByLabel('Sample').selectOption(name)
    await page.locator(`.playground section[data-sample="${name}"]`).waitFor()
    if (name === largest) console.log(`    the largest sample: first findings after ${Date.now() - start} ms`)
    const shown = await page
      .locator('.playground section li')
      .evaluateAll(items =>
        items.map(
          item => `${/:(\d+)$/.exec(item.querySelector('button').innerText)[1]} ${item.querySelector('a').innerText}`,
        ),
      )
    if (JSON.stringify(shown.sort()) !== JSON.stringify(expected.sort()))
      throw new Error(
        `${shown.length} findings instead of ${expected.length}: ${shown.filter(one => !expected.includes(one))}`,
      )
  })

await step(
  'the playground opens on a broken tunnel, follows clicks and edits, and links each finding to its rule',
  async () => {
    await open('/playground')
    await panel.locator('.tunnel-mark.broken').waitFor()
    await page.locator('.playground section li.error:first-child').waitFor()
    await page.locator('.cm-line:has(.cm-lintRange-error)', { hasText: 'PublicKey' }).waitFor()
    if (samples.some(({ title }) => title.endsWith('undefined'))) throw new Error('a sample has no description')

    await page.getByLabel('Sample').selectOption('lost-quorum')
    await panel.locator('.verdict.warn', { hasText: 'carts' }).waitFor()
    await panel.getByRole('button', { name: /^node db1/ }).click()
    await page.getByRole('combobox', { name: /^File/ }).selectOption('schema.cql')
    await panel.locator('.quorum.fail', { hasText: '1 replica up, 2 needed' }).waitFor()
    await page.locator('.cm-line:has(.cm-lintRange-warning)', { hasText: "'east': 2" }).waitFor()
    await page.locator('.playground section li', { hasText: 'fails when one node is down' }).waitFor()
    await page.locator('.cm-content .tok-keyword').first().waitFor()
    await panel.getByRole('button', { name: /^node db1/ }).click()
    await panel.locator('.verdict.warn').waitFor()
    await panel.locator('.scorecard [data-kind="node"]').click()
    await panel.locator('.verdict.fail').waitFor()
    const schema = readFileSync(join(root, 'samples/lost-quorum/schema.cql'), 'utf8')
    await page.getByRole('textbox', { name: 'schema.cql' }).fill(schema.replace("'east': 2", "'east': 3"))
    await panel.locator('.quorum.ok', { hasText: '2 replicas up, 2 needed' }).waitFor()
    await panel.locator('.verdict.ok').waitFor()
    await page.screenshot({ path: join(pictures, 'playground-simulation.png') })
    const link = await page.locator('.playground section li a').first().getAttribute('href')
    if (!isLinkAlive(new URL(link, page.url()))) throw new Error(`dead link: ${link}`)
  },
)

await step('the playground simulates pasted output', async () => {
  await open('/playground')
  await page.locator('.playground section[data-sample]').waitFor()
  await page.getByLabel('Sample').selectOption('paste')
  await page.locator('.playground section[data-sample="paste"]').waitFor()
  const box = page.getByLabel('Pasted text')
  await box.fill('a shopping list')
  await page.locator('.playground section', { hasText: 'Nothing was checked' }).waitFor()
  await page.screenshot({ path: join(pictures, 'playground-wrong-text.png') })
  await box.fill('Cannot achieve consistency level QUORUM')
  await page.getByRole('heading', { name: 'Likely causes' }).waitFor()
  await page.screenshot({ path: join(pictures, 'playground-error.png') })
  await box.fill(readFileSync(join(root, 'samples/running-cluster/cluster.txt'), 'utf8'))
  await panel.locator('.verdict.warn', { hasText: 'With 10.1.0.12 down' }).waitFor()
  await panel.getByRole('button', { name: /^node 10\.1\.0\.13.*do not restart/ }).click()
  await panel.locator('.verdict.fail').waitFor()
  await panel.getByRole('tab', { name: 'Ring' }).click()
  await panel.locator('.ring li.down', { hasText: '10.1.0.13' }).waitFor()
  await page.screenshot({ path: join(pictures, 'playground-pasted.png') })
  const error = 'Not enough replicas available for query at consistency LOCAL_QUORUM (2 required but only 1 alive)'
  await panel.getByRole('button', { name: 'Reset', exact: true }).click()
  await box.fill(`${readFileSync(join(root, 'samples/running-cluster/cluster.txt'), 'utf8')}\n${error}\n`)
  await page.locator('.playground section', { hasText: 'contradicts the saved output' }).waitFor()
  await panel.locator('.verdict.unknown', { hasText: 'The error in the pasted text' }).waitFor()
})

const misspelled = 'cluster_name: shop\nnum_tokens: 16\nconcurent_reads: 64\n'
const misspelling = page.locator('.playground section li.error', { hasText: 'concurent_reads' })

await step('a pasted file is checked, and survives a link and Back without being stored', async () => {
  // In a wider window, VitePress's outline throws if its page is left within 100 ms of a scroll.
  const viewport = page.viewportSize()
  await page.setViewportSize({ ...viewport, width: 900 })
  await open('/playground')
  await page.locator('.playground section[data-sample]').waitFor()
  await page.getByLabel('Sample').selectOption('paste')
  await page.getByLabel('Pasted text').fill(misspelled)
  await misspelling.getByRole('link').click()
  await page.locator('.vp-doc h1').waitFor()
  await page.goBack()
  await misspelling.waitFor()
  await page.locator('.cm-content', { hasText: 'concurent_reads' }).waitFor()
  await page.screenshot({ path: join(pictures, 'playground-yaml.png') })
  await page.setViewportSize(viewport)
  const stored = await page.evaluate(() => JSON.stringify([localStorage, sessionStorage, history.state]))
  if (stored.includes('concurent')) throw new Error('the text is stored')
})

await step('a file can be chosen, or dropped on the panel, the editor or the menu', async () => {
  const drop = (element, text) => {
    const dataTransfer = new DataTransfer()
    dataTransfer.items.add(new File([text], 'cassandra.yaml'))
    element.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }))
  }
  const file = { name: 'node.txt', mimeType: 'text/plain', buffer: Buffer.from(misspelled) }
  const places = [panel.locator('.map'), page.locator('.cm-content'), page.locator('.VPNav')]
  for (const place of [undefined, ...places]) {
    await open('/playground')
    await panel.locator('.map').waitFor()
    await (place ? place.evaluate(drop, misspelled) : page.getByLabel('choose files').setInputFiles(file))
    await page.locator('.playground section[data-sample=""]', { hasText: '1 file' }).waitFor()
    await misspelling.waitFor()
  }
})

await step('a folder loses what Git ignores, has a mark in every file, and is not replaced unasked', async () => {
  const checkout = join(pictures, 'checkout')
  const hosts = ['db1', 'db2', 'db3', 'rendered/db4'].map(host => [`${host}/cassandra.yaml`, misspelled])
  rmSync(checkout, { recursive: true, force: true })
  for (const [path, text] of [['.gitignore', 'rendered/\n'], ...hosts]) {
    mkdirSync(dirname(join(checkout, path)), { recursive: true })
    writeFileSync(join(checkout, path), text)
  }

  await open('/playground')
  await panel.locator('.map').waitFor()
  await page.getByLabel('Choose a folder').setInputFiles(checkout)
  await page.locator('.playground section[data-sample=""]', { hasText: '3 files' }).waitFor()
  await page.getByText('leaves out checkout/rendered').waitFor()
  await page.getByText('cannot follow symbolic links').waitFor()
  await misspelling.filter({ hasText: 'and 2 more locations' }).waitFor()
  await page.getByRole('combobox', { name: /^File/ }).selectOption('checkout/db3/cassandra.yaml')
  await page.locator('.cm-line:has(.cm-lintRange-error)', { hasText: 'concurent_reads' }).waitFor()
  await page.screenshot({ path: join(pictures, 'playground-folder.png') })

  keepsText = true
  await page.getByLabel('Sample').selectOption('lost-quorum')
  keepsText = false
  if ((await page.getByLabel('Sample').inputValue()) !== '') throw new Error('the files were replaced')
})

await step('on a phone, the box for pasting is on the first screen', async () => {
  const viewport = page.viewportSize()
  await page.setViewportSize({ width: 390, height: 800 })
  await open('/playground')
  await page.locator('.playground section[data-sample]').waitFor()
  await page.getByLabel('Sample').selectOption('paste')
  const { y } = await page.getByLabel('Pasted text').boundingBox()
  await page.screenshot({ path: join(pictures, 'playground-phone.png') })
  await page.setViewportSize(viewport)
  if (y > 500) throw new Error(`it starts at ${y} px`)
})

await step('the verdict is gray until the edit has been checked', async () => {
  await open('/playground')
  await page.locator('.playground section[data-sample]').waitFor()
  await page.getByLabel('Sample').selectOption('two-datacenters')
  await panel.locator('.verdict.ok').waitFor()
  await page.evaluate(() => {
    Worker.prototype.postMessage = () => undefined
  })
  await page.locator('.cm-content').press('x')
  await panel.locator('.verdict.pending').waitFor()
  await page.locator('.playground section[aria-busy="true"]').waitFor()
})

await step('the playground simulates a sketch', async () => {
  await open('/playground')
  await page.locator('.playground section[data-sample]').waitFor()
  await page.getByLabel('Sample').selectOption('sketch')
  await page.locator('.playground section[data-sample="sketch"]', { hasText: '6 nodes' }).waitFor()
  const box = page.getByLabel('Nodes per datacenter')
  await box.fill('east')
  await box.press('Enter')
  await page.getByRole('alert').getByText('NAME:NODES').waitFor()
  await box.fill('east:3,west:2')
  await box.press('Enter')
  await page.locator('.playground section', { hasText: '5 nodes' }).waitFor()
  await panel.getByRole('button', { name: /^node db4/ }).click()
  await panel.locator('.verdict.fail').waitFor()
  await page.screenshot({ path: join(pictures, 'playground-sketch.png') })
})

await step('foretell report works offline and has no serious accessibility violations', async () => {
  const file = join(pictures, 'report.html')
  const asked = spawnSync(
    process.execPath,
    [join(root, 'dist/cli.cjs'), 'report', '-o', file, '--base', '../adding-a-datacenter/5-with-seeds'],
    {
      cwd: join(root, 'samples/two-datacenters'),
      encoding: 'utf8',
    },
  )
  if (asked.status !== 0) throw new Error(asked.stderr)
  await page.goto(`file://${file}`)
  await page
    .getByRole('button', { name: /^node db1,/ })
    .first()
    .click()
  await page.locator('.verdict', { hasText: 'With db1 down' }).waitFor()
  await page.locator('.failures tbody tr:has([data-target^="dc:"])').first().getByRole('cell').click()
  await page.locator('.verdict.ok', { hasText: /With (?:amsterdam|frankfurt) down/ }).waitFor()
  await page.screenshot({ path: join(pictures, 'report.png'), fullPage: true })
  const found = await listViolations()
  if (found.length > 0) throw new Error(found.join('\n'))
})

await browser.close()
server.close()
if (missing.length > 0) failed.push(`not found: ${[...new Set(missing)].join(', ')}`)
console.log(
  failed.length === 0 ? 'the site: everything passed' : `the site: ${failed.length} failed\n${failed.join('\n')}`,
)
process.exitCode = failed.length === 0 ? 0 : 1
