/** Runs every `foretell` command of the README as it is printed, in a copy of the folder that the README means. */
import { cpSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { createTempFolder } from '../../unit/entry/temp-folder.ts'

const root = join(import.meta.dirname, '../../..')
const readme = readFileSync(join(root, 'README.md'), 'utf8')

/** Lists the commands of a section, each with the output that the README shows for it. */
function listCommands(section: string) {
  const transcripts = section.matchAll(/^\$ foretell (.+)\n([\s\S]*?)(?=^\$ |^```)/gm)
  const quoted = section.matchAll(/`foretell ([^`]+)`[^`\n]*:\n\n```text\n([\s\S]*?)```/g)
  const others = section.matchAll(/^foretell (.+?)(?: +#.*)?$()|`foretell (diff)`/gm)
  return [...transcripts, ...quoted, ...others]
    .sort((a, b) => a.index - b.index)
    .map(([, command, shown = '', inline]) => ({ argv: (command ?? inline)!.split(' '), shown }))
}

const squeeze = (text: string) => text.replace(/\s+/g, ' ').trim()
const sections = readme.split(/^(?=## )/m).filter(section => listCommands(section).length > 0)

test('the README has no other commands than these, apart from those that name no input', () => {
  const all = readme.match(/(?:^|\$ |`|\| )foretell [a-z][^`\n]*/gm)!
  const unrun = all.filter(text => !/^`foretell check$|^\| foretell check -$/.test(text))
  expect(sections.flatMap(listCommands)).toHaveLength(unrun.length)
})

test.each(sections.map(section => [section.split('\n', 1)[0], section]))('%s', async (_, section) => {
  const folder = createTempFolder({})
  const sample = /\]\((samples\/[\w-]+)/.exec(section!)?.[1]
  // Without a sample, the command is for the root of a clone, where the fixtures of the tests are beside the samples.
  for (const path of sample ? [sample] : ['foretell.yaml', 'samples', 'test/scenarios/cases'])
    cpSync(join(root, path), join(folder.path, sample ? '' : path), { recursive: true })
  folder.git('init', '--quiet')
  folder.git('add', '--all')
  folder.git('-c', 'user.name=Test', '-c', 'user.email=test@example.com', 'commit', '--quiet', '--message=Start')

  for (const { argv, shown } of listCommands(section!)) {
    const { status, output } = await folder.foretell(...argv)
    expect(status, output).toBe(shown.startsWith('error') ? 1 : 0)
    for (const excerpt of shown.split('…\n')) expect(squeeze(output)).toContain(squeeze(excerpt))
    if (!sample) expect(output).toMatch(/Checked 1 node in 4 files: 1 warning and 1 info\./)
    expect(output).not.toContain('Not analyzed')
  }
})
