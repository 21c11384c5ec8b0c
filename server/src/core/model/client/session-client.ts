/** Creates the client of one session in source code, from the settings in its file. */

import { isSerialLevel } from '../../analysis/requests/consistency-level.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { absent, known, knownValue, unknown } from '../../source/fact.ts'
import { describeLimit, inputLimits } from '../../source/limits.ts'
import { baseName } from '../../source/source-file.ts'
import { getSpanText, type Span, toAnchorSpan } from '../../source/span.ts'
import { toStoredName } from '../../syntax/cql/name-parser.ts'
import { type CodeValue, isLevelSetting } from '../../syntax/source-code/code-values.ts'
import type { DriverTraits } from '../../syntax/source-code/driver-table.ts'
import { type Driver, type DriverSetting, java4 } from '../../syntax/source-code/driver-table.ts'
import type { DriverUse } from '../../syntax/source-code/driver-use.ts'
import type { Client, ClientSetting, ContactPoint, ExecutionProfile } from './client.ts'
import { type CodeEnvironment, toSetting } from './code-environment.ts'
import { addRouting, readPolicyClass } from './code-routing.ts'
import { readLevel } from './level-defaults.ts'
import { locateOnHost } from './local-contact-points.ts'
import { skipClient } from './skip-client.ts'
import { createProfile, parseHostList, readUser, toLevel, toPort, unreadSettings } from './stated-client.ts'

const isInside = ({ start, end }: Span, outer: Span): boolean => outer.start <= start && end <= outer.end

interface SessionUse extends DriverUse {
  readonly driver: Driver
  /** The call that creates the session. */
  readonly session?: Span | undefined
  /** It stands for more sessions than the limit allows. */
  readonly isMerged?: boolean
}

export function splitSessions(use: SessionUse): readonly SessionUse[] {
  const { values } = use
  const hasDatacenter = values.some(({ setting }) => setting === 'datacenter')
  const all = values.filter(({ setting }) => setting === 'session')
  const settings = values.filter(({ setting }) => setting !== 'session')
  const hosts = settings.filter(({ setting }) => setting === 'hosts')
  // A call without contact points beside one with them is usually another library's.
  const withHosts = all.filter(session => hosts.some(({ span }) => isInside(span, session.span)))
  const sessions = [...new Map(withHosts.map(session => [getSpanText(session.span), session])).values()]
  const isMerged = sessions.length > inputLimits.codeSessions.max
  if (sessions.length < 2 || isMerged)
    return [{ ...use, values: settings, session: (withHosts[0] ?? all[0])?.span, isMerged }]
  // Only variables show which session the settings outside the calls are for.
  const shared = settings
    .filter(value => !withHosts.some(session => isInside(value.span, session.span)))
    .map(value =>
      isLevelSetting(value) ? value : { ...value, literal: undefined, variable: undefined, property: undefined },
    )
  return sessions.map(session => {
    const own = settings.filter(value => isInside(value.span, session.span))
    const policy = own.some(({ setting }) => setting === 'policy') && hasDatacenter ? use.policy : undefined
    return { ...use, values: [...own, ...shared], policy: policy ?? (use.policy && 'custom'), session: session.span }
  })
}

const inherit = <T>(setting: ClientSetting<T>, fallback: ClientSetting<T> | undefined): ClientSetting<T> =>
  setting.kind === 'absent' ? (fallback ?? setting) : setting

/** A session opens `system` only to create or choose its keyspace. */
const listValues = ({ values }: SessionUse, setting: DriverSetting): readonly CodeValue[] =>
  values.filter(value => value.setting === setting && (setting !== 'keyspace' || value.literal?.value !== 'system'))

const hasOtherSettings = (use: SessionUse): boolean =>
  !use.session || listValues(use, 'options').length > 0 || /\.\.\.\w|\*\*\w/.test(getSpanText(use.session))

function readSetting(use: SessionUse, environment: CodeEnvironment, setting: DriverSetting): ClientSetting<string> {
  const values = listValues(use, setting)
  const [first, ...others] = values.map(value => toSetting(value, environment))
  if (!first) return hasOtherSettings(use) ? unknown('it may be set elsewhere') : absent
  const isUniform = others.every(other => knownValue(other) === knownValue(first))
  return isUniform ? first : unknown('the file has several values for it', values[0]!.span)
}

/** Returns undefined for an unknown host. A default stays undecided, because it is usually for development. */
function readHost(
  use: SessionUse,
  environment: CodeEnvironment,
  value: CodeValue,
): readonly ContactPoint[] | undefined {
  const host = toSetting(value, { ...environment, mayBeSet: () => true })
  if (host.kind !== 'known') return undefined
  const { unlessVariable } = host
  const port = toPort(value.port ? toSetting(value.port, environment) : readSetting(use, environment, 'port'))
  return parseHostList({ value: host.value, span: host.span! }, port).map(point => ({
    ...point,
    ...(unlessVariable && { unlessVariable }),
  }))
}

function readDatacenter(use: SessionUse, environment: CodeEnvironment): ClientSetting<string> {
  const { policy, baseClass, span } = use
  // Round robin ignores a datacenter.
  const datacenter = policy === 'basic' ? absent : readSetting(use, environment, 'datacenter')
  if (datacenter.kind !== 'absent' || !baseClass) return datacenter
  if (span.file.text.includes('getLocalDataCenter')) return unknown('it is computed')
  return { ...known('datacenter1', toAnchorSpan(baseClass)), unlessVariable: 'framework-version' }
}

function createProfiles(
  use: SessionUse,
  environment: CodeEnvironment,
  inherited: ExecutionProfile | undefined,
): Client['profiles'] {
  const { driver } = use
  const policy = driver.name === java4.name ? readPolicyClass(use.values) : use.policy
  const [level] = listValues(use, 'level')
  const [serial] = listValues(use, 'serialLevel')
  const consistency = level ? readLevel(level, environment) : toLevel(readSetting(use, environment, 'level'))
  const datacenter = readDatacenter(use, environment)
  const localDatacenter = inherit(datacenter, inherited?.loadBalancing.localDatacenter)

  const profile = {
    ...createProfile(
      inherit(inherit(consistency, inherited?.consistency), known(driver.defaultLevel)),
      {
        ...inherited?.loadBalancing,
        policy: policy ?? inherited?.loadBalancing.policy ?? driver.defaultPolicy,
        localDatacenter,
      },
      driver,
    ),
    serialConsistency: serial
      ? readLevel(serial, environment)
      : inherit(toLevel(readSetting(use, environment, 'serialLevel')), inherited?.serialConsistency),
  }

  // Fixes and renames edit each place that names the datacenter.
  const places = listValues(use, 'datacenter').map(value => toSetting(value, environment))
  const distinct = new Map(places.map(place => [place.kind === 'known' && place.span?.start, place]))
  const repeats = (datacenter.kind === 'known' ? [...distinct.values()].slice(1) : []).map(place => ({
    ...profile,
    loadBalancing: { ...profile.loadBalancing, localDatacenter: place },
  }))
  return [profile, ...repeats]
}

export function createClient(
  use: SessionUse,
  environment: CodeEnvironment,
  variant: string | undefined,
  base: Client | undefined,
): Client {
  const {
    driver,
    values,
    session,
    span: { file },
  } = use
  const { container } = environment

  const hosts = listValues(use, 'hosts').map(value => readHost(use, environment, value))
  const ownPoints = [
    ...new Map(
      hosts.flatMap(points => points ?? []).map(point => [`${point.host} ${point.span.start}`, point]),
    ).values(),
  ]
  const keyspace = readSetting(use, environment, 'keyspace')

  const client: Client = {
    ...unreadSettings,
    ...(base?.user && { user: base.user }),
    ...readUser(readSetting(use, environment, 'user')),
    name: baseName(file.path),
    variant,
    application: base?.application ?? file.path,
    id: [file.path, container?.scope, container?.namespace, variant].join('\n'),
    format: 'code',
    driver,
    codeFile: file,
    span: ownPoints.find(({ span }) => span.file === file)?.span ?? toFirstWord(session ?? values[0]!.span),
    deployment: container ? { scope: container.scope, namespace: container.namespace } : base?.deployment,
    contactPoints: [...ownPoints, ...(base?.contactPoints ?? [])],
    hasUnknownContactPoints:
      hosts.includes(undefined) ||
      (hosts.length === 0 && hasOtherSettings(use)) ||
      base?.hasUnknownContactPoints === true,
    keyspace:
      keyspace.kind === 'known'
        ? { ...keyspace, value: toSessionKeyspace(keyspace.value, driver) }
        : inherit(keyspace, base?.keyspace),
    profiles: createProfiles(use, environment, base?.profiles[0]),
    options: indexOptions(values),
    skipped: use.isMerged
      ? [
          skipClient(
            session!,
            `Its sessions were analyzed as one client, because there are ${describeLimit(inputLimits.codeSessions)}.`,
          ),
        ]
      : [],
  }

  const defaults = [listValues(use, 'level')[0], listValues(use, 'serialLevel')[0]]
  const others = values.filter(value => !defaults.includes(value))
  return addRequests(addRouting(locateOnHost([client], true)[0]!, values), { ...use, values: others }, [environment])
}

const indexOptions = (values: readonly CodeValue[]): Client['options'] =>
  new Map(
    [...groupBy(values, ({ setting }) => setting)].flatMap(([setting, group]) =>
      group.map(({ span }, index) => [index === 0 ? setting : `${setting}.${index}`, span] as const),
    ),
  )

/** A call may span many lines. */
const toFirstWord = (span: Span): Span => ({ ...span, end: span.start + getSpanText(span).search(/\W|$/) })

/** Adds the statements of a file, and a profile for each place that sets a level for some statements. */
export function addRequests(client: Client, use: DriverUse, environments: readonly CodeEnvironment[]): Client {
  const [main] = client.profiles
  const added = use.values.filter(isLevelSetting).flatMap(value =>
    environments.map((environment): ExecutionProfile => {
      const level = readLevel(value, environment)
      const isSerial = /serial/i.test(value.setting) && (level.kind !== 'known' || isSerialLevel(level.value))
      const setting = isSerial ? 'serialConsistency' : 'consistency'
      const origin = { span: value.span, setting, onlyFor: value.onlyFor } as const
      const profile = { ...main, name: undefined, requests: 'statements', origin, serialConsistency: absent } as const
      // The level of a statement also decides whether it fails over.
      const loadBalancing = isSerial ? main.loadBalancing : { ...main.loadBalancing, consistency: level }
      return { ...profile, loadBalancing, [setting]: level }
    }),
  )
  return {
    ...client,
    profiles: [...client.profiles, ...added],
    statements: unique([...(client.statements ?? []), ...use.statements]),
    showsEveryRequest: client.showsEveryRequest !== false && use.showsEveryRequest === true,
    setsEveryLevel: client.setsEveryLevel !== false && use.setsEveryLevel === true,
  }
}

/** The Java drivers read the name as CQL does. The others put it in double quotes, so its case matters. */
const toSessionKeyspace = (name: string, { family }: Pick<DriverTraits, 'family'>): string =>
  family === 'java' || name.startsWith('"') ? toStoredName(name) : name
