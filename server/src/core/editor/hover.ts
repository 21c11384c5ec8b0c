/**
 * Hover: which feature answers for which kind of file. A keyspace's and a place's page are the same in every format.
 */

import { keyspaceMarkdown } from '../reports/keyspace-hover.ts'
import { sentenceWithoutSecrets } from '../source/hidden-secret.ts'
import { writtenAt } from '../source/rendered-file.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import { settingsHoverAt } from './cassandra-yaml/hover.ts'
import { tokenHoverAt } from './cassandra-yaml/token-hover.ts'
import { cqlHoverAt } from './cql/hover.ts'
import { declaredNodesHoverAt } from './deployments/declaring-places.ts'
import { variableHoverAt } from './deployments/variable-hover.ts'
import type { Hover } from './editor-types.ts'
import { foretellHoverAt } from './foretell-yaml/hover.ts'
import { javaOptionHoverAt } from './jvm/java-options.ts'
import { mentionMarkdown } from './names/mention-hover.ts'
import { type Mention, mentionAt } from './names/mentions.ts'
import { placeKeyHoverAt } from './properties/places.ts'
import { suppressedRuleHoverAt } from './suppression-comments.ts'
import { throughRendering } from './through-rendering.ts'
import { wireguardHoverAt } from './wireguard/hover.ts'

/** What it quotes may be a secret in a wrong field. */
export function hoverAt(snapshot: Snapshot, path: string, offset: number): Hover | undefined {
  const hover = pageAt(snapshot, path, offset)
  return hover && { ...hover, markdown: sentenceWithoutSecrets(hover.markdown) }
}

function pageAt(snapshot: Snapshot, path: string, offset: number): Hover | undefined {
  const parsed = snapshot.parsed.get(path)
  const declared = declaredNodesHoverAt(snapshot, path, offset)
  if (declared) return declared
  const own = parsed && (suppressedRuleHoverAt(parsed, offset) ?? hoverIn(snapshot, parsed, offset))
  if (own) return own
  const made = throughRendering(snapshot, path, offset, (file, at) => hoverIn(snapshot, file, at))
  if (made) return { ...made, span: writtenAt(made.span) }
  return parsed && variableHoverAt(snapshot, parsed.file, offset)
}

function hoverIn(snapshot: Snapshot, parsed: ParsedFile, offset: number): Hover | undefined {
  const { path } = parsed.file
  if (parsed.kind === 'wireguard') return wireguardHoverAt(snapshot, path, offset)
  const mention = mentionAt(snapshot, path, offset)
  const markdown = mention && (keyspacePage(snapshot, mention) ?? mentionMarkdown(mention))
  const thing = mention && markdown !== undefined ? { span: mention.span, markdown } : undefined
  if (parsed.kind === 'foretell-yaml') return foretellHoverAt(snapshot, parsed, offset, thing)
  if (thing) return thing
  switch (parsed.kind) {
    case 'cassandra-yaml':
      return tokenHoverAt(snapshot, parsed, offset) ?? settingsHoverAt(snapshot, parsed, offset)
    case 'cql':
      return cqlHoverAt(snapshot, parsed, offset)
    case 'rackdc':
    case 'topology':
      return placeKeyHoverAt(parsed, offset)
    case 'jvm-options':
    case 'cassandra-env':
      return javaOptionHoverAt(snapshot, parsed, offset)
    default:
      return undefined
  }
}

/** The page of the keyspace that is meant; of one that only another schema makes, that one's. */
function keyspacePage({ keyspaces, reportingClusters }: Snapshot, { name, thing }: Mention): string | undefined {
  if (thing.kind === 'keyspace') {
    // A schema that several clusters share is shown for the main one.
    const main = reportingClusters.get(thing.nameSpan.file)?.[0]
    return keyspaceMarkdown(main?.keyspaces.find(keyspace => keyspace.name === thing.name) ?? thing)
  }
  if (thing.kind !== 'missing' || thing.of !== 'keyspace') return undefined
  const elsewhere = keyspaces.find(keyspace => keyspace.name === name)
  return elsewhere && keyspaceMarkdown(elsewhere)
}
