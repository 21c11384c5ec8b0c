/** Parser for foretell.yaml. `project-config` interprets its keys. */
import { memoize } from '../../cache/memoize.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { findMergeConflict } from '../merge-conflict.ts'
import type { ParsedForetellYaml } from '../parsed-file.ts'
import { checkRootIsMapping } from './cassandra-yaml.ts'
import { parseToolYaml } from './tool-yaml.ts'
import { yamlDialects } from './tool-yaml-dialects.ts'
import type { YamlNode } from './yaml-tree.ts'

/**
 * Reports the first syntax error, and leaves out the top-level keys that have one. The others still apply, so that a
 * typing mistake in a workload does not disable `exclude` and `suppress`.
 */
export const parseForetellYaml = memoize((file: SourceFile): ParsedForetellYaml => {
  const parsed = parseToolYaml(file, yamlDialects.foretell)
  const problem = findMergeConflict(file) ?? parsed.problem
  const root = problem ? parseIntactSections(file) : parsed.root
  return {
    kind: 'foretell-yaml',
    file,
    root: root?.kind === 'mapping' ? root : undefined,
    problems: problem ? [problem] : checkRootIsMapping(file, root, []),
  }
})

function parseIntactSections(file: SourceFile): YamlNode | undefined {
  const sections = file.text.split(/^(?=[\w"'])/m).map(section => {
    const { root, problem } = parseToolYaml(file, yamlDialects.foretell, section)
    // An alias may refer to an anchor in another section.
    const isIntact = root?.kind === 'mapping' && (!problem || problem.kind === 'undefined-alias')
    return isIntact ? section : section.replace(/[^\r\n]/g, ' ')
  })
  const { root, problem } = parseToolYaml(file, yamlDialects.foretell, sections.join(''))
  return !problem || problem.kind === 'undefined-alias' ? root : undefined
}
