/** Compares a cassandra-rackdc.properties that several nodes share with the place that a list gives one of them. */

import { isInFolder } from '../../source/source-file.ts'
import type { Located } from '../../source/span.ts'
import { located } from '../../source/span.ts'
import type { ParsedSnitchProperties } from '../../syntax/properties/properties.ts'
import { findPropertyEntry } from '../../syntax/properties/properties.ts'
import type { NodeDraft } from './node-draft.ts'
import { getLabel, getScopeFolder, isCommon, namesPlace, numberedLocationPattern, readPlace } from './path-labels.ts'

/** Cassandra comes with these values, so they say nothing about any node. */
export const isShippedRackFile = (rackdc: ParsedSnitchProperties): boolean =>
  readPlace(rackdc, 'dc') === 'dc1' && readPlace(rackdc, 'rack') === 'rack1'

/** A shared rack file never overrides a stated or saved place. */
export function agreesWithPlace(rackdc: ParsedSnitchProperties, { listed, config }: NodeDraft): boolean {
  const { datacenter, rack } = listed ?? config
  return (
    (!datacenter || datacenter.value === readPlace(rackdc, 'dc')) && (!rack || rack.value === readPlace(rackdc, 'rack'))
  )
}

export interface PlaceDifference {
  readonly unit: 'datacenter' | 'rack'
  readonly inFile: Located<string>
  readonly inList: Located<string>
}

/** A value that is missing, or that is filled in later, differs from nothing. */
export function findPlaceDifference(
  rackdc: ParsedSnitchProperties,
  { listed, config }: NodeDraft,
): PlaceDifference | undefined {
  if (rackdc.template || isShippedRackFile(rackdc)) return undefined

  for (const unit of ['datacenter', 'rack'] as const) {
    const inList = (listed ?? config)[unit]
    const entry = findPropertyEntry(rackdc, unit === 'rack' ? unit : 'dc')
    if (inList && entry && !entry.placeholder && entry.value.trim() !== inList.value)
      return { unit, inFile: located(entry.value.trim(), entry.valueSpan), inList }
  }
  return undefined
}

/** Checks for a name such as `conf` or `ops`, as opposed to that of a place or of a host such as `db1`. */
export function isForAllNodes(rackdc: ParsedSnitchProperties, datacenters: readonly string[]): boolean {
  const label = getLabel(rackdc.file.path)
  if (isCommon(label)) return true

  const isNumbered = numberedLocationPattern.test(label) || /\d/.test(label)
  return !isNumbered && !namesOwnPlace(rackdc) && !datacenters.some(name => namesPlace(label, name))
}

export const namesOwnPlace = (rackdc: ParsedSnitchProperties): boolean =>
  namesPlace(getLabel(rackdc.file.path), readPlace(rackdc, 'dc'), readPlace(rackdc, 'rack'))

/** Checks whether its path says that a rack file is for this member. `datacenters` are those of all members. */
export function isMeantFor(
  rackdc: ParsedSnitchProperties,
  { listed, yaml }: NodeDraft,
  datacenters: readonly string[],
): boolean {
  // A lone cassandra.yaml also gets the files that lie elsewhere, such as those in `backup/`.
  const { path } = rackdc.file
  const label = getLabel(path)
  if (isForAllNodes(rackdc, datacenters))
    return isCommon(label) || isInFolder(yaml?.file.path ?? '', getScopeFolder(path))

  const own = readPlace(rackdc, 'dc') ?? ''
  const isLocal = own === listed?.datacenter?.value

  // `dc2/` stands for the datacenter that its file names.
  if (isLocal && /^(?:dc|datacenter|region)[-_]?\d+$/i.test(label)) return true

  // `east/r1/` is not for the rack r1 of west.
  const isOfOtherDatacenter = !isLocal && datacenters.includes(own) && namesOwnPlace(rackdc)
  return !isOfOtherDatacenter && namesPlace(label, listed?.datacenter?.value, listed?.rack?.value)
}
