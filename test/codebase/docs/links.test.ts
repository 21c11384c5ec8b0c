/** Tests that every relative link and anchor in the documentation resolves. */
import { existsSync, readdirSync } from 'node:fs'
import { join, posix } from 'node:path'
import { expect, test } from 'vitest'
import { listSourceFiles, readSource, repositoryRoot } from '../../support/source-files.ts'

const pages = [
  ...readdirSync(repositoryRoot).filter(name => name.endsWith('.md')),
  ...['docs', 'samples', 'client', 'test/bench', 'test/conformance', 'test/lab'].flatMap(folder =>
    listSourceFiles(folder, /\.md$/),
  ),
]

const removeCodeBlocks = (text: string): string => text.replace(/^ *(`{3,})[\s\S]*?^ *\1$/gm, '')

function listRelativeLinks(text: string): string[] {
  const prose = removeCodeBlocks(text).replace(/(?<!\\)`[^`\n]*`/g, '')
  return [...prose.matchAll(/\]\(([^)\s]+)\)/g)].map(([, link]) => link!).filter(link => !/^[a-z]+:/.test(link))
}

/** Lists the anchors that GitHub creates for the headings. A repeated heading gets a numeric suffix. */
function listAnchors(text: string): string[] {
  const counts = new Map<string, number>()
  return [...removeCodeBlocks(text).matchAll(/^#+ (.*)$/gm)].map(([, heading]) => {
    const slug = heading!
      .toLowerCase()
      .replace(/[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-')
    const count = counts.get(slug) ?? 0
    counts.set(slug, count + 1)
    return count === 0 ? slug : `${slug}-${count}`
  })
}

const anchorsByPage = new Map(pages.map(page => [page, listAnchors(readSource(page))]))

function listDeadLinks(page: string, text: string): string[] {
  return listRelativeLinks(text).filter(link => {
    const [path, anchor] = link.split('#')
    const target = path ? posix.join(posix.dirname(page), path) : page
    if (anchor === undefined) return !existsSync(join(repositoryRoot, target))
    return !anchorsByPage.get(target)?.includes(anchor)
  })
}

test.each(pages)('%s has no dead links', page => {
  expect(listDeadLinks(page, readSource(page))).toEqual([])
})

test('detects a missing file or anchor, and ignores code', () => {
  const text = '[a](cli.md#coverage) [b](cli.md#nothing) [c](nothing.md) [d](#nothing) `[e](nothing.md)`'
  expect(listDeadLinks('docs/ci.md', text)).toEqual(['cli.md#nothing', 'nothing.md', '#nothing'])
})

test('the Marketplace page has no relative links but its pictures, which the packaging rewrites', () => {
  expect(listRelativeLinks(readSource('client/README.md')).filter(link => !link.startsWith('../docs/images/'))).toEqual(
    [],
  )
})
