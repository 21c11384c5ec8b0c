/** Finds the scripts that only try or show a change of replication, such as `docs/raise_rf.cql`. */

import { getOriginPath } from '../../source/rendered-file.ts'
import { listAncestorFolders } from '../../source/source-file.ts'
import { getSequence } from '../keyspace/migration-name.ts'
import { listAlteredKeyspaces } from '../keyspace/schema-precedence.ts'
import type { SelectedKeyspaces } from '../keyspace/scripted-operations.ts'
import type { Node } from '../node/node.ts'
import type { ProjectPart } from '../project-parts.ts'
import { findScriptUse } from './script-use.ts'

export function addSampleFolders(
  selected: SelectedKeyspaces,
  { sources, getPurpose }: Pick<ProjectPart, 'sources' | 'getPurpose'>,
  nodes: readonly Node[],
): SelectedKeyspaces {
  const isSample = (path: string): boolean => ['test-setup', 'example'].includes(getPurpose(path))
  const paths = sources.flatMap(parsed =>
    parsed.kind === 'cql' && isSample(parsed.file.path) && listAlteredKeyspaces(parsed).length > 0
      ? parsed.file.path
      : [],
  )
  if (paths.length === 0) return selected
  // What a test runs says nothing about real nodes.
  const isTestCluster = nodes.length > 0 && nodes.every(({ span }) => isSample(getOriginPath(span)))
  const { run } = findScriptUse(
    sources.filter(({ kind, file }) => kind === 'cql' || isTestCluster || !isSample(file.path)),
  )
  const entries = paths.flatMap(path => {
    const sampleFolder = listAncestorFolders(path).findLast(folder => isSample(`${folder}/schema.cql`))
    const key = getSequence(path)
    return sampleFolder && !run.has(path) ? [[key, { ...selected.get(key), sampleFolder }] as const] : []
  })
  return new Map([...selected, ...entries])
}
