/**
 * The brief forms of a verdict's clauses, for a headline of one line. The function that words a clause also shortens
 * it. Every list of forms has the most telling one first.
 */

import { unique } from '../../collections/lists.ts'
import { formatList, pluralize } from '../../format/text-format.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { assumedKeyspaceName } from '../scenario/scenario.ts'

export interface BriefClause {
  readonly forms: readonly string[]
  /** The one datacenter that the forms name. */
  readonly place?: string | undefined
  /** A clause with what the forms leave out. It must follow the headline. */
  readonly detail?: string | false
  /** The same, if it can wait until after the doubt and the assumptions. */
  readonly aside?: string | false
  /** The forms have the whole condition that clients switch. */
  readonly statesSwitch?: boolean
}

/** `lost` is set if the failure is the loss of that datacenter and no more, so that `its` can refer to it. */
export type Shorten = (lost?: string) => BriefClause

const maxHeadlineLength = 65

/** Returns the first headline that fits its line, or else the shortest. */
export function chooseHeadline(candidates: readonly string[], maxLength = maxHeadlineLength): string {
  const fitting = candidates.find(({ length }) => length <= maxLength)
  return fitting ?? candidates.reduce((a, b) => (b.length < a.length ? b : a))
}

/**
 * Joins what is down to a clause. The map shows what is down, so those names give way first. Names that have no shorter
 * form lengthen the line instead, so that they do not push the keyspace out of it.
 */
export function chooseOutageHeadline(situations: readonly string[], clauses: readonly string[]): string {
  const excess = situations.length === 1 ? Math.max(0, situations[0]!.length - 'With 2 nodes down'.length) : 0
  const candidates = clauses.flatMap(clause => situations.map(situation => `${situation}, ${clause}`))
  return chooseHeadline(candidates, maxHeadlineLength + excess)
}

/** Lists forms such as `carts and shop` and `2 keyspaces`. */
export function listKeyspaceForms(requests: readonly { readonly keyspace: string }[]): readonly string[] {
  const names = unique(requests.map(({ keyspace }) => keyspace))
  const shown = names.map(name => (name === assumedKeyspaceName ? 'your keyspace' : name))
  return listForms(shown, 'keyspace')
}

/** Lists forms such as `east and west` and `2 datacenters`. */
export const listDatacenterForms = (names: readonly string[]): readonly string[] =>
  listForms(unique(names), 'datacenter')

/** Lists forms such as ` in east`. What holds for the clients of all datacenters needs no place. */
export const listPlaceForms = ({ datacenters }: Cluster, clients: readonly string[]): readonly string[] =>
  clients.length < datacenters.length ? listDatacenterForms(clients).map(names => ` in ${names}`) : ['']

const listForms = (names: readonly string[], noun: string): readonly string[] => [
  ...(names.length <= 3 ? [formatList(names)] : []),
  names.length === 1 ? `a ${noun}` : pluralize(names.length, noun),
]
