/** Measures an element on the screen. */
import type { Locator } from 'playwright-core'

type Box = NonNullable<Awaited<ReturnType<Locator['boundingBox']>>>

/** The text editor may replace a line or hover between finding and measuring it. Then its successor is measured. */
export async function measure(element: Locator): Promise<Box> {
  for (let attempt = 0; attempt < 20; attempt++) {
    await element.waitFor()
    const box = await element.boundingBox()
    if (box) return box
  }
  throw new Error(`${element} is redrawn too often to be measured`)
}
