/**
 * Accounts for the edits of clients by their effective options instead of by lines, because most lines of an
 * application's files have nothing to do with Cassandra, and its options also come from other files.
 */

import { memoize } from '../../cache/memoize.ts'
import { listDisplayedSettings, matchClients } from '../../changes/client-changes.ts'
import type { ModelComparison } from '../../changes/comparison.ts'
import { unique } from '../../collections/lists.ts'
import { code, msg } from '../../format/message-template.ts'
import { capitalize } from '../../format/text-format.ts'
import { type Client, describeClient } from '../../model/client/client.ts'
import { isDevelopmentClient } from '../../model/client/client-gaps.ts'
import { listClustersWithNodes } from '../../model/cluster/cluster.ts'
import { type NotAnalyzed, notAnalyzedAt } from '../../source/not-analyzed.ts'
import { getSpanText, type Span } from '../../source/span.ts'

/** Lists the edited options that are not compared as settings. Values are never quoted, because they may be secret. */
export function listClientEditGaps({ before, after, clusters }: ModelComparison): readonly NotAnalyzed[] {
  const compared = new Set(clusters.flatMap(({ clients }) => clients.map(pair => pair.after)))
  const connected = new Set([before, after].flatMap(listClustersWithNodes).flatMap(({ clients }) => clients))
  const { pairs, added } = matchClients(before.clients, after.clients)

  const describeUnchecked = (client: Client) =>
    connected.has(client) || (isDevelopmentClient(client) && !(client.mayRunOnNode && after.nodes.length > 0))
      ? []
      : [
          notAnalyzedAt(
            client.span,
            `The settings of ${describeClient(client)} were changed, but it leads to no cluster in these files.`,
            ['clients'],
          ),
        ]

  const edited = pairs.flatMap(pair => {
    const isCompared = compared.has(pair.after)
    const [oldOptions, newOptions] = [pair.before, pair.after].map(client =>
      isCompared ? listUnmodeledOptions(client) : client.options,
    )
    // Credentials are compared only by whether the client has any.
    const gainsCredentials =
      isCompared && pair.before.hasCredentials.kind === 'absent' && pair.after.hasCredentials.kind === 'known'
    const names = unique([...newOptions!.keys(), ...oldOptions!.keys()]).filter(name => {
      if (gainsCredentials && /(?:auth-provider\.class|username|password)$/.test(name)) return false
      const [oldSpan, newSpan] = [oldOptions!.get(name), newOptions!.get(name)]
      return !oldSpan || !newSpan || getSpanText(oldSpan) !== getSpanText(newSpan)
    })

    if (!isCompared) return names.length === 0 ? [] : describeUnchecked(pair.after)
    if (names.length === 0) return []

    const subjects = unique(names.map(name => (/^[\w.-]{1,120}$/.test(name) ? code(name) : 'an option')))
    const reason = msg`${subjects} of ${describeClient(pair.after)} [was|were] changed. Foretell cannot tell what effect that has.`
    return notAnalyzedAt(newOptions!.get(names[0]!) ?? pair.after.span, capitalize(reason), ['clients'])
  })

  return [...edited, ...added.flatMap(describeUnchecked)]
}

const listUnmodeledOptions = memoize((client: Client): ReadonlyMap<string, Span> => {
  const modeled = [...listDisplayedSettings(client).values()].flatMap(({ spans }) => spans)
  const isModeled = ({ file, start, end }: Span) =>
    modeled.some(span => span.file === file && start <= span.start && span.end <= end)
  return new Map([...client.options].filter(([name, span]) => !isModeled(span) && !isModeledProperty(name)))
})

/** Spring properties that become settings. Their values may be placeholders, whose replacements have other spans. */
function isModeledProperty(name: string): boolean {
  const letters = name.replace(/^spring\.(?:data\.)?cassandra|[.\d]/g, '')
  return /^(?:contactpoints|port|keyspacename|localdatacenter|request(?:(?:serial)?consistency|timeout))$/.test(letters)
}
