/** Pictures of the documentation, which are a part of the package: the browser makes a quarter of their size. */
import { readFileSync, writeFileSync } from 'node:fs'

/** Wide enough for a page of text, on a sharp screen as well. */
const width = 1200

/**
 * @param {import('playwright-core').BrowserContext} context
 * @param {string} from a PNG
 * @param {string} to a WebP
 */
export async function writeSmallPicture(context, from, to) {
  const page = await context.newPage()
  const picture = `data:image/png;base64,${readFileSync(from, 'base64')}`
  const small = await page.evaluate(
    async ([source, wide]) => {
      const image = new Image()
      image.src = source
      await image.decode()
      const canvas = document.createElement('canvas')
      canvas.width = Math.min(wide, image.width)
      canvas.height = Math.round((image.height * canvas.width) / image.width)
      const drawing = canvas.getContext('2d')
      drawing.imageSmoothingQuality = 'high'
      drawing.drawImage(image, 0, 0, canvas.width, canvas.height)
      return canvas.toDataURL('image/webp', 0.8)
    },
    [picture, width],
  )
  await page.close()
  writeFileSync(to, Buffer.from(small.slice(small.indexOf(',') + 1), 'base64'))
}
