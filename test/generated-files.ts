/**
 * Lists the files that are generated from the code and committed. `npm run generate` writes them, and generated.test.ts
 * checks that they are up to date.
 */
import { rulePagesFolder } from '../server/src/core/help/documentation-url.ts'
import { getForetellSchema } from '../server/src/core/help/foretell-schema.ts'
import { generateChangesPage } from './generated-changes.ts'
import { generateRulePages } from './generated-rule-pages.ts'
import { generateVersionFiles } from './generated-versions.ts'
import { renderFeaturesPage } from './lsp/protocol/features-page.ts'
import { generateSourcesPage } from './sources-page.ts'

/** Folders that contain only generated files, so that any other file in them is stale. */
export const generatedFolders: readonly string[] = [rulePagesFolder]

/** Returns the text of each generated file, by its path from the repository root. */
export function generateFiles(): ReadonlyMap<string, string> {
  return new Map([
    ...generateRulePages(),
    ['docs/features.md', renderFeaturesPage()],
    ['docs/sources.md', generateSourcesPage()],
    ['docs/changes.md', generateChangesPage()],
    ['docs/foretell.schema.json', `${JSON.stringify(getForetellSchema(), undefined, 2)}\n`],
    ...generateVersionFiles(),
  ])
}
