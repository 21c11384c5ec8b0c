/** `foretell schema [VERSION]`: JSON Schemas for editors and other tools. */
import { isVersionSeries } from '../../core/catalog/cassandra-version.ts'
import { allVersionSeries } from '../../core/catalog/versions/version-series.ts'
import { buildSettingsSchema } from '../../core/editor/cassandra-yaml/json-schema.ts'
import { getForetellSchema } from '../../core/help/foretell-schema.ts'
import { parseCliArguments } from '../arguments/arguments.ts'
import { UsageError } from '../arguments/usage.ts'
import type { CliHost } from '../host.ts'

export async function runSchemaCommand(argv: readonly string[], host: CliHost): Promise<number> {
  const { positionals } = parseCliArguments('schema', argv)
  const [series] = positionals
  if (series === undefined || series === 'foretell.yaml') {
    host.write(`${JSON.stringify(getForetellSchema(), undefined, 2)}\n`)
    return 0
  }
  if (!isVersionSeries(series))
    throw new UsageError(`Unknown Cassandra version "${series}". Choose from: ${allVersionSeries.join(', ')}`)
  host.write(`${JSON.stringify(buildSettingsSchema(series), undefined, 2)}\n`)
  return 0
}
