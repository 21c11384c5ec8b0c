/** Finds the scripts that are not meant for the only cluster, because that is just a container for developers. */

import { isRendered } from '../../source/rendered-file.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { findNearMiss } from '../../strings/closest-name.ts'
import { trimChars } from '../../strings/trim.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import { isLocalHost } from '../client/contact-nodes.ts'
import { listSchemaDatacenters } from '../keyspace/gather-keyspaces.ts'
import { type SchemaMatchCluster, schemaNeedsSeveralNodes } from '../keyspace/schema-fit.ts'
import { listCommands } from './script-commands.ts'
import { listNamedScripts } from './script-use.ts'

/**
 * Checks whether a script puts its keyspaces in other datacenters than the container has, and nothing runs it there.
 * A single replica, or a near miss of the container's datacenter, is more likely a mistake in a script for it.
 */
export function bypassesContainer(
  script: ParsedCql,
  clusters: readonly SchemaMatchCluster[],
  isRun: (script: ParsedCql) => boolean,
): boolean {
  const [only, second] = clusters
  if (!only || second || !isDevelopmentContainer(only)) return false
  const names = listSchemaDatacenters(script)
  const isElsewhere = names.length > 0 && names.every(name => findNearMiss(name, [...only.datacenters]) === undefined)
  return isElsewhere && schemaNeedsSeveralNodes(script) && !isRun(script)
}

function isDevelopmentContainer({
  nodes,
  environment,
  mayHaveOtherNodes,
  hasUnknownDatacenter,
}: SchemaMatchCluster): boolean {
  const [{ deployment, observed }] = nodes as [SchemaMatchCluster['nodes'][number]]
  const isContainer = deployment?.kind === 'compose' && !observed
  return (
    isContainer && nodes.length === 1 && environment !== 'production' && !mayHaveOtherNodes && !hasUnknownDatacenter
  )
}

/** Whatever names a script may run it on the container, except a `cqlsh` that connects to a domain or an address. */
export function mayRunLocally(
  { file }: ParsedCql,
  scripts: readonly ParsedCql[],
  users: readonly SourceFile[],
): boolean {
  if (isRendered(file)) return true
  const paths = scripts.map(script => script.file.path)
  const namesScript = (user: SourceFile): boolean => listNamedScripts(user, paths).includes(file.path)
  return users.filter(namesScript).some(user => {
    const commands = listCommands(user).filter(namesScript)
    return commands.length === 0 || !commands.every(connectsElsewhere)
  })
}

function connectsElsewhere({ text }: SourceFile): boolean {
  const words = text.split(/\s+/).map(word => trimChars(word, '"\',[]'))
  const host = words.find((_, index) => words[index - 1]?.endsWith('cqlsh')) ?? ''
  return host.includes('.') && !host.startsWith('-') && !host.includes('$') && !isLocalHost(host)
}
