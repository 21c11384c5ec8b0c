/** The databases that a workspace declares or mentions: Apache Cassandra, and the others that speak CQL. */

import { memoize } from '../../cache/memoize.ts'
import { addToGroup } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import type { Deployment } from '../../deployments/deployment.ts'
import { identifyOtherDatabase } from '../../deployments/image/image-name.ts'
import type { ProjectConfig } from '../../project-config/project-config.ts'
import { foreign, onBasis } from '../../source/basis.ts'
import { getOriginPath, resolveOrigin } from '../../source/rendered-file.ts'
import type { SourceFile } from '../../source/source-file.ts'
import type { Client } from '../client/client.ts'
import { isLocalHost } from '../client/contact-nodes.ts'
import type { Node } from '../node/node.ts'
import { countCommonFolders, getDeclaringPath } from '../node/node-layout.ts'

export const cassandra = 'Apache Cassandra'

export interface DeclaredDatabase {
  readonly program: string
  readonly path: string
  /** The host names that lead to it. */
  readonly names: readonly string[]
}

/** A foretell.yaml that states a version declares Cassandra too. */
export function listDeclaredDatabases(
  nodes: readonly Node[],
  deployments: readonly Deployment[],
  config: ProjectConfig,
): readonly DeclaredDatabase[] {
  const ofNodes = nodes.map(node => ({
    program: cassandra,
    path: getDeclaringPath(node),
    names: [node.deployed?.name ?? node.name, ...(node.deployed?.hostNames ?? [])],
  }))
  const others = deployments.flatMap(({ notAnalyzed = [], nonNodes }) =>
    notAnalyzed.flatMap(({ file, otherDatabase }) => {
      if (otherDatabase === undefined) return []
      const services = nonNodes.filter(({ span, hostNames }) => hostNames && getOriginPath(span) === file)
      return { program: otherDatabase, path: file, names: services.flatMap(({ hostNames }) => hostNames!) }
    }),
  )
  const stated = config.version && config.file ? [{ program: cassandra, path: config.file.path, names: [] }] : []
  return [...ofNodes, ...others, ...stated]
}

/** Lists the programs that are declared in a file, or else those that share the most folders with it. */
export function listNearestPrograms(path: string, databases: readonly DeclaredDatabase[]): readonly string[] {
  const ranks = databases.map(other => (other.path === path ? Infinity : countCommonFolders(path, other.path)))
  const best = ranks.reduce((max, rank) => Math.max(max, rank), 0)
  return unique(databases.filter((_, i) => ranks[i] === best).map(({ program }) => program))
}

/** Lists the programs that a host name in a file leads to. */
export function listProgramsOfHost(
  host: string,
  path: string,
  databases: readonly DeclaredDatabase[],
): readonly string[] {
  if (/^cassandra(?:-fips)?\.[\w-]{1,30}\.amazonaws\.com/.test(host)) return ['Amazon Keyspaces']

  const byName = indexByName(databases)
  const indexes = [host.split('.', 1)[0]!, host].flatMap(name => byName.get(name) ?? [])
  if (indexes.length === 0) return []
  return listNearestPrograms(
    path,
    indexes.sort((a, b) => a - b).map(index => databases[index]!),
  )
}

/** Every word of every script is looked up. */
const indexByName = memoize((databases: readonly DeclaredDatabase[]): ReadonlyMap<string, readonly number[]> => {
  const byName = new Map<string, number[]>()
  for (const [index, { names }] of databases.entries()) for (const name of names) addToGroup(byName, name, index)
  return byName
})

/** Tools that only work with one database. */
const programsByTool: ReadonlyMap<string, string> = new Map([
  ['cassandra-cli', 'cassandra-cli'],
  ['cqlsh-expansion', 'Amazon Keyspaces'],
  ['ycqlsh', 'YugabyteDB'],
])

const listWords = (text: string): readonly string[] => unique(text.toLowerCase().match(/[\w./-]+/g) ?? [])

/**
 * Lists the programs that a command addresses. A declared host counts before a word that only sounds like one, because
 * a service named `cassandra` often runs ScyllaDB.
 */
export function listAddressedPrograms(
  { path, text }: SourceFile,
  databases: readonly DeclaredDatabase[],
): readonly string[] {
  const words = listWords(text)
  const tools = words.flatMap(word => programsByTool.get(word.slice(word.lastIndexOf('/') + 1)) ?? [])
  const names = words.filter(word => !word.includes('/') && !/\.(?:cql|sql|ya?ml|sh)$/.test(word))
  const hosts = names.flatMap(word => listProgramsOfHost(word, path, databases))
  if (tools.length + hosts.length > 0) return unique(tools.length > 0 ? tools : hosts)
  if (!/cqlsh/i.test(text)) return []
  const mentions = (name: string) => names.some(word => word.includes(name))
  return [...(mentions('scylla') ? ['ScyllaDB'] : []), ...(mentions('cassandra') ? [cassandra] : [])]
}

/** Finds the image of another database in files that Foretell does not read as deployments, such as a CI workflow. */
export function findMentionedImage(files: readonly SourceFile[]): string | undefined {
  const images = files.flatMap(({ text }) => text.match(/\b(?:scylladb|datastax)\/[\w-]{1,40}(?=[:\s"'])/g) ?? [])
  return images.flatMap(image => identifyOtherDatabase(image) ?? [])[0]
}

/**
 * Returns a client that leads to no Cassandra node on a foreign basis, if its hosts are those of another database. If
 * its hosts are unknown or local, the nearest database decides.
 */
function joinClientToOtherDatabase(client: Client, databases: readonly DeclaredDatabase[]): Client | undefined {
  const { path } = resolveOrigin(client.span).file
  const hosts = client.contactPoints.map(({ host }) => host).filter(host => !isLocalHost(host))
  const programs =
    hosts.length > 0
      ? hosts.flatMap(host => listProgramsOfHost(host, path, databases))
      : listNearestPrograms(path, databases)
  const [program] = programs
  if (program === undefined || programs.includes(cassandra)) return undefined
  return { ...client, ...onBasis(foreign(program, hosts.length > 0 ? 'command' : 'neighbors')) }
}

/** Sets aside the clients of other databases. `tied` are those whose contact points lead to a Cassandra node. */
export function separateForeignClients(
  all: readonly Client[],
  tied: ReadonlySet<Client>,
  databases: readonly DeclaredDatabase[],
) {
  const joined = all.map(client => (tied.has(client) ? undefined : joinClientToOtherDatabase(client, databases)))
  return { clients: all.filter((_, i) => !joined[i]), foreignClients: joined.filter(client => client !== undefined) }
}
