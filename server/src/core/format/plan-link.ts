/** A reference to a plan, as data. A text shows it as a command, and the editor opens it. */
import { quoteShellWord } from './escape.ts'
import { code, msg } from './message-template.ts'
import { formatList } from './text-format.ts'

export interface PlanLink {
  /** The name of the procedure, such as `change-factor`. */
  readonly procedure: string
  /** The options that are known. The user supplies the others. */
  readonly options: { readonly [K in 'keyspace' | 'dc' | 'node' | 'to']?: string }
  /** The rack of each node to add. */
  readonly racks?: readonly string[]
  /** The keyspace uses SimpleStrategy, so the plan takes no datacenter. */
  readonly isForWholeRing?: true
  /** The files have the edit, so the command finds the procedure and its options by itself. */
  readonly isTyped?: true
  /** Set if the workspace has several clusters. */
  readonly cluster?: string
}

/** Stands for a procedure where the edit itself decides the steps. */
export const editPlanName = 'edit'

/** Stands for a procedure where the editor asks for the first start of a cluster. */
export const firstStartPlanName = 'first-start'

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

export const formatPlanCommand = (link: PlanLink): string =>
  link.isTyped ? 'foretell plan' : `foretell plan ${formatPlanArguments(link)}`

/** Formats the arguments with a placeholder for each option that the plan needs, and that the link leaves undecided. */
function formatPlanArguments({ procedure, options, racks, cluster, isForWholeRing }: PlanLink): string {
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

/** What must happen before the plans can be made. */
export type PlanDelay = 'saved-output' | 'disks' | 'levels'

const delayPhrases: { readonly [D in PlanDelay]: string } = {
  'saved-output': 'save the output of `nodetool status` beside your files',
  disks: 'put the new size under `disk` in foretell.yaml',
  levels: 'put the new consistency levels into your files',
}

/** The plans that carry out some advice, in order. */
export interface PlanOffer {
  readonly links: readonly PlanLink[]
  readonly delays: readonly PlanDelay[]
}

const maxListedNodes = 9

/**
 * Words an offer as a sentence without its period, and the commands that follow it. A command is given only if it can
 * run, which it cannot on the files of a sketch.
 */
export function describePlanOffer(
  { links, delays }: PlanOffer,
  isSketch = false,
): { readonly sentence: string; readonly commands: readonly string[] } {
  const names = [...new Set(links.map(({ procedure }) => procedure))]
  if (isSketch) return { sentence: msg`The ${names} [plan has|plans have] the steps`, commands: [] }
  if (delays.length > 0) {
    const awaited = delays.map(delay => delayPhrases[delay])
    return { sentence: msg`To get the steps of the ${names} [plan|plans], first ${awaited}`, commands: [] }
  }

  // The placeholders of a large datacenter would fill the screen, so only the first of each rack is shown.
  const isLong = ({ racks = [] }: PlanLink): boolean => racks.length > maxListedNodes
  const commands = links.map(link =>
    formatPlanCommand(isLong(link) ? { ...link, racks: [...new Set(link.racks)] } : link),
  )
  const sentence = links.length > 1 ? 'These commands print the steps, in this order' : 'This command prints the steps'
  return { sentence: links.some(isLong) ? `${sentence}, if you repeat \`--new\` for each node` : sentence, commands }
}

/** Words an offer for running text, without a final period. */
export function formatPlanOffer(offer: PlanOffer, isSketch = false): string {
  const { sentence, commands } = describePlanOffer(offer, isSketch)
  return commands.length > 0 ? `${sentence}: ${formatList(commands.map(code), commands.length)}` : sentence
}

/** Answers the questions of the editor that a link decides. */
export function toPlanAnswers({ options, racks = [] }: PlanLink): Readonly<Record<string, string>> {
  const rackAnswers = racks.map((rack, index) => [`rack ${index + 1}`, rack])
  return { ...options, ...(racks.length > 0 && { count: String(racks.length) }), ...Object.fromEntries(rackAnswers) }
}
