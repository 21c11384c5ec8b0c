/** Finds the keys of a client that neither the driver nor Spring Boot reads, and what was probably meant. */
import { createSpan, getSpanText, type Span } from '../../source/span.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import { computeEditDistance } from '../../strings/closest-name.ts'
import { driverConfigRoot } from '../../syntax/client-config.ts'
import type { IgnoredSetting } from '../client/client.ts'
import { driverOptions } from './driver-settings.ts'
import type { FlatHocon } from './hocon-assignments.ts'
import { toVariableKey } from './spring-environment.ts'

const split = (names: string, prefix = ''): readonly string[] => names.split(/\s+/).map(name => prefix + name)

/** The fields of CassandraProperties since Spring Boot 2.4, apart from those for TLS. */
export const springPropertyNames = split(`contact-points port keyspace-name local-datacenter username password
  request.consistency request.serial-consistency request.timeout request.page-size request.throttler.type
  request.throttler.drain-interval request.throttler.max-concurrent-requests request.throttler.max-queue-size
  request.throttler.max-requests-per-second compression config connection.connect-timeout
  connection.init-query-timeout controlconnection.timeout pool.heartbeat-interval pool.idle-timeout schema-action
  session-name`)

/** The sections of the driver's reference.conf in which every key is checked. */
const driverSections = split('basic advanced profiles basic.request basic.load-balancing-policy')
/** Its options, and the sections in which any key is accepted. */
const driverOptionNames = [
  ...split(
    `contact-points session-name session-keyspace config-reload-interval request.timeout request.consistency
    request.page-size request.serial-consistency request.default-idempotence load-balancing-policy.class
    load-balancing-policy.local-datacenter load-balancing-policy.evaluator load-balancing-policy.filter
    load-balancing-policy.slow-replica-avoidance cloud application graph`,
    'basic.',
  ),
  ...split(
    `session-leak connection load-balancing-policy reconnect-on-init reconnection-policy retry-policy
    speculative-execution-policy auth-provider ssl-engine-factory timestamp-generator request-tracker throttler
    address-translator resolve-contact-points protocol request graph continuous-paging monitor-reporting metrics socket
    heartbeat metadata control-connection prepared-statements netty coalescer`,
    'advanced.',
  ),
]

/** What other drivers and older versions call a setting, and the endings of its names here. */
const synonyms: ReadonlyMap<string, readonly string[]> = new Map(
  Object.entries({
    keyspace: 'keyspacename sessionkeyspace',
    keyspacename: 'sessionkeyspace',
    datacenter: 'localdatacenter',
    localdc: 'localdatacenter',
    host: 'contactpoints',
    hosts: 'contactpoints',
    user: 'username',
    readtimeout: 'requesttimeout',
    fetchsize: 'pagesize',
    ssl: 'sslenabled',
    sslenabled: 'ssl',
  }).map(([name, endings]) => [name, split(endings)]),
)

/** Finds the name that has the same ending as `name`, or else one with at most two other letters. */
export function suggestName(name: string, candidates: readonly string[]): string | undefined {
  const letters = toVariableKey(name).replace(/level$/, '')
  const endings = [letters, ...(synonyms.get(letters) ?? [])]
  const listEndings = (candidate: string) =>
    candidate.split('.').map((_, index, parts) => toVariableKey(parts.slice(index).join('')))
  const isClose = (ending: string) => letters.length > 6 && computeEditDistance(letters, ending, 3) < 3
  return (
    candidates.find(candidate => listEndings(candidate).some(ending => endings.includes(ending))) ??
    candidates.find(candidate => listEndings(candidate).some(isClose))
  )
}

/** Renames a key that has the last parts of `name`. Returns undefined if the new name needs other parents. */
export function renameKey(keySpan: Span | undefined, name: string, newName: string): TextEdit | undefined {
  const written = keySpan && getSpanText(keySpan).replace(/\[\d{1,9}\]$/, '')
  if (!written || !name.endsWith(written)) return undefined
  const parent = name.slice(0, -written.length)
  const span = createSpan(keySpan.file, keySpan.start, keySpan.start + written.length)
  return newName.startsWith(parent) ? { span, newText: newName.slice(parent.length) } : undefined
}

/** Checks whether one of the keys or prefixes that an application reads by itself covers a name. */
export const isReadBy = (keys: readonly string[], name: string): boolean =>
  keys.some(key => {
    const [letters, own] = [toVariableKey(key), toVariableKey(name)]
    return /cassandra$/.test(letters) ? own.startsWith(letters) : own.replace(/\d{1,9}$/, '') === letters
  })

const modeledOptions: readonly string[] = Object.values(driverOptions)

/** Custom policies have options of their own, so a key counts only if it resembles one of the driver. */
export function listIgnoredDriverOptions(
  { fields, files }: FlatHocon,
  options: ReadonlyMap<string, Span>,
  keysInCode: readonly string[],
): readonly IgnoredSetting[] {
  const ignored: IgnoredSetting[] = []
  const reported = new Set<string>()

  for (const { path, keySpan } of fields) {
    if (path[0] !== driverConfigRoot) continue
    const depth = path[1] === 'profiles' ? 3 : 1
    const option = path
      .slice(depth)
      .join('.')
      .replace(/\.\d{1,9}$/, '')
    const prefix = `${path.slice(0, depth).join('.')}.`
    const name = prefix + option

    const meant = suggestDriverOption(option)
    const isInReported = path.some((_, length) => reported.has(path.slice(0, length).join('.')) && length < path.length)
    if (meant === undefined || isInReported || isReadBy(keysInCode, name)) continue

    const replacement = prefix + meant
    const target = replacement.slice(driverConfigRoot.length + 1)
    const isSubstituted = [...files].some(({ text }) => text.includes(`\${${name}`))
    if (options.has(target) || options.has(`${target}.0`) || isSubstituted) continue

    reported.add(path.join('.'))
    ignored.push({
      span: keySpan,
      name,
      reader: 'The driver',
      replacement,
      edit: renameKey(keySpan, name, replacement),
      isHarmful: modeledOptions.some(modeled => `${modeled}.`.startsWith(`${meant}.`)),
    })
  }
  return ignored
}

export function suggestDriverOption(option: string): string | undefined {
  // `client/failover-without-effect` reports failover options in the wrong section.
  if (!/^[\w.-]{1,120}$/.test(option) || option.includes('dc-failover') || driverSections.includes(option))
    return undefined
  const inBasic = option.replace(/^advanced\./, 'basic.')
  if (inBasic !== option) return modeledOptions.includes(inBasic) ? inBasic : undefined
  if (driverOptionNames.some(known => `${option}.`.startsWith(`${known}.`))) return undefined
  const candidates = [...driverSections, ...driverOptionNames]
  const tail = option.replace(/^basic\./, '')
  const moved = ['basic', 'advanced']
    .map(section => `${section}.${tail}`)
    .find(name => driverOptionNames.some(known => name.startsWith(`${known}.`) && known.split('.').length === 2))
  return (
    suggestName(tail, candidates) ??
    suggestName(option, candidates) ??
    (/^(?:request|load-balancing-policy)\./.test(tail) ? undefined : moved)
  )
}
