/**
 * The basis of a join. A join decides what a piece of input belongs to, such as a file to the program that reads it,
 * and its basis says how sure that is. See docs/internals.md.
 */

/** The best of several readings. */
export type Assumption =
  /** A test resource that nothing real uses, and that may be broken on purpose. */
  | { readonly kind: 'fixture' }
  /** A script that nothing runs, although a deployment runs others. */
  | { readonly kind: 'unrun-script' }
  /** A copy or an example that no cluster gets. */
  | { readonly kind: 'side-script' }
  | { readonly kind: 'lesson' }
  /** A script for Cassandra, although something points to this database too. */
  | { readonly kind: 'shared-script'; readonly program: string }
  /** A script that fits several clusters, and is tried on each. */
  | { readonly kind: 'script-cluster' }
  /** One of several statements that may have been the last to set the replication of a keyspace. */
  | { readonly kind: 'last-replication'; readonly path: string }
  | { readonly kind: 'uninstalled-template' }
  /** A configuration file that no known node starts with, and no image installs. */
  | { readonly kind: 'unused-file' }
  /** A cassandra.yaml in the resources of a Java program, where only an embedded server would read it. */
  | { readonly kind: 'packaged-file' }
  /** An option file that the workspace lacks, taken to select the garbage collector that it is shipped with. */
  | { readonly kind: 'shipped-collector'; readonly collector: string }
  /** A value that the file at this path may replace. */
  | { readonly kind: 'replaceable-value'; readonly path: string }
  /** Nodes that are one cluster only because they are declared together. */
  | { readonly kind: 'nearby-nodes'; readonly names: readonly string[] }
  /** A client whose hosts are unknown, in the only cluster that fits. `client` is a noun phrase. */
  | { readonly kind: 'client-cluster'; readonly client: string }
  /** A client whose variables are the keys of the same names in the Helm values at this path. */
  | { readonly kind: 'helm-values'; readonly path: string }
  /** Requests whose level, keyspace or datacenter is a default, because no file states it. */
  | { readonly kind: 'default-requests' }
  /** The nodes of a keyspace without a cluster, which its replication map stands in for. */
  | { readonly kind: 'assumed-nodes' }
  /** A host that no WireGuard route confirms as the gateway of a datacenter. */
  | { readonly kind: 'site-gateway'; readonly gateway: string; readonly datacenter: string | undefined }

/** What the files leave undecided. */
export type UndecidedQuestion =
  /** What an unknown image does with its variables. */
  | 'entry-point'
  /** Whether anyone ran a statement that was found among prose. */
  | 'notes'
  /** Whether a `.cql` file is SQL, or CQL with mistakes. */
  | 'dialect'
  /** Which cluster runs a script whose datacenters none has. */
  | 'cluster'
  /** Which keyspace is selected when a script that names none runs. */
  | 'keyspace'
  /** Which host, if any, is the gateway of some nodes. */
  | 'gateway'

/** What shows that another program reads a script: its statements, a command, or the deployments around it. */
export type ForeignEvidence = 'syntax' | 'command' | 'neighbors'

export type Basis =
  | { readonly kind: 'certain' }
  | { readonly kind: 'likely'; readonly assumption: Assumption }
  | { readonly kind: 'undecided'; readonly question: UndecidedQuestion }
  | { readonly kind: 'foreign'; readonly program: string; readonly evidence: ForeignEvidence }

export const certain: Basis = { kind: 'certain' }
export const likely = (assumption: Assumption): Basis => ({ kind: 'likely', assumption })
export const undecided = (question: UndecidedQuestion): Basis => ({ kind: 'undecided', question })
export const foreign = (program: string, evidence: ForeignEvidence): Basis => ({ kind: 'foreign', program, evidence })

/** Checks whether input with this basis is analyzed as Cassandra's. */
export const isUsable = ({ kind }: Basis): boolean => kind === 'certain' || kind === 'likely'

/** The key is private, so code that may not import this module cannot read a basis. */
const basisKey = Symbol('basis')

/** A model object that a join has placed. */
export interface Joined {
  readonly [basisKey]?: Basis
}

export const getBasis = (subject: Joined | undefined): Basis => subject?.[basisKey] ?? certain

/** Returns the field to spread into a model object. */
export const onBasis = (basis: Basis): Joined => (basis.kind === 'certain' ? {} : { [basisKey]: basis })

/** Checks whether the place of a model object is a guess. Helm values name the cluster of their client. */
export function isGuessed(subject: Joined | undefined): boolean {
  const basis = getBasis(subject)
  return basis.kind === 'likely' ? basis.assumption.kind !== 'helm-values' : basis.kind !== 'certain'
}
