import { listEditedFiles } from '../../changes/job-changes.ts'
import { joinSentences } from '../../format/message-template.ts'
import { isDevelopmentCluster } from '../../model/cluster/single-node.ts'
import { fileEntity } from '../../model/entity.ts'
import { classifySchemaScript, findRollbackSection } from '../../model/keyspace/schema-scripts.ts'
import { createSpan, type Located } from '../../source/span.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'change/role-dropped',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  title: 'new DROP ROLE statement',
  description: joinSentences(
    'Reports a new DROP ROLE or DROP USER in a CQL file or a cqlsh command.',
    'The rule ignores rollback scripts, and a role that the same file creates again.',
  ),
  rationale: joinSentences(
    'Clients can no longer log in with the role, and the roles that it was granted to lose its permissions.',
    'Creating it again restores neither its permissions nor its grants.',
  ),
  remedy:
    'Move every client to another role first. Then confirm the statement with `-- foretell: ignore change/role-dropped REASON`.',
  sources: ['Cassandra: CreateRoleStatement, AlterRoleStatement'],
  invalid: `
#- cluster: 1x3
#- edit
#- 002_roles.cql
DROP ROLE shop_app;
--        ^^^^^^^^ warning[change/role-dropped]: shop_app
`,
  valid: { replace: '#- 002_roles.cql', with: '#- 002_roles.down.cql' },
  check: () => [],
  *checkRevisions(comparison) {
    const { clusters, keyspaces } = comparison.before
    // Without a cluster or a keyspace, a `.cql` file may be for Neo4j.
    if (clusters.length > 0 ? clusters.every(isDevelopmentCluster) : keyspaces.length === 0) return
    const { before, after } = listEditedFiles(comparison, /drop\s{1,99}(?:role|user)/i)
    const oldNames = new Set(
      before.flatMap(file => listDroppedRoles(comparison.before.parsed.get(file.path)!)).map(({ value }) => value),
    )
    for (const { value, span } of after.flatMap(file => listDroppedRoles(comparison.after.parsed.get(file.path)!)))
      if (!oldNames.has(value))
        yield {
          span,
          headline: `This statement will drop role ${value}, so clients that use it will fail`,
          help: 'Make sure that no client logs in with the role or inherits its permissions',
          entities: [fileEntity(span.file)],
        }
  },
})

const roleStatementPattern = /\b(create|drop)\s+(?:role|user)\s+(?:if\s+(?:not\s+)?exists\s+)?['"]?([\w-]+)/gi

function listDroppedRoles(parsed: ParsedFile): readonly Located<string>[] {
  const { file } = parsed
  const { path, text } = file
  const isCommand = /\.(?:sh|ya?ml)$/.test(path) && text.includes('cqlsh') && !/psql|mysql/.test(text)
  if ((!path.endsWith('.cql') && !isCommand) || classifySchemaScript(parsed) === 'rollback') return []
  const dropped = new Map<string, Located<string>>()
  for (const { 0: match, 1: verb, 2: value = '', index } of text
    .slice(0, findRollbackSection(file))
    .matchAll(roleStatementPattern)) {
    const lineStart = text
      .slice(Math.max(0, index - 200), index)
      .split('\n')
      .at(-1)!
    if (/^(?:--\s|\/[/*]|[*#])/.test(lineStart.trimStart())) continue
    const end = index + match.length
    if (verb!.toLowerCase() === 'create') dropped.delete(value)
    else dropped.set(value, { value, span: createSpan(file, end - value.length, end) })
  }
  return [...dropped.values()]
}
