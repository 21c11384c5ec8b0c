/** Measures an element on the screen. */
import type { Locator } from 'playwright-core'

type Box = NonNullable<Awaited<ReturnType<Locator['boundingBox']>>>

export async function measure(element: Locator): Promise<Box> {
  await element.waitFor()
  return (await element.boundingBox())!
}
