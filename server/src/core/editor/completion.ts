/** Completion: which feature answers for which kind of file. */

import { holdsHiddenKey, nameWithoutKeys } from '../source/hidden-secret.ts'
import { writtenEdit } from '../source/rendered-file.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import { settingsCompletionsAt } from './cassandra-yaml/completion.ts'
import { cqlCompletionsAt } from './cql/completion.ts'
import { variableCompletionsAt } from './deployments/variable-completion.ts'
import type { CompletionItem } from './editor-types.ts'
import { foretellCompletionsAt } from './foretell-yaml/completion.ts'
import { javaOptionCompletionsAt } from './jvm/java-options.ts'
import { placeCompletionsAt } from './properties/places.ts'
import { suppressionCompletionsAt } from './suppression-comments.ts'
import { throughRendering } from './through-rendering.ts'
import { wireguardCompletionsAt } from './wireguard/completion.ts'

export function completionsAt(snapshot: Snapshot, path: string, offset: number): readonly CompletionItem[] {
  // A half-written `dc=` is a datacenter without a name.
  return offersAt(snapshot, path, offset).filter(({ label }) => label !== '' && !holdsHiddenKey(nameWithoutKeys(label)))
}

function offersAt(snapshot: Snapshot, path: string, offset: number): readonly CompletionItem[] {
  const parsed = snapshot.parsed.get(path)
  const own = parsed ? completionsIn(snapshot, parsed, offset) : []
  if (own.length > 0) return own
  const behind = throughRendering(snapshot, path, offset, (file, at) => completionsBehind(snapshot, file, at))
  return behind ?? (parsed?.kind === 'unrecognised' ? variableCompletionsAt(snapshot, parsed.file, offset) : [])
}

/** Those that replace text which stands in the workspace as it is. */
function completionsBehind(snapshot: Snapshot, file: ParsedFile, offset: number): CompletionItem[] | undefined {
  const written = completionsIn(snapshot, file, offset).flatMap(item => {
    const edit = writtenEdit({ at: item.replace, newText: '' })
    return edit ? [{ ...item, replace: edit.at }] : []
  })
  return written.length > 0 ? written : undefined
}

function completionsIn(snapshot: Snapshot, parsed: ParsedFile, offset: number): readonly CompletionItem[] {
  const { path } = parsed.file
  const suppression = suppressionCompletionsAt(snapshot, parsed, offset)
  if (suppression) return suppression
  switch (parsed.kind) {
    case 'foretell-yaml':
      return foretellCompletionsAt(snapshot, parsed, offset)
    case 'wireguard':
      return wireguardCompletionsAt(snapshot, path, offset)
    case 'cassandra-yaml':
      return settingsCompletionsAt(snapshot, parsed, offset)
    case 'rackdc':
    case 'topology':
      return placeCompletionsAt(snapshot, parsed, offset)
    case 'jvm-options':
    case 'cassandra-env':
      return javaOptionCompletionsAt(snapshot, parsed, offset)
    default:
      return cqlCompletionsAt(snapshot, path, offset)
  }
}
