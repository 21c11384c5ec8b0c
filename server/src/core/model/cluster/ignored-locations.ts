/** The datacenter and rack names that a snitch ignores, and whether other configuration relies on them. */

import { memoizeByKey } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import { knownValue } from '../../source/fact.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import type { SourceFile } from '../../source/source-file.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { findPropertyEntry, type PropertiesFileEntry } from '../../syntax/properties/properties.ts'
import { locationSourceBySnitch } from '../node/location.ts'
import { getNodeDatacenter, type Node } from '../node/node.ts'

/** Returns the `dc` and `rack` lines of a node, if its snitch is known not to read them. */
export function findIgnoredLocation(
  node: Node,
): { readonly dc: PropertiesFileEntry; readonly rack: PropertiesFileEntry | undefined } | undefined {
  const snitch = knownValue(node.snitch)
  const source = snitch === undefined ? undefined : locationSourceBySnitch[snitch]
  if (!node.rackdc || !source || source === 'rackdc') return undefined
  const dc = findPropertyEntry(node.rackdc, 'dc')
  const rack = findPropertyEntry(node.rackdc, 'rack')
  return dc && (rack || source === 'cloud') && !dc.placeholder && !rack?.placeholder ? { dc, rack } : undefined
}

/** Checks whether a datacenter name that the node does not get occurs anywhere but in the lines that set it. */
export function isIgnoredDatacenterNamed(nodes: readonly Node[], files: readonly ParsedFile[]): boolean {
  const entries = nodes.flatMap(node => {
    const entry = findIgnoredLocation(node)?.dc
    return entry && entry.value.trim() !== getNodeDatacenter(node) ? entry : []
  })
  return [...groupBy(entries, ({ value }) => value.trim())].some(([name, own]) => {
    const origins = groupBy(
      own.map(({ valueSpan }) => resolveOrigin(valueSpan)),
      ({ file }) => file.path,
    )
    const isOwn = (path: string, offset: number) =>
      origins.get(path)?.some(({ start, end }) => start <= offset && offset < end)
    return (
      name !== '' && files.some(({ file }) => listOccurrences(file, name).some(offset => !isOwn(file.path, offset)))
    )
  })
}

/** `east` occurs in `${DC:-east}`, but not in `least` or `east-2`. */
const listOccurrences = memoizeByKey(({ text }: SourceFile, name: string): readonly number[] => {
  const offsets: number[] = []
  for (let offset = text.indexOf(name); offset >= 0; offset = text.indexOf(name, offset + name.length))
    if (!/\w/.test(text.charAt(offset - 1)) && !/[\w-]/.test(text.charAt(offset + name.length))) offsets.push(offset)
  return offsets
})
