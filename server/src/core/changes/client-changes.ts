/** Matches the clients of two revisions, and lists the differences in their modeled settings. */

import { memoize } from '../cache/memoize.ts'
import { groupBy } from '../collections/group-by.ts'
import { unique } from '../collections/lists.ts'
import { formatDuration } from '../format/duration.ts'
import { capitalize } from '../format/text-format.ts'
import {
  type Client,
  type ClientSetting,
  describeClient,
  describeProfile,
  type ExecutionProfile,
} from '../model/client/client.ts'
import { absent } from '../source/fact.ts'
import { redactLogins } from '../source/redact-secrets.ts'
import { getCommonFolder } from '../source/source-file.ts'
import type { Span } from '../source/span.ts'
import type { RevisionChange } from './change.ts'
import { needs } from './change.ts'
import { type BeforeAfter, type MatchResult, matchByKeys } from './match-by-keys.ts'

/** A client keeps its identity if its files move, or if a container starts to run it. */
export function matchClients(before: readonly Client[], after: readonly Client[]): MatchResult<Client> {
  const places = new Map([before, after].flatMap(listPlaces))
  return matchByKeys(before, after, [
    ({ id }) => id,
    ({ name, variant }) => `${name}\n${variant}`,
    ({ application, variant }) => `${application}\n${variant}`,
    client => places.get(client)!.path,
    client => places.get(client)!.copy,
  ])
}

/** Tells namesakes apart after their folders are renamed: by the rest of the path, or as the nth of equal files. */
function listPlaces(clients: readonly Client[]) {
  return [...groupBy(clients, ({ name, variant }) => `${name}\n${variant}`)].flatMap(([key, namesakes]) => {
    const files = namesakes.map(({ span }) => span.file)
    const folder = getCommonFolder(files.map(({ path }) => path))
    return namesakes.map((client, index) => {
      const { path, text } = files[index]!
      const number = files.slice(0, index).filter(other => other.text === text).length
      return [
        client,
        { path: `${key}\n${folder === '' ? path : path.slice(folder.length + 1)}`, copy: `${key}\n${number}\n${text}` },
      ] as const
    })
  })
}

interface DisplayedSetting {
  readonly text: string
  readonly spans: readonly Span[]
}

/** Lists the modeled settings by their names. An execution profile has only those in which it differs. */
export const listDisplayedSettings = memoize((client: Client): ReadonlyMap<string, DisplayedSetting> => {
  const { contactPoints, profiles } = client
  const points = contactPoints.map(({ host, port }) => (port.kind === 'known' ? `${host}:${port.value}` : host))
  const defaults = new Map(listProfileSettings(profiles[0]))
  return new Map([
    [
      'contact-points',
      {
        text:
          [...points.map(redactLogins).sort(), ...(client.hasUnknownContactPoints ? ['unknown'] : [])].join(', ') ||
          'not set',
        spans: contactPoints.flatMap(({ span, port }) => [span, ...display(port).spans]),
      },
    ],
    ['keyspace', display(client.keyspace)],
    ['TLS', display(client.usesTls, isEnabled => (isEnabled ? 'on' : 'off'))],
    ['credentials', { text: display(client.hasCredentials, () => 'set').text, spans: [] }],
    ['schema-action', display(client.schemaAction ?? absent)],
    ...defaults,
    ...profiles.slice(1).flatMap(profile =>
      listProfileSettings(profile)
        .filter(([name, { spans }]) => spans[0] !== defaults.get(name)!.spans[0])
        .map(([name, setting]) => [`${name} of ${describeProfile(profile) ?? 'another place'}`, setting] as const),
    ),
  ])
})

function listProfileSettings(profile: ExecutionProfile): readonly (readonly [string, DisplayedSetting])[] {
  const { localDatacenter, maxNodesPerRemoteDc, allowsLocalLevels, preferredRemoteDcs } = profile.loadBalancing
  const preferred = {
    text: preferredRemoteDcs.map(({ value }) => value).join(', ') || 'not set',
    spans: preferredRemoteDcs.flatMap(({ span }) => span ?? []),
  }
  return [
    ['local-datacenter', display(localDatacenter)],
    ['consistency', display(profile.consistency)],
    ['serial-consistency', display(profile.serialConsistency)],
    ['timeout', display(profile.timeoutMillis, millis => formatDuration(millis))],
    ['max-nodes-per-remote-dc', display(maxNodesPerRemoteDc)],
    ['allow-for-local-consistency-levels', display(allowsLocalLevels)],
    ['preferred-remote-dcs', preferred],
  ]
}

function display<T>(setting: ClientSetting<T>, format: (value: T) => string = String): DisplayedSetting {
  if (setting.kind !== 'known') return { text: setting.kind === 'absent' ? 'not set' : 'unknown', spans: [] }
  return { text: format(setting.value), spans: setting.span ? [setting.span] : [] }
}

export function listClientChanges({ before, after }: BeforeAfter<Client>): readonly RevisionChange[] {
  const [oldSettings, newSettings] = [listDisplayedSettings(before), listDisplayedSettings(after)]
  return unique([...newSettings.keys(), ...oldSettings.keys()]).flatMap((key): RevisionChange[] => {
    const [oldText, newText] = [oldSettings, newSettings].map(settings => settings.get(key)?.text ?? 'not set')
    if (oldText === newText) return []
    return [
      {
        ...createChange(after, `${key} changes from ${oldText} to ${newText}`),
        key: `${after.name} ${key}`,
        option: key,
        before: oldText === 'not set' ? undefined : oldText,
        after: newText === 'not set' ? undefined : newText,
        span: newSettings.get(key)?.spans[0] ?? after.span,
      },
    ]
  })
}

/** Describes a client that only one revision of a cluster has. */
export function createClientMembershipChange(client: Client, side: 'before' | 'after'): RevisionChange {
  const name = capitalize(describeClient(client))
  const description = side === 'after' ? `${name} is new in this cluster.` : `${name} is no longer in the files.`
  return { ...createChange(client, ''), [side]: client.name, side, description }
}

function createChange(client: Client, difference: string): RevisionChange {
  return {
    kind: 'client',
    nodes: [],
    key: client.name,
    before: undefined,
    after: undefined,
    ...needs('release'),
    span: client.span,
    side: 'after',
    description: `${capitalize(describeClient(client))}: ${difference}.`,
  }
}
