/** Decides which Cassandra properties Spring Boot binds. Version 3 moved all of them to another prefix. */
import { getSpanText } from '../../source/span.ts'
import { toUniformName } from '../../syntax/spring/spring-documents.ts'
import type { Application } from '../client/applications.ts'
import type { IgnoredSetting, InvalidClientValue } from '../client/client.ts'
import { type BootVersion, isBootSince } from './boot-version.ts'
import type { SettingProblems } from './driver-settings.ts'
import { isReadBy, renameKey, springPropertyNames, suggestName } from './ignored-settings.ts'
import { getSpringList, type ListedProperty, type SpringEnvironment, toVariableKey } from './spring-environment.ts'

export const currentPrefix = 'spring.cassandra'
const oldPrefix = 'spring.data.cassandra'

const getPrefix = (name: string): string => (name.startsWith(oldPrefix) ? oldPrefix : currentPrefix)

export interface SpringBinding {
  readonly prefix: string
  /** Undefined if the version is unknown, or if the application binds the other prefix by itself. */
  readonly version: BootVersion | undefined
  readonly keysInCode: readonly string[]
}

/** Without a version, the prefix that has the contact points is taken to be the one that works. */
export function selectPrefix(
  properties: readonly ListedProperty[],
  application: Application | undefined,
  problems: SettingProblems,
): SpringBinding {
  const { bootVersion: version, keysInCode = [] } = application ?? {}
  const list = (prefix: string) => properties.filter(({ uniformName }) => getPrefix(uniformName) === prefix)
  if (version) {
    const [prefix, other] = isBootSince(version, 3) ? [currentPrefix, oldPrefix] : [oldPrefix, currentPrefix]
    if (!list(other).some(({ name }) => isReadBy(keysInCode, name))) return { prefix, version, keysInCode }
  }
  const hasContactPoints = (prefix: string) => list(prefix).some(({ uniformName }) => uniformName.includes('.contact'))
  const usesOld = list(currentPrefix).length === 0 || (hasContactPoints(oldPrefix) && !hasContactPoints(currentPrefix))
  const [prefix, ignored] = usesOld ? [oldPrefix, currentPrefix] : [currentPrefix, oldPrefix]
  const [first] = list(ignored)
  if (first)
    problems.skipped.push({
      span: first.span,
      reason:
        `Spring Boot 3 reads only \`${currentPrefix}\`, and Spring Boot 2 only \`${oldPrefix}\`. ` +
        `Foretell used \`${prefix}\`.`,
    })
  return { prefix, version: undefined, keysInCode }
}

/** Spring Boot 3 does not start with the key that selected a document before version 2.4. */
export function listRejectedKeys(
  environment: SpringEnvironment,
  application: Application | undefined,
): readonly InvalidClientValue[] {
  if (!application?.bootVersion || !isBootSince(application.bootVersion, 3)) return []
  return environment.sources.flatMap(({ kind, properties }) => {
    const span = kind === 'file' ? properties.get('spring.profiles')?.span : undefined
    const newKey = 'spring.config.activate.on-profile'
    return span && properties.get('spring.profiles')!.text !== ''
      ? { span, option: 'spring.profiles', expected: 'a section', newKey }
      : []
  })
}

/** Versions before 2.4 bind these too. */
const removedNames = `cluster-name connect-timeout consistency-level fetch-size jmx-enabled pool.max-queue-size
  pool.pool-timeout read-timeout serial-consistency-level`.split(/\s+/)

/** Lists Spring's own keys that the placeholders of other properties name. */
export const listReferencedKeys = ({ sources }: SpringEnvironment): readonly string[] =>
  sources
    .flatMap(source => [...source.properties.values()])
    .flatMap(({ text }) => [...text.matchAll(/\$\{(spring[\w.-]{1,99})/gi)].map(match => match[1]!))

export function listIgnoredProperties(
  environment: SpringEnvironment,
  properties: readonly ListedProperty[],
  { prefix, version, keysInCode }: SpringBinding,
): readonly IgnoredSetting[] {
  const mayBeOld = prefix === oldPrefix && !(version && isBootSince(version, 2, 4))
  const tlsNames =
    version && !isBootSince(version, 3, 1) ? ['ssl'] : ['ssl.enabled', 'ssl.bundle', 'ssl.verify-hostname', 'ssl']
  const names = [...springPropertyNames, ...tlsNames]
  const boundNames = mayBeOld ? [...names, ...removedNames] : names

  const placeholders = listReferencedKeys(environment)
  const show = (name: string) =>
    getSpringList(environment, name)
      ?.map(value => (value.kind === 'string' ? value.text : value.span && getSpanText(value.span)))
      .join()

  return properties.flatMap(property => {
    const { uniformName, isVariable, text } = property
    const name = property.name.replace(/\[\d{1,9}\]$/, '')
    if (text === '' || !/^[\w.-]{1,120}$/.test(name) || isReadBy([...keysInCode, ...placeholders], name)) return []

    // Skip a property that Spring Boot binds. One under the other prefix is wrong only if the version is known.
    const written = getPrefix(uniformName)
    const tail = uniformName.slice(written.length + 1).replace(/\.\d{1,9}\.?$/, '')
    const normalize = isVariable ? toVariableKey : toUniformName
    const bound = boundNames.find(known => normalize(known) === normalize(tail))
    if (written === prefix ? bound : !version) return []

    // Find what was meant: in Spring Boot 3, `spring.data.cassandra.port` should be `spring.cassandra.port`.
    const meant = bound ?? suggestName(tail, names)
    const target = meant && `${prefix}.${meant}`
    const value = target && show(target)
    // Many applications keep both spellings, to work with any version.
    if (value !== undefined && (!bound || value === show(`${written}.${bound}`))) return []

    const wrongPrefix = version && written !== prefix && bound ? { written, expected: prefix, version } : undefined
    return [describeIgnored(property, name, { target, isSet: value !== undefined, wrongPrefix })]
  })
}

interface Correction extends Pick<IgnoredSetting, 'wrongPrefix'> {
  readonly target: string | undefined
  /** The target has another value, so renaming would set it twice. */
  readonly isSet: boolean
}

function describeIgnored(
  { span, keySpan, isVariable }: ListedProperty,
  name: string,
  { target, isSet, wrongPrefix }: Correction,
): IgnoredSetting {
  return {
    span: keySpan ?? span,
    name,
    reader: 'Spring Boot',
    replacement: isVariable ? target?.toUpperCase().replace(/[.-]/g, '_') : target,
    edit: target && !isSet ? renameKey(keySpan, name, target) : undefined,
    wrongPrefix,
    isHarmful: wrongPrefix !== undefined,
  }
}
