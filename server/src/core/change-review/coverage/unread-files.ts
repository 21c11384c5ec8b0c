/** The changed files that Foretell has not read. It names them, and claims nothing about them. */

import { isOutsideRoot } from '../../source/source-file.ts'
import { compareAscending } from '../../strings/compare-strings.ts'
import { detectProgrammingLanguage } from '../../syntax/source-code/languages.ts'
import { isExcludedByConfig, listReferencedPaths } from '../../workspace/files/project-config-file.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { mentionsSubject } from './unrelated-edits.ts'

/** Documents, pictures, source code that is not searched, and the files of editors and package managers. */
const harmlessExtensions: ReadonlySet<string> = new Set(
  `adoc c cc clj cpp css dart drawio erl ex exs gif h hpp html ico iml ipynb jpeg jpg less lock md mdx pdf php png rs rst
  scss sum svelte svg swift vue webp woff woff2`
    .split(/\s/)
    .filter(Boolean),
)
const harmlessNamePattern =
  /(?:^|\/)(?:readme|license|notice|changelog|codeowners|\.git[a-z]{1,20}$|\.dockerignore|\.editorconfig|\.idea\/|\.vscode\/|package(?:-lock)?\.json)/i

const isHarmless = (path: string): boolean =>
  harmlessExtensions.has(path.slice(path.lastIndexOf('.') + 1).toLowerCase()) ||
  harmlessNamePattern.test(path) ||
  detectProgrammingLanguage(path) !== undefined

/** `compared` has the files whose edits the report accounts for. Those with a telling name come first. */
export function listUnreadFiles(
  changed: readonly string[],
  compared: ReadonlySet<string>,
  before: Snapshot,
  after: Snapshot,
): readonly string[] {
  const isRead = (path: string) =>
    compared.has(path) ||
    [before, after].some(({ parsed }) => (parsed.get(path)?.kind ?? 'unrecognised') !== 'unrecognised')
  const isSetAside = (path: string) =>
    isOutsideRoot(path) ||
    after.configs.all.some(config => isExcludedByConfig(config, path) || listReferencedPaths(config).includes(path)) ||
    ['test-setup', 'fixture', 'example'].includes(after.getPurpose(path))

  return changed
    .filter(path => !isHarmless(path) && !isRead(path) && !isSetAside(path))
    .toSorted((a, b) => Number(mentionsSubject(b)) - Number(mentionsSubject(a)) || compareAscending(a, b))
}
