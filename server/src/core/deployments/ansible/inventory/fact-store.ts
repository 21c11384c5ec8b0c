/**
 * The variables that tasks give to hosts with `set_fact`, `register` and `include_vars`. They last until the end of the
 * playbook run, and other hosts can read them through `hostvars`.
 */
import type { GenerationalCache } from '../../../cache/generational-cache.ts'
import type { JinjaValue } from '../jinja/value.ts'
import { type AnsibleVariableSet, findVariable } from './variables-file.ts'

export interface FactStore {
  readonly get: (host: string, name: string) => JinjaValue | undefined
  /** Returns all variables of a host, from highest to lowest precedence. */
  readonly list: (host: string) => readonly AnsibleVariableSet[]
  readonly set: (host: string, name: string, value: JinjaValue) => void
  /** Adds included variables. They override earlier includes, but never a fact. */
  readonly include: (host: string, variables: AnsibleVariableSet) => void
  /** Extends the inventory's change token for a variable, so that it also changes with the facts of any host. */
  readonly getChangeToken: (name: string, inventoryToken: unknown) => unknown
}

interface HostFacts {
  readonly values: Map<string, JinjaValue>
  /** The latest comes first. */
  readonly included: AnsibleVariableSet[]
}

/** Creates an empty store. `key` identifies the playbook run in the cache. */
export function createFactStore(key: string, cache: GenerationalCache): FactStore {
  const hosts = new Map<string, HostFacts>()
  const tokens = new Map<string, { readonly inventoryToken: unknown; readonly token: unknown }>()
  let version = 0
  const get = (host: string, name: string) => {
    const facts = hosts.get(host)
    return facts && (facts.values.get(name) ?? findVariable(facts.included, name))
  }
  const startChange = (host: string): HostFacts => {
    version++
    tokens.clear()
    const facts = hosts.get(host) ?? { values: new Map(), included: [] }
    hosts.set(host, facts)
    return facts
  }
  const computeToken = (name: string, inventoryToken: unknown): unknown => {
    const values = [...hosts.keys()].flatMap(host => (get(host, name) ? [host, get(host, name)] : []))
    if (values.length === 0) return inventoryToken
    return cache.getOrCompute(`fact ${name} ${version} of ${key}`, [inventoryToken, ...values], () => ({}))
  }
  return {
    get,
    list(host) {
      const facts = hosts.get(host)
      return facts ? [facts, ...facts.included] : []
    },
    set: (host, name, value) => void startChange(host).values.set(name, value),
    include: (host, variables) => void startChange(host).included.unshift(variables),
    getChangeToken(name, inventoryToken) {
      const cached = tokens.get(name)
      if (cached && cached.inventoryToken === inventoryToken) return cached.token
      const token = computeToken(name, inventoryToken)
      tokens.set(name, { inventoryToken, token })
      return token
    },
  }
}
