/** Opens a real browser for the tests of a file, with the panel as its sources are now. */

import { join } from 'node:path'
import { buildSync } from 'esbuild'
import type { Page } from 'playwright-core'
import { afterAll } from 'vitest'
// @ts-expect-error The script has no types.
import { openBrowser } from '../browser.mjs'
// @ts-expect-error The script has no types.
import { installChromium } from '../install-tools.mjs'
import { root } from '../shell.ts'

const bundle = (name: string): string =>
  buildSync({ entryPoints: [join(root, 'client/panel', name)], bundle: true, write: false }).outputFiles[0]!.text

export const assets = { style: bundle('what-if.css'), script: bundle('what-if.tsx') }

export const pictures = join(root, '.cache/e2e/pages')

export async function openBrowserPage(): Promise<Page> {
  const { browser, page } = await openBrowser(installChromium(join(root, '.cache/e2e')))
  afterAll(() => browser.close())
  return page
}
