/**
 * Tests that the examples in the manual show Foretell's real output. `npm run generate` rewrites them. Afterward, check
 * that the text around a changed example is still true.
 *
 * An example is a `console` block with one command, below a comment such as
 * `<!-- example in samples/failover, paragraphs 1-2 4 -->`. Both parts after "example" are optional. The command runs
 * on the sample, and on the earlier code blocks of its section that start with a file name in a comment. Unlike
 * the steps of a tutorial (course.test.ts), no example depends on an earlier one.
 *
 * A quotation below `<!-- hover -->` shows the lens and the hover of the keyspace in its section's schema.cql.
 */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { getHover } from '../../../server/src/core/editor/hover.ts'
import { buildSnapshot } from '../../support/check.ts'
import { getCodeLenses } from '../../support/code-lenses.ts'
import { parseFixture } from '../../support/fixture.ts'
import { selectParagraphs } from '../../support/page-steps.ts'
import { listSourceFiles, readSource, repositoryRoot } from '../../support/source-files.ts'
import { runCommand } from '../../unit/cli/run-command.ts'

/** Matches a heading, a quoted hover, or a code block with the comment above it. */
const partPattern = /^#+ .*$|^<!-- hover -->(?:\n>.*)+|^(?:<!-- example(.*) -->\n)?```\w+\n([\s\S]*?)^```$/gm

function readSample(folder: string | undefined): [string, string][] {
  if (folder === undefined) return []
  const paths = listSourceFiles(folder, /./).filter(path => !path.endsWith('/expected.txt'))
  return paths.map(path => [path.slice(folder.length + 1), readSource(path)])
}

async function runExample(prompt: string, options: string, files: readonly [string, string][]): Promise<string> {
  const [, echoed = '', command, piped] = /^\$ (?:echo '(.*)' \| )?foretell (.+?)(?: < (\S+))?$/.exec(prompt)!
  const argv = command!.match(/"[^"]*"|\S+/g)!.map(word => word.replaceAll('"', ''))
  const sample = readSample(/ in ([^\s,]+)/.exec(options)?.[1])
  const standardInput = piped === undefined ? echoed : new Map(sample).get(piped)!
  const { output, errorOutput, status } = await runCommand(argv, [...sample, ...files], { standardInput })
  if (status === 2) throw new Error(`${prompt}\n${errorOutput}`)
  const ranges = /paragraphs? (.+)/.exec(options)?.[1]
  const text = ranges === undefined ? output + errorOutput : selectParagraphs(output + errorOutput, ranges)
  return `${prompt}\n${text}${status === 0 ? '' : `(exit status ${status})\n`}`
}

const hoverMark = '<!-- hover -->'

function quoteHover(files: readonly [string, string][]): string {
  const snapshot = buildSnapshot(parseFixture(files.map(([path, text]) => `#- ${path}\n${text}`).join('')))
  const nameOffset = new Map(files).get('schema.cql')!.indexOf('KEYSPACE ') + 'KEYSPACE '.length
  const [lens] = getCodeLenses(snapshot, 'schema.cql')
  const { markdown } = getHover(snapshot, 'schema.cql', nameOffset, { known: 'model' })!
  const lines = [`Lens: *${lens!.title}*`, '', ...markdown.split('\n')]
  return [hoverMark, ...lines.map(line => `> ${line}`.trimEnd())].join('\n')
}

/** Returns the page with the current output in each example. */
async function renderExamples(page: string): Promise<string> {
  const replacements: string[] = []
  let files: [string, string][] = []
  for (const [part, options, code] of page.matchAll(partPattern)) {
    const path = code && /^(?:#|--|\/\/) ([\w./-]+\.\w+)\n/.exec(code)?.[1]
    if (part.startsWith('#')) files = []
    else if (path) files.push([path, code!])
    if (part.startsWith(hoverMark)) replacements.push(quoteHover(files))
    else if (options === undefined) replacements.push(part)
    else {
      const transcript = await runExample(code!.split('\n')[0]!, options, files)
      replacements.push(`<!-- example${options} -->\n\`\`\`console\n${transcript}\`\`\``)
    }
  }
  return page.replace(partPattern, () => replacements.shift()!)
}

const pages = listSourceFiles('docs', /\.md$/).filter(path => /^<!-- (?:example|hover)/m.test(readSource(path)))

test.each(pages)('the examples in %s show the real output (npm run generate)', async path => {
  const page = readSource(path)
  const actual = await renderExamples(page)
  if (process.env.UPDATE === '1') writeFileSync(join(repositoryRoot, path), actual)
  else expect(page).toBe(actual)
})

describe('an example', () => {
  const schema = '```sql\n-- schema.cql\nCREATE KEYSPAC shop;\n```\n'
  const example = '<!-- example -->\n```console\n$ foretell check --allow-empty\nold output\n```\n'

  test('runs on the files of its own section', async () => {
    const page = await renderExamples(`# One\n${schema}${example}# Two\n${example}`)
    expect(page).not.toContain('old output')
    expect(page.split('# Two').map(section => section.includes('(exit status 1)'))).toEqual([true, false])
  })

  test('marks the paragraphs that it leaves out', () => {
    expect(selectParagraphs('a\n\nb\n\nc\n\nd\n\ne\n', '1 4')).toBe('a\n\n…\n\nd\n\n…\n')
  })
})
