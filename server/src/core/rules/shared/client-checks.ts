/** Message text, entities and fixes shared by the rules about clients. */

import type { RingReplication } from '../../analysis/ring/cluster-topology.ts'
import { getDatacenterRf } from '../../analysis/ring/cluster-topology.ts'
import { joinTexts, type Text, text } from '../../format/text.ts'
import {
  type Client,
  type ClientSetting,
  describeOverride,
  type ExecutionProfile,
  listClientQualifiers,
} from '../../model/client/client.ts'
import { getRingReplication } from '../../model/client/workload.ts'
import type { Cluster, Keyspace } from '../../model/cluster/cluster.ts'
import { type Entity, fileEntity } from '../../model/entity.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import { getSpanText, type Span } from '../../source/span.ts'
import type { FindingEffect, Fix, Violation } from '../rule.ts'

export interface ClientSubject {
  readonly cluster: Cluster
  readonly client: Client
  /** The start of a sentence, such as "Client shop". */
  readonly name: Text
}

export interface ProfileSubject extends ClientSubject {
  readonly profile: ExecutionProfile
  /** Undefined unless the client names a keyspace whose replication is known. */
  readonly target: { readonly keyspace: Keyspace; readonly replication: RingReplication } | undefined
}

export interface ClientViolation extends Omit<Violation, 'entities' | 'effect'> {
  readonly effect: FindingEffect
  /** The settings that the finding rests on. If a variable may replace one of them, the finding only informs. */
  readonly basis?: readonly (ClientSetting<unknown> | { readonly unlessVariable?: string })[]
  /** The entities at fault, besides the cluster and the file. */
  readonly entities?: readonly Entity[]
}

/** The first qualifier is a value of its own, because it may be the path of the client's file. */
function nameClient(client: Client, profile?: ExecutionProfile): Text {
  const [first, second] = listClientQualifiers(client, profile)
  return text`Client ${client}${first && text` (${first}${second && `, ${second}`})`}`
}

/** Runs a check on each client of a cluster. Clients share lines, so each line is reported once. */
export function* checkClients(
  cluster: Cluster,
  check: (subject: ClientSubject) => Iterable<ClientViolation>,
): Generator<Violation> {
  const byLine = new Map<string, Violation>()
  for (const client of cluster.clients)
    for (const { basis = [], entities = [], ...violation } of check({
      cluster,
      client,
      name: nameClient(client),
    })) {
      // The default contact point leads to this cluster only if nothing else sets one.
      const isDefault = client.usesPublishedPorts && client.contactPoints.length === 0
      const [variable = isDefault && violation.effect !== 'informs' ? 'contact-points' : undefined] = basis.flatMap(
        setting => ('unlessVariable' in setting ? (setting.unlessVariable ?? []) : []),
      )
      const effect = variable === undefined ? violation.effect : 'informs'

      const { file, start } = resolveOrigin(violation.span)
      const key = `${effect} ${start} ${file.path}`
      const earlier = byLine.get(key)
      if (earlier) {
        byLine.set(key, { ...earlier, clients: [...earlier.clients!, client] })
        continue
      }

      byLine.set(key, {
        ...violation,
        effect,
        restsOn: client,
        clients: [client],
        ...(variable !== undefined && {
          ...((violation.atFirstStart || violation.effect === 'never-works') && { atFirstStart: 'may-stop' as const }),
          headline: text`${violation.headline} (unless overridden)`,
          detail: joinTexts(
            violation.detail,
            `This does not apply if ${describeOverride(variable)} sets another value.`,
          ),
        }),
        entities: [cluster, fileEntity(file), ...entities],
      })
    }
  yield* byLine.values()
}

/** Runs a check on each execution profile of each client. */
export function checkProfiles(
  cluster: Cluster,
  check: (subject: ProfileSubject) => Iterable<ClientViolation>,
): Iterable<Violation> {
  return checkClients(cluster, function* ({ client }) {
    const keyspace = cluster.keyspaces.find(
      ({ name }) => client.keyspace.kind === 'known' && name === client.keyspace.value,
    )
    const replication = keyspace && getRingReplication(keyspace)
    const target = replication && { keyspace, replication }
    for (const profile of client.profiles)
      yield* check({ cluster, client, profile, target, name: nameClient(client, profile) })
  })
}

export const hasReplicasIn = (replication: RingReplication, datacenter: string): boolean =>
  replication.kind === 'simple' || getDatacenterRf(replication, datacenter) > 0

/** Returns the span of the first setting that a file states, or else that of the client. */
export function locateSetting(client: Client, ...settings: readonly ClientSetting<unknown>[]): Span {
  return settings.flatMap(setting => (setting.kind === 'known' && setting.span) || [])[0] ?? client.span
}

/** Creates a fix that replaces a value, unless the value is composed of several parts. */
export function createValueFix(
  span: Span,
  oldText: string,
  fix: Omit<Fix, 'edits'> & { newText: string },
): readonly Fix[] {
  const { newText, ...rest } = fix
  return getSpanText(span) === oldText && /^[\w.:-]+$/.test(newText) ? [{ ...rest, edits: [{ span, newText }] }] : []
}

/** Returns the effect of a total or partial failure. A default only informs, because code may replace it. */
export function selectEffect({ isDefault, isTotal }: { isDefault: boolean; isTotal: boolean }): FindingEffect {
  if (isDefault) return 'informs'
  return isTotal ? 'never-works' : 'breaks-later'
}

/** Ends a help line about a setting that no file has. */
export const unlessSetInCode = ', unless the application does so in its code'
