/**
 * Model of a client: an application that uses a Cassandra driver, in one of its configurations. It has no passwords,
 * only their spans.
 */

import type { ConsistencyLevel } from '../../analysis/requests/consistency-level.ts'
import type { SkippedInput } from '../../deployments/skipped-input.ts'
import type { Joined } from '../../source/basis.ts'
import type { Absent, Known, Unknown } from '../../source/fact.ts'
import type { SourceFile } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import type { CodeValue } from '../../syntax/source-code/code-values.ts'
import { type DriverPolicy, type DriverTraits, java4 } from '../../syntax/source-code/driver-table.ts'
import type { CodeStatement } from '../../syntax/source-code/driver-use.ts'

/** A known value without a span is a default of the driver or of Spring Boot. */
export interface KnownSetting<T> extends Known<T> {
  /** The value holds unless this variable, or an include or import that was not read, replaces it. */
  readonly unlessVariable?: string
}

interface UnknownSetting extends Unknown {
  /** Code computes it from a variable that has this value. Only an answer uses that. */
  readonly byDefault?: KnownSetting<string>
}

export type ClientSetting<T> = KnownSetting<T> | Absent | UnknownSetting

export interface ContactPoint {
  /** In lower case, without brackets. */
  readonly host: string
  /** Absent if the driver ignores the contact point because it has no valid port. */
  readonly port: ClientSetting<number>
  /** Covers the host, and the port if it is written beside it. */
  readonly span: Span
  readonly unlessVariable?: string
}

/** The load balancing policy that builds the query plans of one or more execution profiles. */
export interface LoadBalancing {
  /**
   * `basic` needs no local datacenter, and `inferring` takes it from the contact points. `preferring` uses all remote
   * nodes when no local one is up.
   */
  readonly policy: DriverPolicy
  readonly neverRetries?: true
  readonly choosesLiveNodes?: true
  /** Set for a retry policy that is not modeled. It may try other nodes, and with `any-level` also lower the level. */
  readonly retries?: 'same-level' | 'any-level'
  readonly localDatacenter: ClientSetting<string>
  readonly maxNodesPerRemoteDc: ClientSetting<number>
  readonly allowsLocalLevels: ClientSetting<boolean>
  readonly preferredRemoteDcs: readonly KnownSetting<string>[]
  /** The level by which the policy decides on failover. It is that of the first profile that uses the policy. */
  readonly consistency: ClientSetting<ConsistencyLevel>
}

export interface ExecutionProfile {
  /** Undefined for the default profile. */
  readonly name: string | undefined
  /** Set if it stands for only some requests. `statements` are those for which code sets a level. */
  readonly requests?: 'reads' | 'writes' | 'statements'
  /** For `statements`, the value in the code that sets the level. */
  readonly origin?: { readonly span: Span; readonly setting: 'consistency' | 'serialConsistency' } & Pick<
    CodeValue,
    'onlyFor'
  >
  readonly consistency: ClientSetting<ConsistencyLevel>
  readonly serialConsistency: ClientSetting<ConsistencyLevel>
  /** Zero disables the timeout. */
  readonly timeoutMillis: ClientSetting<number>
  readonly loadBalancing: LoadBalancing
}

/** The driver probes a connection that has been silent for the interval, and closes it after the timeout. */
export interface Heartbeat {
  readonly intervalMillis: number
  readonly timeoutMillis: number
}

/** Its basis is likely if its hosts are unknown, and its cluster is the only one that fits. */
export interface Client extends Joined {
  /** The name of the service or workload that runs the application, or else of its folder. */
  readonly name: string
  /** The Spring profile or the file that distinguishes this configuration from others of the application. */
  readonly variant: string | undefined
  /** The root of the application's classpath. Undefined if its files are not in the workspace. */
  readonly application: string | undefined
  /** Identifies the client across revisions. */
  readonly id: string
  readonly format: 'hocon' | 'spring' | 'quarkus' | 'micronaut' | 'code' | 'packaged'
  /** Set for source code and packaged applications. All other clients configure the Java driver 4. */
  readonly driver?: DriverTraits
  /** The source file that sets up the session. */
  readonly codeFile?: SourceFile
  /** The keyspaces that a packaged application creates. */
  readonly schemas?: readonly ParsedCql[]
  /** It creates its keyspace and exits. */
  readonly isSetupJob?: true
  /** The contact points, or else another of its settings. Findings about absent settings are reported here. */
  readonly span: Span
  /** The Compose project or the manifest that runs the application, if any. */
  readonly deployment: { readonly scope: string; readonly namespace: string | undefined } | undefined
  /** The application connects only to its own machine, so its contact points may be ports that Compose publishes. */
  readonly usesPublishedPorts?: boolean
  /** It connects to its own machine, and nothing shows that to be a developer's. */
  readonly mayRunOnNode?: true
  /** Its contact points lead to its own container. It is `possible` if something that was not read may set others. */
  readonly dialsItself?: 'certain' | 'possible'
  readonly statements?: readonly CodeStatement[]
  /** Its code sends no request that was not seen to get a level of its own. */
  readonly setsEveryLevel?: boolean
  /** Its code sends no statement but those that were read whole. */
  readonly showsEveryRequest?: boolean
  /** Set in an answer if it may use another cluster or keyspace instead, and then sends none of these requests. */
  readonly triedIn?: 'cluster' | 'keyspace' | undefined
  /** The other clients that it is tried for, because they send the same requests. */
  readonly alike?: readonly Client[]
  /** Unknown entries are left out. */
  readonly contactPoints: readonly ContactPoint[]
  readonly hasUnknownContactPoints: boolean
  /** The name as Cassandra stores it: in lower case, unless it is quoted. */
  readonly keyspace: ClientSetting<string>
  /** Set in an answer that has chosen the keyspace. */
  readonly hasAssumedKeyspace?: true
  readonly usesTls: ClientSetting<boolean>
  readonly hasCredentials: ClientSetting<boolean>
  /** The role that it logs in as, if a file names it. */
  readonly user?: KnownSetting<string>
  /** What Spring Data does to the tables at every start, in upper case with underscores, such as `RECREATE`. */
  readonly schemaAction?: ClientSetting<string>
  /** Undefined if it is unknown. */
  readonly heartbeat?: Heartbeat | undefined
  /** The default profile is first. */
  readonly profiles: readonly [ExecutionProfile, ...ExecutionProfile[]]
  /** Values that the driver or Spring Boot rejects. Their settings are unknown. */
  readonly invalidValues: readonly InvalidClientValue[]
  /** Keys that neither the driver nor Spring Boot reads. */
  readonly ignoredSettings?: readonly IgnoredSetting[]
  /** A driver file beside Spring's files that Spring Boot does not load. */
  readonly unusedDriverFile: Span | undefined
  /** The effective value of every option that is set, whether it is modeled or not. */
  readonly options: ReadonlyMap<string, Span>
  /** What was not read or resolved, although it may change the settings. */
  readonly skipped: readonly SkippedSetting[]
}

export interface SkippedSetting extends SkippedInput {
  /** Set if only the value of this option is unknown. */
  readonly option?: string
}

export interface InvalidClientValue {
  readonly span: Span
  readonly option: string
  /** A noun phrase, such as `a duration`. */
  readonly expected: string
  readonly replacement?: string | undefined
  /** Set if the key is at fault instead of its value. It is the key to use. */
  readonly newKey?: string
}

export interface IgnoredSetting {
  /** The key, or the value if the key has no span. */
  readonly span: Span
  readonly name: string
  readonly reader: 'Spring Boot' | 'The driver'
  /** The name that was probably meant, and the edit that writes it. */
  readonly replacement: string | undefined
  readonly edit: TextEdit | undefined
  /** Set if the key has the prefix of another version of Spring Boot. */
  readonly wrongPrefix?:
    | { readonly written: string; readonly expected: string; readonly version: KnownSetting<string> }
    | undefined
  /** Set if the key has no effect because the application builds its session here, and not through Spring Boot. */
  readonly ownSession?: Span
  /** It was meant to set what Foretell simulates, and an application is unlikely to read it itself. */
  readonly isHarmful: boolean
}

/** Checks whether a client has no contact points because the key that has them is ignored. */
export const hasIgnoredContactPoints = ({
  contactPoints,
  hasUnknownContactPoints,
  ignoredSettings = [],
}: Client): boolean =>
  contactPoints.length === 0 &&
  !hasUnknownContactPoints &&
  ignoredSettings.some(({ replacement = '' }) => /contact.?points/i.test(replacement))

/** The configurations of one application have the same key. */
export const getApplicationKey = ({ codeFile, application, name }: Client): string =>
  codeFile?.path ?? application ?? name

/** Returns undefined if a variable may replace the name. */
export const findUser = ({ user }: Client): string | undefined => (user && isStated(user) ? user.value : undefined)

export const getDriver = ({ driver }: Client): DriverTraits => driver ?? java4

/** Checks whether a file states the value, and no variable is expected to replace it. */
export function isStated<T>(setting: ClientSetting<T>): setting is KnownSetting<T> & { readonly span: Span } {
  return setting.kind === 'known' && setting.span !== undefined && setting.unlessVariable === undefined
}

/** Lists what tells a client apart from the others of its application, such as "profile prod". */
export function listClientQualifiers({ variant }: Client, profile?: ExecutionProfile): readonly string[] {
  return [variant, profile && describeProfile(profile)].flatMap(qualifier => qualifier || [])
}

/** Returns text such as "execution profile slow", or undefined for the default profile. */
export function describeProfile(profile: ExecutionProfile): string | undefined {
  const { name, requests, origin } = profile
  const consistency = profile[origin?.setting ?? 'consistency']
  if (requests !== 'statements') return name === undefined ? requests : `execution profile ${name}`
  return consistency.kind === 'known' ? `statements at ${consistency.value}` : 'some statements'
}

/** Returns text such as "client `shop` (profile prod)". */
export function describeClient(client: Client, profile?: ExecutionProfile): string {
  const suffix = listClientQualifiers(client, profile).join(', ')
  const details = [suffix, client.alike && `and ${client.alike.length} like it`].filter(Boolean).join(', ')
  return `client \`${client.name}\`${details === '' ? '' : ` (${details})`}`
}

const unreadSources: ReadonlyMap<string, string> = new Map([
  ['include', 'the included file that was not read'],
  ['spring.config.import', 'the import that was not read'],
  ['spring.config.location', 'the file that was not read'],
  ['contact-points', 'the code or the environment'],
  ['framework-version', 'the code or another version of the framework'],
  ['SPRING_CASSANDRA_*', 'a variable that was not read'],
  ['SPRING_PROFILES_ACTIVE', 'an active Spring profile'],
])

/** Names the `unlessVariable` of a setting. */
export const describeOverride = (variable: string): string => unreadSources.get(variable) ?? `\`${variable}\``

export const isVariable = (override: string): boolean => !unreadSources.has(override)
