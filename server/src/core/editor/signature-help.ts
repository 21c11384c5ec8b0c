/** Signature help entry point: dispatches to the provider for each kind of file. */
import type { Snapshot } from '../workspace/snapshot.ts'
import { getCassandraYamlSignatureHelp } from './cassandra-yaml/signature-help.ts'
import { getCqlSignatureHelp } from './cql/signature-help.ts'
import type { SignatureHelp } from './editor-types.ts'

export function getSignatureHelp(snapshot: Snapshot, path: string, offset: number): SignatureHelp | undefined {
  const parsed = snapshot.parsed.get(path)
  if (parsed?.kind === 'cassandra-yaml') return getCassandraYamlSignatureHelp(snapshot, parsed, offset)
  return parsed?.kind === 'cql' ? getCqlSignatureHelp(snapshot, path, offset) : undefined
}
