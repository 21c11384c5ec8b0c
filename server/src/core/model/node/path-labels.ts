/** What a file is named after: a host, a datacenter or rack, an environment, or nothing in particular. */

import { listEnvironmentNames } from '../../source/environments.ts'
import { baseName, dirName, getCommonFolder, isInFolder } from '../../source/source-file.ts'
import type { ParsedSnitchProperties } from '../../syntax/properties/properties.ts'
import { findPropertyEntry } from '../../syntax/properties/properties.ts'
import { findHostInFileName, getHostFolder } from './node-draft.ts'

/** Words that say what a file holds, or that it is for everyone. */
const commonWordPattern =
  /^(?:all|base|common|defaults?|global|shared|overrides?|settings|cassandra|env|jvm\d*|server|clients|racks?|rackdc|snitch|topology)$/i

export const isCommon = (label: string): boolean =>
  label.split(/[-_.]/).every(word => word === '' || commonWordPattern.test(word))

/** Returns the part of a file's name that is not its kind: `db1` for `db1.override.yaml` and `db1-jvm.options`. */
export function findFileLabel(path: string): string | undefined {
  const label = findHostInFileName(path)?.replace(/[-_.](?:overrides?|env|jvm\d*(?:-server)?)$/, '')
  return label === undefined || isCommon(label) ? undefined : label
}

/** Returns the folder that a file is for: `prod` for `prod/common/conf/jvm.options`. */
export function getScopeFolder(path: string): string {
  const folder = getHostFolder(path)
  return folder !== '' && isCommon(baseName(folder)) ? getScopeFolder(folder) : folder
}

export const getLabel = (path: string): string => findFileLabel(path) ?? baseName(getScopeFolder(path))

const squash = (name: string): string => name.toLowerCase().replace(/datacenter|region|site|rack|zone|\bdc|[-_. ]/g, '')

export const numberedLocationPattern = /^(?:dc|datacenter|rack?|az|zone|region)[-_]?(?:\d+|[a-z])$/i

export const readPlace = (rackdc: ParsedSnitchProperties | undefined, key: 'dc' | 'rack'): string | undefined =>
  rackdc && findPropertyEntry(rackdc, key)?.value.trim()

/** Checks whether a label is only the datacenter or rack, as `east`, `dc-us-east` and `us-east-rack-a` may be. */
export function namesPlace(label: string, datacenter = '', rack = ''): boolean {
  const words = datacenter.toLowerCase().split(/[-_.]/)
  // `fra1` and `1` are hosts, even in rack1 of fra.
  const racks = /rack/i.test(label) ? [rack, datacenter + rack].map(squash) : []
  const places = [datacenter, rack, ...(/[a-z]/.test(squash(rack)) ? [datacenter + rack] : []), ...words]
  return /[a-z]/i.test(label) && squash(label) !== '' && [...places.map(squash), ...racks].includes(squash(label))
}

export const namesEnvironment = (label: string): boolean =>
  /^[a-z]+$/i.test(label) && listEnvironmentNames(label).length > 0

/** Lists every run of whole words in a path, so that `wg0-fra-1.conf` has `fra-1`, but `fra-10` has not. */
export function listPathNames(path: string): readonly string[] {
  return path
    .split('/')
    .reverse()
    .flatMap(segment => {
      const parts = segment.split(/([-_.@])/, 24)
      const starts = [...parts.keys()].filter(index => index % 2 === 0)
      const runs = starts.flatMap(start =>
        starts.flatMap(end => (end < start ? [] : parts.slice(start, end + 1).join(''))),
      )
      return runs.sort((a, b) => b.length - a.length)
    })
}

export function areInOtherEnvironments(a: string, b: string): boolean {
  const [first, second] = [listEnvironmentNames(a), listEnvironmentNames(b)]
  return first.length > 0 && second.length > 0 && !first.some(name => second.includes(name))
}

/**
 * Chooses among the files that are no host's own: the nearest above a member, else the one of its datacenter, else that
 * of its environment with the longest common path. Of two equal files, it gets neither.
 */
export function chooseSharedFile<T>(
  candidates: readonly T[],
  getPath: (candidate: T) => string,
  {
    path,
    datacenter,
    rack,
  }: { readonly path: string; readonly datacenter?: string | undefined; readonly rack?: string | undefined },
): T | undefined {
  const rank = (candidate: T): readonly number[] => {
    const other = getPath(candidate)
    const [label, scope] = [getLabel(other), getScopeFolder(other)]
    const isOfPlace = namesPlace(label, datacenter, rack)
    return [
      isInFolder(path, scope) ? scope.length : 0,
      Number(isOfPlace) + Number(isOfPlace && other.split('/').some(folder => namesPlace(folder, datacenter))),
      Number(listEnvironmentNames(other).some(name => listEnvironmentNames(path).includes(name))),
      Number(isInFolder(path, scope) && findFileLabel(other) === undefined),
      getCommonFolder([path, other]).length,
      Number(isInFolder(path, dirName(other))),
    ]
  }

  const compare = (a: T, b: T): number => {
    const other = rank(a)
    return (
      rank(b)
        .map((value, i) => value - other[i]!)
        .find(Boolean) ?? 0
    )
  }

  const [best, next] = candidates.filter(candidate => !areInOtherEnvironments(getPath(candidate), path)).sort(compare)
  return next === undefined || compare(best!, next) < 0 ? best : undefined
}
