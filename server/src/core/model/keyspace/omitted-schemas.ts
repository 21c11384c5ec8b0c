/** Lists the keyspace statements that were found but are not used, for the output of `foretell nodes`. */
import { extractEmbeddedCql } from '../../deployments/embedded-cql/embedded-schemas.ts'
import { dirName } from '../../source/source-file.ts'
import { isSqlOrText, mentionsKeyspaceStatement } from '../../syntax/cql/schema-candidates.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { classifySourceCodeFile, isVendored } from '../../syntax/source-code/source-role.ts'
import type { Model } from '../build-model.ts'
import { listRivalFiles } from './competing-definitions.ts'
import type { SchemaClusterAssignment } from './schema-assignment.ts'

export function listOmittedSchemas(
  { omittedSchemas, keyspaces, configs }: Pick<Model, 'omittedSchemas' | 'keyspaces' | 'configs'>,
  files: readonly ParsedFile[],
): SchemaClusterAssignment['omitted'] {
  const outsideApplication = files.flatMap(({ kind, file }) => {
    if (kind !== 'unrecognised') return []
    const isVendoredScript = isSqlOrText(file.path) && isVendored(file.path) && mentionsKeyspaceStatement(file.text)
    if (!isVendoredScript && extractEmbeddedCql(file).length === 0) return []
    const role = classifySourceCodeFile(file, dirName(configs.getConfig(file.path).file?.path ?? ''))
    return role === 'application' ? [] : { file: file.path, why: `the keyspace statement is in ${role} code` }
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
