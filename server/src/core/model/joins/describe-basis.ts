/**
 * Says what a basis leaves in doubt: an assumption to state, a coverage entry, or the reason for leaving a file out.
 */

import { unique } from '../../collections/lists.ts'
import { formatList } from '../../format/text-format.ts'
import type { Assumption, Basis, ForeignEvidence } from '../../source/basis.ts'
import type { NotAnalyzed } from '../../source/not-analyzed.ts'
import { allAspects } from '../../source/not-analyzed.ts'
import { listOriginFiles } from '../../source/rendered-file.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { getMembershipBasis } from './cluster-members.ts'
import type { FileJoins } from './file-joins.ts'

/** Returns a full sentence. `file` is the path that the assumption is about, or a phrase such as `this file`. */
export function describeAssumption(assumption: Assumption, file = 'this file'): string {
  switch (assumption.kind) {
    case 'fixture':
      return `Only tests use ${file}, so it may be wrong on purpose.`
    case 'unrun-script':
      return `Foretell assumes that someone runs ${file}, although the deployment runs only other scripts.`
    case 'side-script':
      return `Foretell found nothing that runs ${file}, and applies it to no cluster.`
    case 'lesson':
      return `Foretell assumes that ${file} is run as a whole, although it reads like a lesson to paste.`
    case 'shared-script':
      return `Foretell assumes that Apache Cassandra gets ${file}, although it may be for ${assumption.program}.`
    case 'script-cluster':
      return `Foretell assumes that ${file} runs on every cluster that it fits. To settle it, list it under \`clusters.NAME.schemas\` in foretell.yaml.`
    case 'last-replication':
      return `Foretell assumes that ${assumption.path} was the last to set the replication, although another statement may have replaced it.`
    case 'uninstalled-template':
      return `Foretell assumes that ${file} is installed as it is, but found no task that does so.`
    case 'unused-file':
      return `Foretell assumes that some node starts with ${file} as it is, but found none that does.`
    case 'packaged-file':
      return `Foretell assumes that a server starts with ${file}, although it is only a resource of a Java program.`
    case 'shipped-collector':
      return `Foretell assumes that the node's other JVM option files select ${assumption.collector}, as they do when shipped. To settle it, add them.`
    case 'replaceable-value':
      return `Foretell assumes that ${assumption.path} does not replace this value.`
    case 'nearby-nodes':
      return `Foretell assumes that ${formatList(assumption.names)} ${assumption.names.length > 1 ? 'belong' : 'belongs'} to this cluster, although no seed list or cluster name says so.`
    case 'client-cluster':
      return `The files do not show the hosts of ${assumption.client}, so it is assumed to use this cluster.`
    case 'helm-values':
      return `Foretell assumes that a chart passes the keys of ${assumption.path} to the application as variables.`
    case 'default-requests':
      return 'Foretell assumes that clients send these requests, although no file says so.'
    case 'assumed-nodes':
      return 'The nodes are assumed, one for each replica. To check the real ones, add their files or the output of `nodetool status`.'
    case 'site-gateway':
      return `Foretell assumes that ${assumption.gateway} is the gateway of ${assumption.datacenter ?? 'these nodes'}, although no route confirms it.`
  }
}

/** What must hold for a finding to be true, short enough to follow its headline. */
export const conditionsByAssumption: { readonly [K in Assumption['kind']]: string } = {
  fixture: 'in a test resource',
  'unrun-script': 'if the script is run',
  'side-script': 'if the script is run',
  lesson: 'if the script is run',
  'shared-script': 'if it is for Cassandra',
  'script-cluster': 'if it is for this cluster',
  'last-replication': 'if this replication is in effect',
  'uninstalled-template': 'if the template is installed',
  'unused-file': 'if a node uses this file',
  'packaged-file': 'if a server uses this file',
  'shipped-collector': 'with the shipped collector',
  'replaceable-value': 'unless overridden',
  'nearby-nodes': 'if they are one cluster',
  'client-cluster': 'if it uses this cluster',
  'helm-values': 'if these values reach it',
  'default-requests': 'if clients send them',
  'assumed-nodes': 'if this schema is deployed',
  'site-gateway': 'if it is the gateway',
}

/** Lists the sentence that a result states if it uses input with this basis. */
export const listStatedAssumptions = (basis: Basis, file?: string): readonly string[] =>
  basis.kind === 'likely' ? [describeAssumption(basis.assumption, file)] : []

/** Lists the coverage entry of a script whose reader or cluster is not known. */
export function listScriptGaps(file: string, basis: Basis): readonly NotAnalyzed[] {
  if (basis.kind === 'foreign')
    return [
      {
        file,
        reason: `It is for ${basis.program}, which Foretell does not support.`,
        affects: allAspects,
        otherDatabase: basis.program,
      },
    ]
  if (basis.kind !== 'undecided') return []
  if (basis.question === 'cluster') {
    const reason =
      'No cluster has its datacenters, so its replication was not checked. If it is for one of them, list it under `clusters.NAME.schemas` in foretell.yaml.'
    // It changes no cluster's keyspaces. A verdict that should cover its own has a doubt for that.
    return [{ file, reason, affects: [] }]
  }
  // It sets no replication, or it would be known to be CQL.
  const reason = 'Its tables look like SQL. If it is for Cassandra, put it beside the script that creates its keyspace.'
  return [{ file, reason, affects: ['settings'] }]
}

const reasons: { readonly [E in ForeignEvidence]: string } = {
  syntax: 'it is written in the syntax of',
  command: 'a command or host name in the files leads to',
  neighbors: 'the files around it are for',
}

/** Lists a file that another program reads, as `foretell nodes` shows it. */
export const listForeignFile = (file: string, basis: Basis): readonly { file: string; why: string }[] =>
  basis.kind === 'foreign' ? [{ file, why: `${reasons[basis.evidence]} ${basis.program}` }] : []

/** Lists the guesses that every result about a cluster rests on. */
export function listClusterAssumptions(cluster: Cluster, joins: FileJoins | undefined): readonly string[] {
  const scripts = unique(cluster.keyspaces.map(({ statement }) => statement.file))
  return [
    ...listStatedAssumptions(getMembershipBasis(cluster)),
    ...scripts.flatMap(file =>
      (joins ? [joins.getFileBasis(file), joins.getAssignmentBasis(file)] : []).flatMap(basis =>
        listStatedAssumptions(basis, listOriginFiles(file)[0]!.path),
      ),
    ),
  ]
}
