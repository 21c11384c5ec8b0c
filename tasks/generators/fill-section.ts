/** Generated text inside a written page. */

/** Replaces what stands between `<!-- NAME -->` and `<!-- /NAME -->`. */
export function fillSection(page: string, name: string, text: string): string {
  const [start, end] = [`<!-- ${name} -->`, `<!-- /${name} -->`]
  if (!page.includes(start) || !page.includes(end)) throw new Error(`The page has no section ${start}`)
  return page.slice(0, page.indexOf(start) + start.length) + text + page.slice(page.indexOf(end))
}
