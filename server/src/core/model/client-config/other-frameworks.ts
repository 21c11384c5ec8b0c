/** Maps the properties of Quarkus and Micronaut to the driver's options. Both lay them over the driver's own files. */
import { unknown } from '../../source/fact.ts'
import { isMicronautCassandraName, isQuarkusCassandraName } from '../../syntax/client-config.ts'
import { sliceConfigString } from './config-value.ts'
import { assignDriverOption, driverOptions, type SettingProblems } from './driver-settings.ts'
import { addPort, durationType, type FrameworkProperties } from './spring-cassandra.ts'
import {
  getSpringList,
  getSpringValue,
  listProperties,
  type SpringEnvironment,
  type SpringValue,
} from './spring-environment.ts'

/** From CassandraClientProducer. The name of a user stands for the class, of which only the presence is modeled. */
const optionsByQuarkusName = {
  keyspace: driverOptions.keyspace,
  'local-datacenter': driverOptions.localDatacenter,
  'request.consistency-level': driverOptions.consistency,
  'request.serial-consistency-level': driverOptions.serialConsistency,
  'request.timeout': driverOptions.timeout,
  'auth.username': driverOptions.authProvider,
  'cloud.secure-connect-bundle': 'basic.cloud.secure-connect-bundle',
}

export function readQuarkusCassandra(environment: SpringEnvironment): FrameworkProperties | undefined {
  const properties = listProperties(environment, isQuarkusCassandraName)
  if (properties.length === 0) return undefined
  const hosts = getSpringList(environment, 'quarkus.cassandra.contact-points') ?? []
  const items = hosts.map(host => addPort(host))
  const assignments = Object.entries(optionsByQuarkusName).flatMap(([name, option]) => {
    const value = getSpringValue(environment, `quarkus.cassandra.${name}`)
    if (!value || (value.kind === 'string' && value.text === '')) return []
    if (option === driverOptions.authProvider)
      return [option, driverOptions.username].map(name => assignDriverOption(name, value))
    return assignDriverOption(option, option === driverOptions.timeout ? convertDuration(value) : value)
  })
  if (hosts[0])
    assignments.push(assignDriverOption(driverOptions.contactPoints, { kind: 'list', items, span: hosts[0].span! }))
  const options = new Map(properties.map(({ uniformName, span }) => [uniformName, span]))
  return { format: 'quarkus', assignments, options }
}

/** In Quarkus, a number without a unit is in seconds. */
function convertDuration(value: SpringValue): SpringValue {
  if (value.kind === 'unknown') return value
  const written = value.text.trim()
  const text =
    durationType.convert(/^\d{1,9}$/.test(written) ? `${written}s` : written) ?? durationType.convert(`PT${written}`)
  return text === undefined ? unknown('Foretell does not read this form of a duration', value.span) : { ...value, text }
}

/** From CassandraSessionFactory, which passes on everything below `cassandra.NAME`. Only one session is read. */
export function readMicronautCassandra(
  environment: SpringEnvironment,
  { skipped }: SettingProblems,
): FrameworkProperties | undefined {
  const properties = listProperties(environment, isMicronautCassandraName)
  const sessions = properties.filter(({ isVariable }) => !isVariable).map(({ name }) => name.split('.')[1])
  const session = sessions.includes('default') ? 'default' : sessions[0]
  if (session === undefined) return undefined
  const prefix = `cassandra.${session}.`
  const assignments = properties.flatMap(({ name, span, isVariable }) => {
    const value = name.startsWith(prefix) && getSpringValue(environment, name)
    if (value) return assignDriverOption(name.slice(prefix.length).replace(/\[(\d{1,9})\]/g, '.$1'), unquote(value))
    const subject = isVariable ? 'the variables that override its options' : 'more than one session'
    skipped.push({ span, reason: `In a Micronaut application, Foretell does not read ${subject}.` })
    return []
  })
  return { format: 'micronaut', assignments, options: new Map() }
}

/** The default of a placeholder is in backticks if it has a colon. */
const unquote = (value: SpringValue): SpringValue =>
  value.kind === 'string' && value.text.startsWith('`') && value.text.endsWith('`')
    ? sliceConfigString(value, 1, value.text.length - 1)
    : value
