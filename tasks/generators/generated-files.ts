/**
 * Lists the files that are generated from the code and committed. `npm run generate` writes them, and the tests
 * beside this file check that they are up to date.
 */
import { rulePagesFolder } from '../../server/src/core/help/documentation-url.ts'
import { getForetellSchema } from '../../server/src/core/help/foretell-schema.ts'
import { allRules } from '../../server/src/core/rules/all-rules.ts'
import { readSource } from '../../test/support/source-files.ts'
import { renderFeatureList } from '../../test/unit/lsp/protocol/feature-list.ts'
import { fillSection } from './fill-section.ts'
import { generateRulePages } from './generated-rule-pages.ts'
import { generateVersionFiles } from './generated-versions.ts'
import { generateSourcesTable } from './sources-table.ts'

/** Folders that contain only generated files, so that any other file in them is stale. */
export const generatedFolders: readonly string[] = [rulePagesFolder]

/** Written pages in which only the number before the word "rules" is generated. */
const pagesWithRuleCount = ['README.md', 'site/pages/index.md']

/** Returns the text of each generated file, by its path from the repository root. */
export const generateFiles = (): ReadonlyMap<string, string> =>
  new Map([...generateRulePages(), ...generateSingleFiles()])

/** All but the pages of the rules, which take long because they run every example. */
export function generateSingleFiles(): ReadonlyMap<string, string> {
  const files = new Map([
    ['docs/editors.md', fillSection(readSource('docs/editors.md'), 'features', `\n\n${renderFeatureList()}\n\n`)],
    [
      'docs/verification.md',
      fillSection(readSource('docs/verification.md'), 'sources', `\n\n${generateSourcesTable()}\n\n`),
    ],
    ['docs/foretell.schema.json', `${JSON.stringify(getForetellSchema(), undefined, 2)}\n`],
    ...generateVersionFiles(),
  ])
  for (const path of pagesWithRuleCount)
    files.set(path, (files.get(path) ?? readSource(path)).replace(/\d+(?= \[?rules\b)/, `${allRules.length}`))
  return files
}
