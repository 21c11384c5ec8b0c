/**
 * The Cassandra plugins of Akka and Pekko Persistence. The journal and the snapshot store each have a keyspace and
 * execution profiles of their own, so each counts as a client.
 */
import { known } from '../../source/fact.ts'
import type { ConfigValue } from '../client-config/config-value.ts'
import {
  assignDriverOption,
  driverOptions,
  type SettingProblems,
  toKnownSetting,
} from '../client-config/driver-settings.ts'
import type { HoconAssignment } from '../client-config/hocon-assignments.ts'
import type { Client, ClientSetting, ExecutionProfile } from './client.ts'

/** Resolves a path of the whole configuration, such as `akka.persistence.journal.plugin`. */
export type ConfigLookup = (path: string) => ConfigValue | undefined

/** The defaults are those of the plugins' reference.conf. */
const stores = ['akka', 'pekko'].flatMap(toolkit => {
  const root = `${toolkit}.persistence.cassandra`
  return [
    {
      name: 'journal',
      root,
      selector: `${toolkit}.persistence.journal.plugin`,
      section: `${root}.journal`,
      profileSection: root,
      keyspace: toolkit,
      profile: `${toolkit}-persistence-cassandra-profile`,
      level: 'QUORUM',
    },
    {
      name: 'snapshots',
      root,
      selector: `${toolkit}.persistence.snapshot-store.plugin`,
      section: `${root}.snapshot`,
      profileSection: `${root}.snapshot`,
      keyspace: `${toolkit}_snapshot`,
      profile: `${toolkit}-persistence-cassandra-snapshot-profile`,
      level: 'ONE',
    },
  ]
})
export type PersistenceStore = (typeof stores)[number]

/** Lists the stores that the files select. Code may select one too, so a keyspace of its own also counts. */
export function listPersistenceStores(lookUp: ConfigLookup, { skipped }: SettingProblems): readonly PersistenceStore[] {
  return stores.filter(({ root, selector, section }) => {
    const [plugin, driver] = [lookUp(selector), lookUp(`${root}.datastax-java-driver-config`)]
    const isSelected = plugin?.kind === 'string' && plugin.text === section
    const isOther = plugin?.kind === 'string' && !isSelected
    const isUsed = isSelected || (!isOther && lookUp(`${section}.keyspace`) !== undefined)
    const hasOtherDriver = isUsed && driver?.kind === 'string' && driver.text !== 'datastax-java-driver'
    const isAlias = isOther && plugin.text.includes('cassandra')
    const unread = (isAlias ? plugin : undefined) ?? (hasOtherDriver ? driver : undefined)
    if (unread?.span)
      skipped.push({ span: unread.span, reason: 'Foretell does not read this configuration of a persistence plugin.' })
    return isUsed
  })
}

export const assignStoreDefaults = ({ profile, level }: PersistenceStore): HoconAssignment =>
  assignDriverOption(`profiles.${profile}.${driverOptions.consistency}`, {
    kind: 'string',
    text: level,
    span: undefined,
  })

/** Splits a client into its stores, and the rest of it if that has a keyspace. */
export function splitByStore(
  client: Client,
  used: readonly PersistenceStore[],
  lookUp: ConfigLookup,
): readonly Client[] {
  const read = (path: string, fallback: string): ClientSetting<string> => {
    const value = lookUp(path)
    if (value?.kind === 'unknown') return value
    return value?.kind === 'string' ? toKnownSetting(value.text, value) : known(fallback)
  }

  const [main, ...others] = client.profiles
  const taken = new Set<ExecutionProfile | undefined>()
  const parts = used.map((store): Client => {
    const [write, readProfile] = ['write', 'read'].map((kind): ExecutionProfile => {
      const name = read(`${store.profileSection}.${kind}-profile`, store.profile)
      if (name.kind === 'unknown') return { ...main, consistency: name }
      return others.find(profile => name.kind === 'known' && profile.name === name.value) ?? main
    })
    for (const profile of [write, readProfile, others.find(({ name }) => name === store.profile)]) taken.add(profile)

    const keyspace = read(`${store.section}.keyspace`, store.keyspace)
    return {
      ...client,
      variant: [client.variant, store.name].filter(Boolean).join(', '),
      id: `${client.id}\n${store.name}`,
      keyspace: keyspace.kind === 'known' ? { ...keyspace, value: keyspace.value.toLowerCase() } : keyspace,
      profiles: [{ ...write!, name: undefined }, ...(readProfile === write ? [] : [readProfile!])],
    }
  })

  if (parts.length > 0 && client.keyspace.kind === 'absent') return parts
  return [{ ...client, profiles: [main, ...others.filter(profile => !taken.has(profile))] }, ...parts]
}
