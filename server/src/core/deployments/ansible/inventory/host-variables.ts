/**
 * Variable lookup for one host, following Ansible's variable precedence and including magic variables such as `groups`
 * and `hostvars`. Ansible facts are unknown. A variable that no file sets is undefined, unless an unreadable file may
 * set it.
 */

import type { JinjaEvaluationBudget, JinjaEvaluationContext } from '../jinja/evaluation-context.ts'
import {
  createJinjaInteger,
  createJinjaList,
  createJinjaString,
  type JinjaValue,
  jinjaUndefinedValue,
  jinjaUnknownValue,
} from '../jinja/value.ts'
import { renderJinjaValue } from '../jinja/value-rendering.ts'
import type { InventoryHost } from './inventory.ts'
import type { AnsibleVariableStore } from './variable-store.ts'

/**
 * The variables that were read to render a host's files. The files are rendered again when one of these is a different
 * object.
 */
export interface AnsibleVariableReads {
  /** Variables of the host itself. */
  readonly local: Map<string, JinjaValue | undefined>
  /** Variables read from any host through `hostvars` or `groups`, each with its change token. */
  readonly crossHost: Map<string, unknown>
}

/** The variables of a play: those of its roles, its own, and those that are only known at run time. */
export interface PlayVariables {
  readonly defaults: ReadonlyMap<string, JinjaValue>
  readonly overrides: ReadonlyMap<string, JinjaValue>
  /** A source that cannot be read may set any variable. */
  readonly hasUnknownVariables: boolean
}

export interface AnsibleHostScope {
  readonly store: AnsibleVariableStore
  readonly host: InventoryHost
  /** Undefined for a lookup through `hostvars`, which does not include role and play variables. */
  readonly play: PlayVariables | undefined
  /** All hosts of the play, in order. Empty if they are unknown. */
  readonly playHosts: readonly InventoryHost[]
  readonly budget: JinjaEvaluationBudget
  readonly reads: AnsibleVariableReads
}

const maxLookupDepth = 25

/** Creates the context in which a host's templates look up variables. */
export function createAnsibleHostContext(scope: AnsibleHostScope): JinjaEvaluationContext {
  let depth = 0
  const context: JinjaEvaluationContext = {
    budget: scope.budget,
    lookup(name) {
      const magic = Object.hasOwn(magicVariables, name) ? magicVariables[name] : undefined
      if (magic) return magic(scope, context)
      const value = readRawVariable(scope, name)
      if (value === undefined) return resolveUnsetVariable(scope, name)
      if (depth > maxLookupDepth || --scope.budget.steps < 0) return jinjaUnknownValue
      depth++
      const rendered = renderJinjaValue(value, context)
      depth--
      // A variable defined from Ansible facts counts as defined, because its author relies on those facts.
      return rendered.kind === 'unknown' && rendered.maybeUndefined === 'fact'
        ? { ...jinjaUnknownValue, span: value.span }
        : rendered
    },
  }
  return context
}

/** Returns the unrendered value of a variable, and records the read. */
function readRawVariable({ store, host, play, reads }: AnsibleHostScope, name: string): JinjaValue | undefined {
  if (!play) {
    if (!reads.crossHost.has(name)) reads.crossHost.set(name, store.getChangeToken(name))
    return store.getVariable(host, name)
  }
  const value = play.overrides.get(name) ?? store.getVariable(host, name) ?? play.defaults.get(name)
  reads.local.set(name, value)
  return value
}

/** Checks whether all variables that were read for a host are still the same objects. */
export function areVariableReadsUnchanged(
  { local, crossHost }: AnsibleVariableReads,
  { store, host, play }: Pick<AnsibleHostScope, 'store' | 'host' | 'play'>,
): boolean {
  for (const [name, value] of local) {
    if ((play?.overrides.get(name) ?? store.getVariable(host, name) ?? play?.defaults.get(name)) !== value) return false
  }
  for (const [name, token] of crossHost) if (store.getChangeToken(name) !== token) return false
  return true
}

function resolveUnsetVariable({ store, host, play }: AnsibleHostScope, name: string): JinjaValue {
  if (name === 'ansible_host' && play) return createJinjaString(host.name, host.span)
  // Ansible facts and run-time variables are unknown. Through `hostvars`, `ansible_host` is only what the inventory
  // sets.
  if ((name.startsWith('ansible_') && name !== 'ansible_host') || runtimeVariables.has(name))
    return { ...jinjaUnknownValue, maybeUndefined: 'fact' }
  return play?.hasUnknownVariables || store.hasUnknownVariables(host)
    ? { ...jinjaUnknownValue, maybeUndefined: 'file' }
    : jinjaUndefinedValue
}

const runtimeVariables: ReadonlySet<string> = new Set(
  [
    'playbook_dir role_path role_name inventory_dir inventory_file environment template_path template_fullpath',
    'template_host template_uid template_mtime template_destpath template_run_date',
  ].flatMap(names => names.split(' ')),
)

type MagicVariable = (scope: AnsibleHostScope, context: JinjaEvaluationContext) => JinjaValue

const toHostNameList = (hosts: readonly InventoryHost[]): JinjaValue =>
  createJinjaList(hosts.map(({ name, span }) => createJinjaString(name, span)))

const getPlayHosts: MagicVariable = ({ store, playHosts, reads }) => {
  reads.crossHost.set('groups', store.getChangeToken('groups'))
  return playHosts.length > 0 ? toHostNameList(playHosts) : jinjaUnknownValue
}

const magicVariables: { readonly [name: string]: MagicVariable } = {
  inventory_hostname: ({ host }) => createJinjaString(host.name, host.span),
  inventory_hostname_short: ({ host }) => {
    const isAddress = /^[\d.]+$|:/.test(host.name)
    return isAddress ? createJinjaString(host.name, host.span) : createJinjaString(host.name.split('.')[0]!, host.span)
  },
  group_names: ({ host }) =>
    createJinjaList(
      host.groups
        .map(({ name }) => name)
        .sort()
        .map(name => createJinjaString(name)),
    ),
  groups: ({ store, reads }) => {
    reads.crossHost.set('groups', store.getChangeToken('groups'))
    return store.groups
  },
  hostvars: scope => createHostvars(scope),
  ansible_play_hosts: getPlayHosts,
  ansible_play_hosts_all: getPlayHosts,
  ansible_play_batch: getPlayHosts,
  play_hosts: getPlayHosts,
  ansible_managed: scope => readRawVariable(scope, 'ansible_managed') ?? createJinjaString('Ansible managed'),
  omit: () => jinjaUnknownValue,
  vars: (_, { lookup }) => ({ kind: 'thing', names: () => [], get: lookup }),
  range: () => ({ kind: 'routine', call: ({ positional }) => evaluateRange(positional) }),
  lookup: (_, { lookup }) => ({
    kind: 'routine',
    call: ({ positional: [plugin, name], named }) => {
      const isVariable = plugin?.kind === 'text' && /^(?:ansible\.builtin\.)?vars$/.test(plugin.text)
      if (!isVariable || name?.kind !== 'text') return jinjaUnknownValue
      const value = lookup(name.text)
      return value.kind === 'undefined' ? (named.get('default') ?? value) : value
    },
  }),
}

/** Creates `hostvars`. Each `hostvars[name].variable` is rendered with the variables of the named host. */
function createHostvars({ store, budget, reads }: AnsibleHostScope): JinjaValue {
  const { hosts } = store.inventory
  return {
    kind: 'thing',
    names: () => [...hosts.keys()],
    get(name) {
      const host = hosts.get(name)
      if (!host) return jinjaUndefinedValue
      const { lookup } = createAnsibleHostContext({ store, host, play: undefined, playHosts: [], budget, reads })
      return { kind: 'thing', names: () => [], get: lookup }
    },
  }
}

const maxRangeLength = 10_000

function evaluateRange(args: readonly JinjaValue[]): JinjaValue {
  const numbers = args.map(value => (value.kind === 'whole' ? Number(value.value) : Number.NaN))
  if (numbers.length === 0 || numbers.some(Number.isNaN)) return jinjaUnknownValue
  const [from, to] = numbers.length === 1 ? [0, numbers[0]!] : [numbers[0]!, numbers[1]!]
  const step = numbers[2] ?? 1
  const count = Math.max(0, Math.ceil((to - from) / step))
  return step === 0 || count > maxRangeLength
    ? jinjaUnknownValue
    : createJinjaList(Array.from({ length: count }, (_, i) => createJinjaInteger(from + i * step)))
}
