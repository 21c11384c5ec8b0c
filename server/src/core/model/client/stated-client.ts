/** The parts that clients in source code and packaged applications share. Neither has the Java driver's options. */

import { type ConsistencyLevel, isConsistencyLevel } from '../../analysis/requests/consistency-level.ts'
import { omitUndefined } from '../../collections/omit-undefined.ts'
import { absent, known, unknown } from '../../source/fact.ts'
import { createSpan, getSpanText, type Located } from '../../source/span.ts'
import type { DriverTraits } from '../../syntax/source-code/driver-table.ts'
import type { Client, ClientSetting, ContactPoint, ExecutionProfile, LoadBalancing } from './client.ts'

export const unreadSettings: Pick<Client, 'usesTls' | 'hasCredentials' | 'invalidValues' | 'unusedDriverFile'> = {
  usesTls: unknown('it is not read'),
  hasCredentials: unknown('it is not read'),
  invalidValues: [],
  unusedDriverFile: undefined,
}

export function createProfile(
  consistency: ClientSetting<ConsistencyLevel>,
  routing: Pick<LoadBalancing, 'policy' | 'localDatacenter'> & Partial<LoadBalancing>,
  { neverRetries, choosesLiveNodes, failsOverAtLocalLevels }: DriverTraits,
): ExecutionProfile {
  const allowsLocalLevels = failsOverAtLocalLevels ? known(true) : absent
  const failover = { maxNodesPerRemoteDc: absent, allowsLocalLevels, preferredRemoteDcs: [] }
  return {
    name: undefined,
    consistency,
    serialConsistency: absent,
    timeoutMillis: absent,
    loadBalancing: { ...failover, ...routing, consistency, ...omitUndefined({ neverRetries, choosesLiveNodes }) },
  }
}

export function toLevel(setting: ClientSetting<string>): ClientSetting<ConsistencyLevel> {
  if (setting.kind !== 'known') return setting
  const value = setting.value.toUpperCase()
  return isConsistencyLevel(value) ? { ...setting, value } : unknown('it is not a consistency level', setting.span)
}

export const readUser = (user: ClientSetting<string>): Pick<Client, 'user'> => (user.kind === 'known' ? { user } : {})

export function toPort(setting: ClientSetting<string>): ClientSetting<number> {
  if (setting.kind !== 'known') return setting.kind === 'absent' ? known(9042) : setting
  return /^\d{1,5}$/.test(setting.value) ? { ...setting, value: Number(setting.value) } : unknown('it is not a port')
}

/** Parses `host` or `host:port`, or several of them with commas. */
export function parseHostList({ value, span }: Located<string>, port: ClientSetting<number>): readonly ContactPoint[] {
  const isVerbatim = getSpanText(span) === value
  return [...value.matchAll(/[^\s,]+/g)].map(({ 0: item, index }) => {
    const itemSpan = isVerbatim ? createSpan(span.file, span.start + index, span.start + index + item.length) : span
    const [, host = item, ownPort] = /^([^:]{1,300}|\[[\w:]{1,50}\]):(\d{1,5})$/.exec(item) ?? []
    return {
      host: host.replace(/^\[|\]$/g, '').toLowerCase(),
      port: ownPort === undefined ? port : known(Number(ownPort), itemSpan),
      span: itemSpan,
    }
  })
}
