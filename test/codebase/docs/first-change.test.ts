/** Follows docs/first-change.md in a real repository. `npm run generate` renews the output on the page. */
import { readFileSync, writeFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { editFiles, selectParagraphs, splitPage } from '../../support/page-steps.ts'
import { createRepository } from '../../unit/entry/repository.ts'

const path = 'docs/first-change.md'

test('the page shows the current output, and each of its commits is free of errors', async () => {
  const page = readFileSync(path, 'utf8')
  const [, datacenters, options] = /^foretell new \. --datacenters (\S+) (.*)$/m.exec(page)!
  const repository = await createRepository(datacenters!, ...options!.split(' '))

  let updated = ''
  for (const part of splitPage(page)) {
    const files = new Map(repository.listFiles().map(({ path, text }) => [path, text]))
    editFiles(part, files)
    for (const [name, text] of files) repository.write(name, text)
    if (part.includes('git commit')) {
      // The helper has committed the new cluster already.
      if (repository.git('status', '--porcelain') !== '') repository.commit()
      expect((await repository.foretell('check')).status).toBe(0)
    }

    const [, command] = /^```console\n\$ foretell (.*)/.exec(part) ?? []
    if (command === undefined) {
      updated += part
      continue
    }
    const { status, output } = await repository.foretell(...command.split(' '))
    expect(status, output).toBe(0)
    updated += `\`\`\`console\n$ foretell ${command}\n${selectParagraphs(output, /<!-- paragraphs (.+) -->\n$/.exec(updated)![1]!)}\`\`\``
  }

  expect(repository.read('hosts/db1/cassandra.yaml')).not.toMatch(/seeds: .*10\.1\.0\.12/)
  if (process.env.UPDATE === '1') writeFileSync(path, updated)
  else expect(updated).toBe(page)
})
