/** The failover options and retry policies that source code gives to a driver, alone or on top of its files. */

import { unique } from '../../collections/lists.ts'
import { omitUndefined } from '../../collections/omit-undefined.ts'
import { knownValue, unknown } from '../../source/fact.ts'
import { getSpanText } from '../../source/span.ts'
import type { CodeValue } from '../../syntax/source-code/code-values.ts'
import type { DriverSetting } from '../../syntax/source-code/driver-table.ts'
import type { DriverUse } from '../../syntax/source-code/driver-use.ts'
import { classifyRetryPolicy, policiesByClass, skipRetryPolicy } from '../client-config/driver-settings.ts'
import type { Client, ClientSetting, ExecutionProfile, LoadBalancing } from './client.ts'
import { toSetting } from './code-environment.ts'
import { toLevel } from './stated-client.ts'

const select = (values: readonly CodeValue[], setting: DriverSetting): readonly CodeValue[] =>
  values.filter(value => value.setting === setting)

/** An option is known if every place gives it the same literal. Undefined if no place sets it. */
function readOption<T>(
  values: readonly CodeValue[],
  parse: (text: string) => T | undefined,
): ClientSetting<T> | undefined {
  const settings = values.map(value => toSetting(value))
  const [first] = settings
  if (!first) return undefined
  const value = first.kind === 'known' ? parse(first.value) : undefined
  return first.kind === 'known' && value !== undefined && unique(settings.map(knownValue)).length === 1
    ? { ...first, value }
    : unknown('it is computed', values[0]!.span)
}

/** Returns only what the code sets. */
function readRouting(values: readonly CodeValue[]): Partial<LoadBalancing> {
  const retries = select(values, 'retryPolicy').map(({ literal }) => classifyRetryPolicy(literal?.value))
  return omitUndefined({
    maxNodesPerRemoteDc: readOption(select(values, 'remoteNodes'), text => (/\D/.test(text) ? undefined : +text)),
    allowsLocalLevels: readOption(select(values, 'localLevels'), text => text === 'true'),
    retries: retries.includes('any-level') ? 'any-level' : retries.find(Boolean),
  })
}

/** Applies the failover options and retry policies in code to every profile of a client. */
export function addRouting(client: Client, values: readonly CodeValue[], more: Partial<LoadBalancing> = {}): Client {
  const routing = { ...more, ...readRouting(values) }
  if (Object.keys(routing).length === 0) return client
  const change = (profile: ExecutionProfile) => ({
    ...profile,
    loadBalancing: { ...profile.loadBalancing, ...routing },
  })
  const [main, ...others] = client.profiles
  const policies = select(values, 'retryPolicy').filter(({ literal }) => classifyRetryPolicy(literal?.value))
  return {
    ...client,
    profiles: [change(main), ...others.map(change)],
    skipped: [...client.skipped, ...policies.map(({ span }) => skipRetryPolicy(span))],
  }
}

/** Returns the policy of the Java driver 4 that the code names, or `custom` for a filter or a class of its own. */
export function readPolicyClass(values: readonly CodeValue[]): LoadBalancing['policy'] | undefined {
  const [policy, second] = unique(
    select(values, 'policy').map(({ span }) => {
      const named = getSpanText(span).split(/\W/)
      return named.map(name => policiesByClass.get(name)).find(Boolean) ?? 'custom'
    }),
  )
  return second ? 'custom' : policy
}

/**
 * Applies the calls of a session's builder to the client of a configuration file, over which they take precedence.
 * Returns the values that became its defaults too.
 */
export function applyBuilders(
  client: Client,
  uses: readonly DriverUse[],
): { readonly client: Client; readonly applied: readonly CodeValue[] } {
  const values = uses.flatMap(use => use.values)
  const policy = readPolicyClass(values)

  // A file on the classpath is read as a client of its own.
  const loader = select(values, 'options').find(({ span }) => !getSpanText(span).includes('fromClasspath('))

  // With several sessions, each has only some of the calls.
  const isShared = select(values, 'session').length > 1
  const routed = addRouting(
    client,
    isShared
      ? values.map(value => (value.setting === 'retryPolicy' ? value : { ...value, literal: undefined }))
      : values,
    omitUndefined({ policy, maxNodesPerRemoteDc: loader && unknown('it may be set elsewhere', loader.span) }),
  )

  // The builder's levels and datacenter become those of the main profile.
  const [main, ...others] = routed.profiles
  const [level, serial] = (['level', 'serialLevel'] as const).map(setting =>
    isShared ? undefined : select(values, setting)[0],
  )
  const datacenter = !isShared && readOption(select(values, 'datacenter'), text => text)
  const { localDatacenter } = main.loadBalancing
  const moves = datacenter && datacenter.kind === 'known' && localDatacenter.kind === 'known'
  if (!level && !serial && !moves) return { client: routed, applied: [] }

  const consistency = level ? toLevel(toSetting(level)) : main.consistency
  const serialConsistency = serial ? toLevel(toSetting(serial)) : main.serialConsistency
  const loadBalancing = { ...main.loadBalancing, consistency, localDatacenter: moves ? datacenter : localDatacenter }
  // A profile that inherited the main profile's load balancing follows it to the new level and datacenter.
  const sharing = others.map(profile =>
    profile.loadBalancing.consistency === main.loadBalancing.consistency ? { ...profile, loadBalancing } : profile,
  )

  return {
    client: { ...routed, profiles: [{ ...main, consistency, serialConsistency, loadBalancing }, ...sharing] },
    applied: [level ?? [], serial ?? []].flat(),
  }
}
