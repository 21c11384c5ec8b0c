/**
 * The variables that tasks give to hosts with `set_fact`, `register` and `include_vars`. They last until the end of the
 * playbook run, and other hosts can read them through `hostvars`.
 *
 * No node's file reads most facts of a large playbook, so a fact is computed when it is first read. The store keeps the
 * whole history, because the task that sets a fact must then see the others as they were before it.
 */
import type { GenerationalCache } from '../../../cache/generational-cache.ts'
import { addToGroup } from '../../../collections/group-by.ts'
import type { JinjaValue } from '../jinja/value.ts'
import { type AnsibleVariableSet, findVariable } from './variables-file.ts'

/** The facts at one point of the run. Later tasks do not change them. */
export interface Facts {
  readonly get: (host: string, name: string) => JinjaValue | undefined
  /** Returns all variables of a host, from highest to lowest precedence. */
  readonly list: (host: string) => readonly AnsibleVariableSet[]
  /** Extends the inventory's change token for a variable, so that it also changes with the facts of any host. */
  readonly getChangeToken: (name: string, inventoryToken: unknown) => unknown
}

export interface FactStore {
  readonly getCurrent: () => Facts
  /** Sets the facts in `names`, as far as `compute` returns them. The others keep their earlier values. */
  readonly set: (host: string, names: Iterable<string>, compute: () => FactValues) => void
  /** Adds included variables. They override earlier includes, but never a fact. */
  readonly include: (host: string, variables: AnsibleVariableSet) => void
}

export type FactValues = Pick<ReadonlyMap<string, JinjaValue>, 'get'>

interface Assignment {
  readonly version: number
  values: FactValues | (() => FactValues)
}

interface HostFacts {
  readonly assignments: Map<string, Assignment[]>
  /** All included variables after each include. In each list, the latest comes first. */
  readonly included: { readonly version: number; readonly sets: readonly AnsibleVariableSet[] }[]
}

/** A longer chain of facts that read each other is computed from its start, so that it cannot overflow the stack. */
const maxChainLength = 10

/** Creates an empty store. `key` identifies the playbook run in the cache. */
export function createFactStore(key: string, cache: GenerationalCache): FactStore {
  const hosts = new Map<string, HostFacts>()
  const history: Assignment[] = []
  let [version, chainLength, computedCount] = [0, 0, 0]
  let current: Facts | undefined

  const getValues = (assignment: Assignment): FactValues => {
    if (typeof assignment.values !== 'function') return assignment.values
    if (chainLength++ === maxChainLength)
      while (history[computedCount] !== assignment) getValues(history[computedCount++]!)
    assignment.values = assignment.values()
    chainLength--
    return assignment.values
  }

  const startChange = (host: string): HostFacts => {
    version++
    current = undefined
    const facts = hosts.get(host) ?? { assignments: new Map(), included: [] }
    hosts.set(host, facts)
    return facts
  }

  return {
    getCurrent: () => (current ??= createView({ hosts, version, getValues, key, cache })),
    set(host, names, compute) {
      const { assignments } = startChange(host)
      const assignment = { version, values: compute }
      history.push(assignment)
      for (const name of names) addToGroup(assignments, name, assignment)
    },
    include(host, variables) {
      const { included } = startChange(host)
      included.push({ version, sets: [variables, ...(included.at(-1)?.sets ?? [])] })
    },
  }
}

interface ViewSource {
  readonly hosts: ReadonlyMap<string, HostFacts>
  /** The last change that the view includes. */
  readonly version: number
  readonly getValues: (assignment: Assignment) => FactValues
  readonly key: string
  readonly cache: GenerationalCache
}

function createView({ hosts, version, getValues, key, cache }: ViewSource): Facts {
  let tokens: Map<string, { readonly inventoryToken: unknown; readonly token: unknown }> | undefined
  const findFact = (host: string, name: string): JinjaValue | undefined => {
    const latest = hosts
      .get(host)
      ?.assignments.get(name)
      ?.findLast(assignment => assignment.version <= version && getValues(assignment).get(name))
    return latest && getValues(latest).get(name)
  }
  const listIncluded = (host: string): readonly AnsibleVariableSet[] =>
    hosts.get(host)?.included.findLast(include => include.version <= version)?.sets ?? []
  const get = (host: string, name: string) => findFact(host, name) ?? findVariable(listIncluded(host), name)

  const computeToken = (name: string, inventoryToken: unknown): unknown => {
    const values = [...hosts.keys()].flatMap(host => (get(host, name) ? [host, get(host, name)] : []))
    if (values.length === 0) return inventoryToken
    return cache.getOrCompute(`fact ${name} ${version} of ${key}`, [inventoryToken, ...values], () => ({}))
  }

  return {
    get,
    list(host) {
      const names = [...(hosts.get(host)?.assignments.keys() ?? [])].filter(name => findFact(host, name))
      return [{ values: new Map(names.map(name => [name, findFact(host, name)!])) }, ...listIncluded(host)]
    },
    getChangeToken(name, inventoryToken) {
      tokens ??= new Map()
      const cached = tokens.get(name)
      if (cached && cached.inventoryToken === inventoryToken) return cached.token
      const token = computeToken(name, inventoryToken)
      tokens.set(name, { inventoryToken, token })
      return token
    },
  }
}
