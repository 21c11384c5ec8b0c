/** A reference to a plan, as data. A text shows it as a command, and the editor opens it. */
import { quoteShellWord } from './escape.ts'

export interface PlanLink {
  /** The name of the procedure, such as `change-factor`. */
  readonly procedure: string
  /** The options that are known. The user supplies the others. */
  readonly options: { readonly [K in 'keyspace' | 'dc' | 'node' | 'to']?: string }
  /** The rack of each node to add. */
  readonly racks?: readonly string[]
  /** The keyspace uses SimpleStrategy, so the plan takes no datacenter. */
  readonly isForWholeRing?: true
  /** Set if the workspace has several clusters. */
  readonly cluster?: string
}

/** Lists the arguments of `foretell plan`. */
export function listPlanArguments({ procedure, options }: PlanLink): readonly string[] {
  return [procedure, ...Object.entries(options).flatMap(([key, value]) => [`--${key}`, value])]
}

type Placeholders = PlanLink['options'] & { readonly new?: true }

const anyNode: Placeholders = { node: 'NODE' }
const newNodes: Placeholders = { dc: 'DATACENTER', new: true }

/** The options that a procedure needs. Words in capitals are for the user to replace. */
const placeholdersByProcedure: Readonly<Record<string, Placeholders>> = {
  'add-datacenter': newNodes,
  'add-node': newNodes,
  'add-site': newNodes,
  'change-address': { ...anyNode, to: 'ADDRESS' },
  'change-client-port': { to: 'PORT' },
  'change-factor': { keyspace: 'KEYSPACE', dc: 'DATACENTER', to: 'RF' },
  'change-mtu': { to: 'MTU' },
  'change-seeds': { to: 'ADDRESS' },
  decommission: anyNode,
  'remove-datacenter': { dc: 'DATACENTER' },
  'remove-node': anyNode,
  'replace-node': anyNode,
  'rotate-key': anyNode,
  'switch-clients': { dc: 'DATACENTER', to: 'OTHER_DATACENTER' },
  upgrade: { to: 'VERSION' },
}

export const formatPlanCommand = (link: PlanLink): string => `foretell plan ${formatPlanArguments(link)}`

/** Formats the arguments with a placeholder for each option that the plan needs, and that the link leaves undecided. */
export function formatPlanArguments({ procedure, options, racks, cluster, isForWholeRing }: PlanLink): string {
  const { new: addsNodes, ...placeholders } = placeholdersByProcedure[procedure] ?? {}
  const hosts = (racks ?? (addsNodes ? ['RACK'] : [])).map((rack, index, { length }) => {
    const number = length > 1 ? index + 1 : ''
    return ` --new NAME${number}=ADDRESS${number},${quoteShellWord(rack)}`
  })
  if (isForWholeRing) delete placeholders.dc
  const flags = Object.entries({ ...placeholders, ...options, ...(cluster !== undefined && { cluster }) }).map(
    ([key, value]) => ` --${key} ${quoteShellWord(value)}`,
  )
  return `${procedure}${flags.join('')}${hosts.join('')}`
}

/** Answers the questions of the editor that a link decides. */
export function toPlanAnswers({ options, racks = [] }: PlanLink): Readonly<Record<string, string>> {
  const rackAnswers = racks.map((rack, index) => [`rack ${index + 1}`, rack])
  return { ...options, ...(racks.length > 0 && { count: String(racks.length) }), ...Object.fromEntries(rackAnswers) }
}
