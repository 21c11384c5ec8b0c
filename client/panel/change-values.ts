/** Turns a changed control into the next question. Everything else keeps its value. */

import type { KeyspaceAnswer } from '../../server/src/core/reports/what-if/keyspace-answers.ts'
import type { TriedKeyspace, TriedSite, TriedValues } from '../../server/src/core/reports/what-if/tried-values.ts'
import type { WhatIfQuestion } from '../../server/src/core/reports/what-if/what-if-question.ts'

const noValues: TriedValues = { sites: [], keyspaces: [] }

/** There are never more racks than nodes, and the number that was set last wins. */
export function changeSite(question: WhatIfQuestion, site: TriedSite, change: Partial<TriedSite>): WhatIfQuestion {
  const { sites, keyspaces } = question.values ?? noValues
  const merged = { ...site, ...sites.find(({ name }) => name === site.name), ...change }
  const nodes = Math.max(merged.nodes, change.racks ?? 0)
  const next = { ...merged, nodes, racks: merged.racks && Math.min(merged.racks, nodes) }
  const all = [...sites.filter(({ name }) => name !== site.name), next].sort((a, b) => a.name.localeCompare(b.name))
  return { ...question, trial: undefined, values: { sites: all, keyspaces } }
}

export function changeKeyspace(
  question: WhatIfQuestion,
  { names }: KeyspaceAnswer,
  change: Omit<TriedKeyspace, 'name'>,
): WhatIfQuestion {
  const { sites, keyspaces } = question.values ?? noValues
  const changed = names.map(name => ({ ...keyspaces.find(other => other.name === name), name, ...change }))
  return {
    ...question,
    trial: undefined,
    values: { sites, keyspaces: [...keyspaces.filter(({ name }) => !names.includes(name)), ...changed] },
  }
}

export function changeFactor(
  question: WhatIfQuestion,
  keyspace: KeyspaceAnswer,
  site: string,
  rf: number,
): WhatIfQuestion {
  const { factors, triedIn } = keyspace.settings!
  const tried =
    triedIn === 'replication' ? question : question.values?.keyspaces.find(({ name }) => name === keyspace.names[0])
  // The answer to the previous change may still be on its way.
  const pending = (tried?.replication?.split(',') ?? [])
    .map(entry => entry.split(':'))
    .filter(({ length }) => length === 2)
  const entries = new Map([...factors, ...pending.map(([name, value]) => [name!, Number(value)] as const), [site, rf]])
  const replication = site === '' ? String(rf) : [...entries].map(entry => entry.join(':')).join()
  return triedIn === 'replication'
    ? { ...question, trial: undefined, replication }
    : changeKeyspace(question, keyspace, { replication })
}
