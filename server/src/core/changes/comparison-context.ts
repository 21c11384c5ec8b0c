/** What the comparisons of all clusters share: the statements and the operator resources of the whole revisions. */

import { memoize } from '../cache/memoize.ts'
import { unique } from '../collections/lists.ts'
import { listClustersWithNodes } from '../model/cluster/cluster.ts'
import { getEmbedding, listScriptTemplates } from '../source/rendered-file.ts'
import type { ParsedCql } from '../syntax/cql/syntax-tree.ts'
import { matchOperatorDatacenters } from './deployment/match-operators.ts'
import { listEditedTaskScripts } from './job-changes.ts'
import type { ModelRevision } from './model-revision.ts'
import type { RejectionLookup } from './schema/find-rejection.ts'
import { matchStatements } from './schema/match-statements.ts'

export function createComparisonContext(before: ModelRevision, after: ModelRevision, findRejection: RejectionLookup) {
  const tasks = listEditedTaskScripts({ before, after })
  const scripts = { before: [...listScripts(before), ...tasks.before], after: [...listScripts(after), ...tasks.after] }
  const selected = new Map([...before.selectedKeyspaces, ...after.selectedKeyspaces].filter(([, { name }]) => name))
  const assigned = new Set(listClustersWithNodes(before).flatMap(({ schemas }) => schemas))

  return {
    before,
    after,
    scripts,
    hasTasks: tasks.after.length > 0,
    unassigned: scripts.before.filter(script => !assigned.has(script)),
    statements: { ...matchStatements(scripts, selected), findRejection },
    operators: matchOperatorDatacenters({ before: before.nodes, after: after.nodes }, after.parsed),
    upgradeContext: { before, after, allScripts: scripts.after, selected },
  }
}

export type ComparisonContext = ReturnType<typeof createComparisonContext>

/** Lists the CQL of files and commands, and what source code embeds for a cluster. Test resources reach no cluster. */
const listScripts = memoize(
  ({ parsed, renderedFiles, clusters, deployments, getPurpose }: ModelRevision): readonly ParsedCql[] => {
    const commands = renderedFiles.filter(({ file }) => !getEmbedding(file))
    const templates = listScriptTemplates(deployments.flatMap(({ schemas }) => schemas))
    const files = [...parsed.values(), ...commands].flatMap(file =>
      file.kind === 'cql' && !templates.has(file.file.path) && getPurpose(file.file.path) !== 'fixture' ? [file] : [],
    )
    return unique([...files, ...listClustersWithNodes({ clusters }).flatMap(({ schemas }) => schemas)])
  },
)
