/**
 * The limits on the size and nesting of input. A few lines can declare more than fits in memory, so every expansion has
 * one. Input beyond a limit is never truncated, because a partial cluster would get findings for the parts that it
 * lacks.
 *
 * Every limit that can hide input, a finding or a change is here, and input beyond it gets a coverage entry. The tests
 * in test/scenarios/limits have a case for each, and list the limits elsewhere with the reason why they hide nothing.
 */
import type { Span } from './span.ts'

export interface InputLimit {
  readonly max: number
  /** What is counted, as a plural noun phrase that can follow "more than 10,000". */
  readonly counted: string
}

export const inputLimits = {
  fileSize: { max: 128, counted: 'MiB in one file' },
  logSize: { max: 256, counted: 'MiB of a log that `explain` reads' },
  linkedEntries: { max: 200_000, counted: 'files and folders behind symbolic links' },
  scriptLength: { max: 1_000_000, counted: 'characters in one shell script or Dockerfile' },
  shellDepth: { max: 100, counted: 'levels of shell commands around `cqlsh`' },
  cqlTokens: { max: 1_000_000, counted: 'tokens in one CQL statement' },
  cqlDepth: { max: 400, counted: 'levels of nesting in a CQL statement' },
  outputSearchLength: { max: 2 ** 16, counted: 'characters to search for the start of saved command output' },
  embeddedStatements: { max: 1000, counted: 'keyspace statements in one source file or text file' },
  editorSourceFiles: { max: 1000, counted: 'source files to search for schemas in a browser or virtual workspace' },
  editorConfigFiles: { max: 20_000, counted: 'configuration files in a browser or virtual workspace' },
  findingsPerRule: { max: 2000, counted: 'findings of one rule for one file, node or cluster' },

  // Deployments of any kind
  declaredNodes: { max: 10_000, counted: 'declared nodes' },

  // Sketches and new clusters
  designDatacenters: { max: 10, counted: 'datacenters in a sketch or a new cluster' },
  designNodes: { max: 200, counted: 'nodes in a sketch or a new cluster' },

  // YAML
  yamlDepth: { max: 100, counted: 'levels of nesting in a YAML document' },
  yamlAliasExpansion: { max: 1_000_000, counted: 'values that the aliases of a YAML document expand to' },

  // Compose and images
  composeExtendsDepth: { max: 1000, counted: 'levels of `extends` in a Compose service' },
  dockerfileInstructions: { max: 2000, counted: 'instructions in a Dockerfile' },

  // Kubernetes
  kustomizeDepth: { max: 100, counted: 'levels of Kustomize overlays' },
  kustomizeBases: { max: 2000, counted: 'bases and components in one Kustomize overlay' },
  kustomizeObjects: { max: 200_000, counted: 'objects in one Kustomize overlay, summed over its levels' },
  helmCharts: { max: 20_000, counted: 'local charts that one Helm release depends on' },
  operatorSettings: { max: 50_000, counted: 'values in the settings of an operator resource' },

  // Clients
  clientConfigDepth: { max: 100, counted: 'levels of nesting, includes or references in the settings of a client' },
  clientConfigEntries: { max: 100_000, counted: 'fields in a HOCON file and the files that it includes' },
  clientConfigSteps: { max: 5_000_000, counted: 'steps to resolve the settings of a client' },
  codeSessions: { max: 20, counted: 'different sessions in one source file' },
  profileExpressionLength: { max: 2000, counted: 'characters in one profile expression of Spring' },

  // Ansible
  ansibleHosts: { max: 50_000, counted: 'hosts in one Ansible inventory' },
  ansibleGroupDepth: { max: 100, counted: 'levels of nested Ansible groups' },
  ansibleIncludeDepth: { max: 100, counted: 'levels of Ansible roles, includes and imported playbooks' },
  ansibleTasks: { max: 100_000, counted: 'tasks in one run of an Ansible playbook' },
  ansibleEvaluationSteps: { max: 50_000_000, counted: 'Jinja evaluation steps, over all inventories and playbooks' },
  ansibleWork: { max: 500_000, counted: 'Ansible tasks to evaluate, over all inventories, playbooks and hosts' },
} as const satisfies Record<string, InputLimit>

/** Returns a phrase such as "more than 10,000 declared nodes". */
export const describeLimit = ({ max, counted }: InputLimit): string =>
  `more than ${max.toLocaleString('en-US')} ${counted}`

/** Stops the reader of a deployment. The run ends with a message that names the limit, and with exit status 2. */
export class LimitExceededError extends Error {
  readonly limit: InputLimit
  /** The input that exceeded the limit. */
  readonly span: Span
  constructor(limit: InputLimit, span: Span) {
    super(describeLimit(limit))
    this.limit = limit
    this.span = span
  }
}

export function throwIfOverLimit(limit: InputLimit, count: number, span: Span): void {
  if (count > limit.max) throw new LimitExceededError(limit, span)
}
