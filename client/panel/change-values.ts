/**
 * Turns a changed control into the next question. Everything else keeps its value.
 *
 * `values` has only what the user has set, and the server lays a tried remedy over it. The controls show the remedy's
 * numbers, so these are taken out again before a change is stored.
 */

import type { KeyspaceAnswer } from '../../server/src/core/reports/what-if/keyspace-answers.ts'
import { isSameControl } from '../../server/src/core/reports/what-if/trial-controls.ts'
import type { TriedDatacenter, TriedKeyspace, TriedValues } from '../../server/src/core/reports/what-if/tried-values.ts'
import type { OfferedRemedy } from '../../server/src/core/reports/what-if/what-if-answer.ts'
import type {
  ChangedControl,
  RemedyControl,
  TrialControl,
  TriedRemedy,
  WhatIfQuestion,
} from '../../server/src/core/reports/what-if/what-if-question.ts'

const noValues: TriedValues = { sites: [], keyspaces: [] }

/** `lose` is the failure of the answer that offered the remedy. */
export function tryRemedy(question: WhatIfQuestion, remedy: OfferedRemedy, lose: readonly string[]): WhatIfQuestion {
  const { id, title, keyspace, keyspaces, sets } = remedy
  const on = { values: question.values, trial: question.trial }
  return { ...question, lose, weakest: undefined, trial: { id, title, keyspace, keyspaces, sets, lose, on } }
}

/** Takes back the remedy that was tried last. What the user has changed since stays. */
export function undoRemedy(question: WhatIfQuestion): WhatIfQuestion {
  const { on, sets = [], changed = [] } = question.trial ?? {}
  const undone = noteChanges({ ...question, trial: on?.trial }, changed)

  // An RF for all keyspaces replaces every other, so it had to take over those of the remedy.
  const factors = parseFactors(question.replication)
  if (factors.length === 0) return undone
  const kept = sets.filter(set => set.value === 'rf' && !changed.some(other => isSameControl(set, other)))
  const restored = factors.map(([name, rf]): Factor => [name, kept.find(set => set.datacenter === name)?.from ?? rf])
  return { ...undone, replication: formatFactors(restored) }
}

export const endTrial = (question: WhatIfQuestion): WhatIfQuestion => ({
  ...question,
  trial: undefined,
  values: undefined,
  replication: undefined,
})

/** There are never more racks than nodes, and the number that was set last wins. */
export function changeDatacenter(
  question: WhatIfQuestion,
  datacenter: TriedDatacenter,
  change: Partial<TriedDatacenter>,
): WhatIfQuestion {
  const { sites: datacenters, keyspaces } = question.values ?? noValues
  const findOwn = (value: 'nodes' | 'racks') => findSet(question, { value, datacenter: datacenter.name })?.from
  const own = {
    ...datacenter,
    nodes: findOwn('nodes') ?? datacenter.nodes,
    racks: findOwn('racks') ?? datacenter.racks,
  }

  const merged = { ...own, ...datacenters.find(({ name }) => name === datacenter.name), ...change }
  const nodes = Math.max(merged.nodes, change.racks ?? 0)
  const next = { ...merged, nodes, racks: merged.racks && Math.min(merged.racks, nodes) }
  const all = [...datacenters.filter(({ name }) => name !== datacenter.name), next].sort((a, b) =>
    a.name.localeCompare(b.name),
  )

  const controls = (['nodes', 'racks'] as const).flatMap(value =>
    value in change ? { value, datacenter: datacenter.name } : [],
  )
  return noteChanges({ ...question, values: { sites: all, keyspaces } }, controls)
}

export function changeKeyspace(
  question: WhatIfQuestion,
  { names }: KeyspaceAnswer,
  change: Omit<TriedKeyspace, 'name'>,
): WhatIfQuestion {
  const values = (['read', 'write'] as const).filter(value => value in change)
  const controls = names.flatMap((keyspace): readonly TrialControl[] => [
    ...values.map(value => ({ value, keyspace })),
    ...('replication' in change ? [{ value: 'rf', keyspace, datacenter: '' } as const] : []),
  ])
  return noteChanges(setKeyspaces(question, names, change), controls)
}

export function changeFactor(
  question: WhatIfQuestion,
  keyspace: KeyspaceAnswer,
  dc: string,
  rf: number,
): WhatIfQuestion {
  const { names } = keyspace
  const { factors, triedIn } = keyspace.settings!
  const controls = names.map((name): TrialControl => ({ value: 'rf', keyspace: name, datacenter: dc }))
  // The answer to the previous change may still be on its way, so the question comes before what is shown.
  const format = (shown: readonly Factor[], pending: string | undefined): string =>
    dc === '' ? String(rf) : formatFactors([...new Map([...shown, ...parseFactors(pending), [dc, rf]])])
  if (triedIn === 'replication')
    return noteChanges({ ...question, replication: format(factors, question.replication) }, controls)

  const isAdded = (datacenter: string): boolean => findSet(question, { value: 'nodes', datacenter })?.from === 0
  if (isAdded(dc))
    return noteChanges(
      question,
      controls.map(control => ({ ...control, to: rf })),
    )

  // One RF cannot be taken out of a change of strategy, so the user takes over all of them.
  const findRfSet = (datacenter: string) => findSet(question, { value: 'rf', keyspace: names[0], datacenter })
  const [set, pending] = [findRfSet(''), question.values?.keyspaces.find(({ name }) => name === names[0])]
  if (set && set.from === undefined && !parseFactors(pending?.replication).some(([name]) => name !== 'SimpleStrategy'))
    return changeKeyspace(question, keyspace, { replication: format(factors, undefined) })

  const own = factors.flatMap(([name, shown]): readonly Factor[] => {
    const from = findRfSet(name)?.from
    return from === 0 || isAdded(name) ? [] : [[name, from ?? shown]]
  })
  return noteChanges(setKeyspaces(question, names, { replication: format(own, pending?.replication) }), controls)
}

type Factor = readonly [datacenter: string, rf: number]

const parseFactors = (replication = ''): readonly Factor[] =>
  replication
    .split(',')
    .map(entry => entry.split(':'))
    .filter(({ length }) => length === 2)
    .map(([name, rf]) => [name!, Number(rf)])

const formatFactors = (factors: readonly Factor[]): string => factors.map(factor => factor.join(':')).join()

/** `names` maps the names that Foretell has made up to the real ones. */
export function renameDatacenters(
  { replication, values = noValues }: Pick<WhatIfQuestion, 'replication' | 'values'>,
  names: ReadonlyMap<string, string>,
): Pick<WhatIfQuestion, 'replication' | 'values'> {
  const rename = (name: string): string => names.get(name) ?? name
  const renameIn = (text: string | undefined): string | undefined =>
    parseFactors(text).length > 0 ? formatFactors(parseFactors(text).map(([name, rf]) => [rename(name), rf])) : text

  return {
    replication: renameIn(replication),
    values: {
      sites: values.sites.map(site => ({ ...site, name: rename(site.name) })),
      keyspaces: values.keyspaces.map(tried => ({ ...tried, replication: renameIn(tried.replication) })),
    },
  }
}

function setKeyspaces(
  question: WhatIfQuestion,
  names: readonly string[],
  change: Omit<TriedKeyspace, 'name'>,
): WhatIfQuestion {
  const { sites: datacenters, keyspaces } = question.values ?? noValues
  const changed = names.map(name => ({ ...keyspaces.find(other => other.name === name), name, ...change }))
  const others = keyspaces.filter(({ name }) => !names.includes(name))
  return { ...question, values: { sites: datacenters, keyspaces: [...others, ...changed] } }
}

/** Finds the first remedy that set a control, because only that one knows the number without any remedy. */
function findSet({ trial }: Pick<WhatIfQuestion, 'trial'>, control: TrialControl): RemedyControl | undefined {
  return trial && (findSet(trial.on ?? {}, control) ?? trial.sets?.find(set => isSameControl(set, control)))
}

function noteChanges(question: WhatIfQuestion, controls: readonly ChangedControl[]): WhatIfQuestion {
  if (!question.trial || controls.length === 0) return question

  const isRepeated = (earlier: ChangedControl): boolean =>
    controls.some(control => isSameControl(control, earlier) && control.datacenter === earlier.datacenter)
  const changed = [...(question.trial.changed ?? []).filter(earlier => !isRepeated(earlier)), ...controls]
  const trial: TriedRemedy = { ...question.trial, changed }
  return { ...question, trial }
}
