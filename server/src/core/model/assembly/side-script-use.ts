/**
 * Decides which side scripts may go to a cluster. Many projects keep their only schema in `docs`, so a cluster gets
 * such a script if its own files are in that folder too, or if it has no other schema.
 */

import { isInFolder } from '../../source/source-file.ts'
import { isInternalKeyspace } from '../../syntax/cql/schema-dump.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import { createsSchema, findSideScripts, type SideScript } from '../joins/side-scripts.ts'
import { getCqlSchemaPath, listCreatedKeyspaces } from '../keyspace/schema-precedence.ts'
import type { Node } from '../node/node.ts'
import { getDeclaringPath } from '../node/node-layout.ts'
import type { ProjectPart } from '../project-parts.ts'

/** What the user and the base of a `diff` say about scripts. */
export interface StatedScripts {
  /** The files that the user named. */
  readonly neverExcluded?: ReadonlySet<string> | undefined
  readonly requestedPaths?: readonly string[] | undefined
  /** In a `diff`, whether a side script counted in the base. An edit of other scripts does not change that. */
  readonly baseUses?: ReadonlyMap<string, boolean> | undefined
}

export interface SideScriptUse {
  readonly sides: ReadonlyMap<ParsedCql, SideScript>
  /** The side scripts that no cluster may get, each with the reason. */
  readonly leftOut: ReadonlyMap<ParsedCql, string>
  /** Checks whether the files of these nodes are in the folder of a side script. */
  readonly isAtHome: (script: ParsedCql, nodes: readonly Node[]) => boolean
}

export function judgeSideScripts(
  part: ProjectPart,
  groups: readonly (readonly Node[])[],
  { neverExcluded, requestedPaths = [], baseUses }: StatedScripts,
): SideScriptUse {
  const scripts = part.files.filter(parsed => parsed.kind === 'cql')
  const usable = scripts.filter(({ file }) => part.getPurpose(file.path) !== 'fixture')
  const sides = findSideScripts(usable, part, path => neverExcluded?.has(path) || baseUses?.get(path) === true)
  const isAtHome = (script: ParsedCql, nodes: readonly Node[]) =>
    nodes.some(node => isInFolder(getDeclaringPath(node), sides.get(script)!.place))

  // Among several clusters, it takes the assignment to tell which have a schema.
  const hasOwnSchema = usable.some(script => !sides.has(script) && createsSchema(script))
  const sideKeyspaces = new Set([...sides.keys()].flatMap(listCreatedKeyspaces).map(({ text }) => text))
  const mayLackSchema =
    groups.length === 0
      ? !hasOwnSchema
      : groups.some(nodes => (groups.length > 1 || !hasOwnSchema) && !showsOtherSchema(nodes, sideKeyspaces))

  const isWanted = (script: ParsedCql, { place, isCopy }: SideScript): boolean => {
    if (isCopy) return false
    if (groups.some(nodes => isAtHome(script, nodes))) return true
    // Without nodes, each schema is a cluster, and a named folder selects one.
    if (groups.length === 0 && requestedPaths.some(path => isInFolder(path, place))) return true
    return mayLackSchema && baseUses?.get(getCqlSchemaPath(script)) !== false
  }
  const leftOut = [...sides].flatMap(([script, side]) => (isWanted(script, side) ? [] : [[script, side.why] as const]))
  return { sides, leftOut: new Map(leftOut), isAtHome }
}

/** Checks whether saved output lists the user keyspaces of a cluster, and none of them has one of these names. */
function showsOtherSchema([first]: readonly Node[], names: ReadonlySet<string>): boolean {
  const { keyspaces = [], hasAllKeyspaces = false } = first!.draft.observedCluster ?? {}
  const shown = keyspaces.map(({ name }) => name.value).filter(name => !isInternalKeyspace(name))
  return hasAllKeyspaces && shown.length > 0 && !shown.some(name => names.has(name))
}
