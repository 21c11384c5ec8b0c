/** Lists the keyspace statements that were found but are not used, for the output of `foretell nodes`. */
import { extractEmbeddedCql } from '../../deployments/embedded-cql/embedded-schemas.ts'
import { isSqlOrText, mentionsKeyspaceStatement } from '../../syntax/cql/schema-candidates.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import type { SchemaClusterAssignment } from '../assembly/schema-assignment.ts'
import type { Model } from '../build-model.ts'
import { isApplicationFile, isForTests } from '../joins/file-purpose.ts'
import { listRivalFiles } from './competing-definitions.ts'

export function listOmittedSchemas(
  { omittedSchemas, keyspaces, getPurpose }: Pick<Model, 'omittedSchemas' | 'keyspaces' | 'getPurpose'>,
  files: readonly ParsedFile[],
): SchemaClusterAssignment['omitted'] {
  const outsideApplication = files.flatMap(({ kind, file }) => {
    if (kind !== 'unrecognised') return []
    const purpose = getPurpose(file.path)
    const isVendoredScript = isSqlOrText(file.path) && purpose === 'vendored' && mentionsKeyspaceStatement(file.text)
    if (!isVendoredScript && extractEmbeddedCql(file).length === 0) return []
    const origin = purpose === 'vendored' ? purpose : 'generated'
    const role = isForTests(purpose) ? 'test' : origin
    return isApplicationFile(file, getPurpose)
      ? []
      : { file: file.path, why: `the keyspace statement is in ${role} code` }
  })
  const competing = keyspaces.flatMap(({ name, rivals }) =>
    listRivalFiles(rivals).map(file => ({
      file,
      why: `the replication of keyspace \`${name}\` is unknown because another statement sets it differently`,
    })),
  )
  const entries = [...omittedSchemas, ...outsideApplication, ...competing]
  return [...new Map(entries.map(entry => [`${entry.file} ${entry.why}`, entry])).values()]
}
