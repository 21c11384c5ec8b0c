/** Finds out whether a container still has its data and its commit log on the same storage after an edit. */

import { memoize } from '../../cache/memoize.ts'
import type { MountedVolume } from '../../deployments/runtime-facts.ts'
import { code } from '../../format/message-template.ts'
import { getJvmFacts } from '../../model/node/jvm-facts.ts'
import type { Node } from '../../model/node/node.ts'
import { getSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { containsPlaceholder } from '../../source/placeholder.ts'
import { joinPath } from '../../source/source-file.ts'
import { getSpanText } from '../../source/span.ts'
import type { EditedSpan } from '../edited-span.ts'
import type { BeforeAfter } from '../match-by-keys.ts'
import { type FieldChange, listFieldChanges } from './field-changes.ts'

/** The settings that name the directories of a node, with the folder that is used if they are not set. */
const defaultFolders = { data_file_directories: 'data', commitlog_directory: 'commitlog' } as const
type DirectorySetting = keyof typeof defaultFolders
export const directorySettings = Object.keys(defaultFolders) as readonly DirectorySetting[]

export interface StorageLocation {
  /** The path in the container. */
  readonly directory: string
  /** Undefined if the directory is part of the container. */
  readonly volume: MountedVolume | undefined
  /** The path within the volume. */
  readonly path: string
}

export interface StorageChange extends BeforeAfter<StorageLocation>, EditedSpan {
  readonly setting: DirectorySetting
}

export const isPersistent = ({ volume }: StorageLocation): boolean =>
  volume !== undefined && volume.kind !== 'ephemeral'

/** Returns an empty list for a node that does not run in a container. */
export function listStorageLocations(node: Node, setting: DirectorySetting): readonly StorageLocation[] {
  const container = node.deployed?.container
  if (!container) return []
  const configured = [knownValue(getSetting(node, setting)) ?? []].flat().map(String)
  const absolute = configured.filter(path => path.startsWith('/'))
  const directories = absolute.length > 0 ? absolute : [`${container.storageFolder}/${defaultFolders[setting]}`]
  return directories.map(written => {
    const directory = joinPath('', written)
    const [volume] = container.volumes
      .filter(({ target }) => `${directory}/`.startsWith(`${target}/`))
      .sort((a, b) => b.target.length - a.target.length)
    const path = joinPath(volume?.subPath ?? '', directory.slice((volume?.target.length ?? 0) + 1))
    return { directory, volume, path }
  })
}

/** Checks whether the files show the directories of a container and every volume that may hold them. */
export function hasKnownStorage(node: Node): boolean {
  const { container, startup } = node.deployed ?? {}
  const isKnownDirectory = (setting: DirectorySetting) => {
    const fact = getSetting(node, setting)
    return fact.kind !== 'unknown' && [knownValue(fact) ?? []].flat().every(path => String(path).startsWith('/'))
  }
  // The official image links /opt/cassandra/data to its storage folder.
  const isUnknownTarget = ({ target }: MountedVolume) =>
    containsPlaceholder(target) || !target.startsWith('/') || target.startsWith('/opt/cassandra/data')
  return (
    container !== undefined &&
    !startup?.hasUnknownStorage &&
    !container.mayHaveMoreVolumes &&
    !container.volumes.some(isUnknownTarget) &&
    !getJvmFacts(node).properties.has('cassandra.storagedir') &&
    (startup?.hasImageDefaults || directorySettings.every(isKnownDirectory))
  )
}

/** Checks whether the node finds the files of every old directory, although it may see them under another path. */
export function keepsStorage(pair: BeforeAfter<Node>, setting: DirectorySetting): boolean {
  const oldLocations = listStorageLocations(pair.before, setting)
  return oldLocations.length > 0 && oldLocations.every(old => isPersistent(old) && isKept(pair, setting, old))
}

function isKept(pair: BeforeAfter<Node>, setting: DirectorySetting, old: StorageLocation): boolean {
  return listStorageLocations(pair.after, setting).some(
    location => isSameStorage(old, location) && !(old.volume?.kind === 'claim' && changesNamespace(pair)),
  )
}

function changesNamespace({ before, after }: BeforeAfter<Node>): boolean {
  const [a, b] = [before, after].map(({ deployed }) => deployed?.container?.statefulSet?.namespace)
  return a !== undefined && b !== undefined && a !== b
}

function isSameStorage(a: StorageLocation, b: StorageLocation): boolean {
  if (!isPersistent(a) || !isPersistent(b)) return isPersistent(a) === isPersistent(b)
  const [left, right] = [a.volume!, b.volume!]
  if (left.kind !== right.kind) return false
  if (left.kind === 'host-path') return joinPath(left.name, a.path) === joinPath(right.name, b.path)
  if (a.path !== b.path) return false
  if (left.defaultProject !== undefined && right.defaultProject !== undefined)
    return left.defaultProject === right.defaultProject && left.name === right.name
  // A project at the root is named after the folder of the checkout, which is unknown.
  return left.defaultProject !== '' && right.defaultProject !== '' && getFullName(left) === getFullName(right)
}

const getFullName = ({ name, defaultProject }: MountedVolume): string =>
  defaultProject === undefined ? name : `${defaultProject}_${name}`

/** Finds the name that the checkout's folder must have, if a volume at the root gains or loses a stated name. */
export function findKeepingCheckout({ before, after }: BeforeAfter<StorageLocation>): string | undefined {
  const volumes = [before.volume, after.volume].filter(volume => volume?.kind === 'volume')
  const named = volumes.find(volume => volume?.defaultProject === undefined)
  const atRoot = volumes.find(volume => volume?.defaultProject === '')
  if (!named || !atRoot || before.path !== after.path) return undefined

  const suffix = `_${atRoot.name}`
  return named.name.endsWith(suffix) ? named.name.slice(0, -suffix.length) : undefined
}

/** Finds the first directory whose storage differs. The data directories come before the commit log. */
export const findStorageChange: (pair: BeforeAfter<Node>) => StorageChange | undefined = memoize(pair => {
  const [oldContainer, newContainer] = [pair.before.deployed?.container, pair.after.deployed?.container]
  if (!oldContainer || !newContainer || pair.before === pair.after) return undefined
  for (const setting of directorySettings) {
    const newLocations = listStorageLocations(pair.after, setting)
    const before = listStorageLocations(pair.before, setting).find(old => !isKept(pair, setting, old))
    const after = before && (newLocations.find(({ directory }) => directory === before.directory) ?? newLocations[0])
    if (!before || !after) continue
    // `change/directory-moved` reports a new directory on the same mount.
    const isSameMount = before.volume && after.volume && listEditedSpans(before.volume, after.volume).length === 0
    const isSameImageLayout = oldContainer.storageFolder === newContainer.storageFolder
    if (isSameMount && isSameImageLayout && before.directory !== after.directory) continue
    return { setting, before, after, ...locateEdit(pair.after, before, after) }
  }
  return undefined
})

function listEditedSpans(before: MountedVolume, after: MountedVolume) {
  const oldTexts = new Set(before.spans.map(getSpanText))
  return after.spans.filter(span => !oldTexts.has(getSpanText(span)))
}

function locateEdit(node: Node, before: StorageLocation, after: StorageLocation): EditedSpan {
  const { volumes, image, statefulSet } = node.deployed!.container!
  const old = before.volume
  const volume = after.volume ?? volumes.find(({ name }) => name === old?.name)
  if (!volume) return old ? { span: old.spans[0], side: 'before' } : { span: image.span, side: 'after' }
  const [edited] = old ? listEditedSpans(old, volume) : volume.spans
  if (edited) return { span: edited, side: 'after' }
  const [removed] = listEditedSpans(volume, old!)
  if (removed) return { span: removed, side: 'before' }
  if (old!.defaultProject !== volume.defaultProject) return { span: volume.spans[0], side: 'after' }
  return {
    span: before.directory === after.directory && statefulSet ? statefulSet.name.span : image.span,
    side: 'after',
  }
}

/** Describes storage for a message, such as "volume `c1-data`". */
export function describeStorage({ volume }: StorageLocation): string {
  if (!volume) return 'the container itself'
  if (volume.kind === 'ephemeral') return volume.name
  const noun = { volume: 'volume', 'host-path': 'host directory', claim: 'claim', other: 'volume' }[volume.kind]
  return `${noun} ${code(volume.name)}`
}

/** Describes both sides of a change. If their Compose projects differ, the names of the volumes alone may be equal. */
export function describeStorageChange({ before, after }: BeforeAfter<StorageLocation>): readonly [string, string] {
  const describe = (location: StorageLocation, { volume: other }: StorageLocation): string => {
    const project = location.volume?.defaultProject
    if (project === undefined || other?.kind !== 'volume' || project === other.defaultProject)
      return describeStorage(location)
    return `${describeStorage(location)} of ${project === '' ? 'the project at the root' : `project ${code(project)}`}`
  }
  return [describe(before, after), describe(after, before)]
}

/** Lists the edited fields that the API server does not allow to change in an existing StatefulSet. */
export function listStatefulSetRejections({ before, after }: BeforeAfter<Node>): readonly FieldChange[] {
  const [oldSet, newSet] = [before, after].map(({ deployed }) => deployed?.container?.statefulSet)
  if (!oldSet || !newSet || oldSet.name.value !== newSet.name.value || changesNamespace({ before, after })) return []
  return listFieldChanges(oldSet.immutableFields, newSet.immutableFields)
}

/** Of the known images, only the official one declares a volume. */
export function isInAnonymousVolume({ deployed }: Node, { volume, directory }: StorageLocation): boolean {
  if (!deployed?.container?.composeService) return false
  return volume ? volume.name !== 'tmpfs' : directory.startsWith('/var/lib/cassandra/')
}
