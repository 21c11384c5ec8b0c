/**
 * `npm run test:site`: builds the site and looks at it in a real browser. Its pages have nothing serious for people who
 * see or hear otherwise, and the playground says of every sample what the command line says.
 */

import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, readFileSync, statSync } from 'node:fs'
import { createServer } from 'node:http'
import { extname, join } from 'node:path'
import { freePort, openBrowser } from './browser.mjs'
import { installTools } from './install-tools.mjs'
import { writeSmallPicture } from './small-picture.mjs'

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
const server = createServer((request, response) => {
  const path = join(folder, decodeURIComponent(new URL(request.url, 'http://localhost').pathname))
  const file = [path, `${path}.html`, join(path, 'index.html')].find(one => existsSync(one) && statSync(one).isFile())
  if (!path.startsWith(folder) || !file) return response.writeHead(404).end()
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

/** What axe calls serious or critical. */
async function mistakes() {
  await page.evaluate(readFileSync(join(tools.modules, 'axe-core/axe.min.js'), 'utf8'))
  const { violations } = await page.evaluate(() => globalThis.axe.run(document, { resultTypes: ['violations'] }))
  return violations
    .filter(({ impact }) => impact === 'serious' || impact === 'critical')
    .map(({ id, nodes }) => `${id}: ${nodes.length} times, as in ${nodes[0].html.slice(0, 160)}`)
}

const further = ['/docs/changes', '/docs/taught', '/docs/compared', '/samples/course/05-hints/README']
const looked = ['/', '/start', '/reads', '/foretelling', '/promises', '/proven', '/rules/', '/rules/seeds/too-few']
for (const path of [...looked, ...further, '/docs/ci', '/commands', '/playground'])
  for (const colorScheme of ['light', 'dark'])
    await step(`${path}, ${colorScheme}: nothing serious for people who see or hear otherwise`, async () => {
      await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' })
      await open(path)
      if (path === '/playground') await page.locator('section li').first().waitFor()
      await page.screenshot({
        path: join(pictures, `${path.replaceAll('/', '-').slice(1) || 'index'}-${colorScheme}.png`),
      })
      const found = await mistakes()
      if (found.length > 0) throw new Error(found.join('\n'))
    })

await step('the comments on three changes are pictured; UPDATE=1 keeps the pictures', async () => {
  await page.emulateMedia({ colorScheme: 'light' })
  await open('/docs/changes')
  await page.addStyleTag({ content: '.VPNav, .VPLocalNav { display: none }' })
  await page.locator('blockquote details').evaluateAll(all => all.map(details => details.setAttribute('open', '')))
  for (const number of [1, 2, 3]) {
    const path = join(pictures, `comment-${number}.png`)
    await page
      .locator('.vp-doc blockquote')
      .nth(number - 1)
      .screenshot({ path })
    if (process.env.UPDATE)
      await writeSmallPicture(page.context(), path, join(root, `docs/images/comment-${number}.webp`))
  }
})

const samples = JSON.parse(readFileSync(join(folder, 'samples.json'), 'utf8'))
const sizeOf = ({ files }) => files.reduce((sum, { text }) => sum + text.length, 0)
const largest = samples.reduce((a, b) => (sizeOf(b) > sizeOf(a) ? b : a)).name
for (const { name } of samples)
  await step(`the playground says of ${name} what the command line says`, async () => {
    const words = [join(root, 'dist/cli.cjs'), 'check', '--format', 'json', '--fail-on', 'never']
    const { stdout } = spawnSync(process.execPath, words, { cwd: join(root, 'samples', name), encoding: 'utf8' })
    const expected = JSON.parse(stdout).findings.map(({ rule, range }) => `${range.start.line} ${rule}`)
    await open('/playground')
    await page.locator(`.playground option[value="${name}"]`).waitFor({ state: 'attached' })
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

await step('foretell report: a press is answered without anybody to ask, and nothing serious', async () => {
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
  await page.locator('.sentence', { hasText: 'Down: node db1' }).waitFor()
  await page.screenshot({ path: join(pictures, 'report.png'), fullPage: true })
  const found = await mistakes()
  if (found.length > 0) throw new Error(found.join('\n'))
})

await browser.close()
server.close()
if (missing.length > 0) failed.push(`not there: ${[...new Set(missing)].join(', ')}`)
console.log(
  failed.length === 0 ? 'the site: everything passed' : `the site: ${failed.length} failed\n${failed.join('\n')}`,
)
process.exitCode = failed.length === 0 ? 0 : 1
