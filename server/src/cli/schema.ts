/** `foretell schema [VERSION]`: JSON Schemas for editors and other tools. */
import { isReleaseLine } from '../core/catalog/release.ts'
import { releaseLines } from '../core/catalog/releases/release-lines.ts'
import { settingsSchema } from '../core/editor/cassandra-yaml/schema.ts'
import { foretellSchema } from '../core/help/foretell-schema.ts'
import { parseArguments } from './arguments.ts'
import type { Host } from './host.ts'
import { UsageError } from './usage.ts'

export async function schema(argv: readonly string[], host: Host): Promise<number> {
  const { positionals } = parseArguments('schema', argv)
  const [line] = positionals
  if (line === undefined || line === 'foretell.yaml') {
    host.write(`${JSON.stringify(foretellSchema(), undefined, 2)}\n`)
    return 0
  }
  if (!isReleaseLine(line))
    throw new UsageError(`Unknown Cassandra version "${line}". Choose from: ${releaseLines.join(', ')}`)
  host.write(`${JSON.stringify(settingsSchema(line), undefined, 2)}\n`)
  return 0
}
