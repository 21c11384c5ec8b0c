/**
 * Turns the option definitions of a procedure into questions, and the answers into a request. The answers so far
 * determine the next question, so a front end needs no knowledge of any procedure.
 */

import { omitUndefined } from '../../collections/omit-undefined.ts'
import { err, ok, type Result } from '../../control-flow/result.ts'
import { pluralize } from '../../format/text-format.ts'
import { normalizeIpAddress } from '../../ip/ip-network.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { findEndpointOwner, isSameEndpointHost, parseEndpointHost } from '../../model/mesh/entered-endpoint.ts'
import { knownValue } from '../../source/fact.ts'
import { keyRefusal, looksLikeKey } from '../../strings/key-like.ts'
import { needsAddresses } from '../deployed/adapt-plan.ts'
import { getPlatform } from '../deployed/platform.ts'
import { describePlanError, type PlanError } from '../plan-error.ts'
import type {
  HostsOption,
  NewHost,
  OptionChoice,
  PlanAnswers,
  PlanRequest,
  Procedure,
  ValueOption,
} from '../procedure.ts'
import { defaultListenPort } from '../tunnels/new-tunnels.ts'
import { type HostContext, suggestHostAddress, suggestHostName } from './host-suggestions.ts'
import { isValidName } from './plan-request.ts'

export interface PlanQuestion {
  /** The key of the answer. */
  readonly id: string
  readonly prompt: string
  /** Without choices, the answer is typed. */
  readonly choices?: readonly OptionChoice[]
  /** Several choices can be selected. The answer is their values, joined with commas. */
  readonly isMultiple?: boolean
  /** An example of a typed answer. If there are choices too, the user may select one or type another value. */
  readonly example?: string
  /** A likely answer, which is filled in or highlighted. */
  readonly suggestion?: string | undefined
}

/** Yields each question, and receives its answer. Returns early with an error if an answer is invalid. */
type Interview<T> = Generator<PlanQuestion, Result<T>, string>

export type InterviewState = { readonly question: PlanQuestion } | { readonly request: PlanRequest }

/** Returns the first question without an answer, or the request if there is none. */
export function findNextQuestion(procedure: Procedure, cluster: Cluster, answers: PlanAnswers): Result<InterviewState> {
  const interview = askOptions(procedure, cluster, answers)
  for (let step = interview.next(); ; ) {
    if (step.done) return step.value.ok ? ok({ request: step.value.value }) : step.value
    const answer = answers[step.value.id]
    if (answer === undefined) return ok({ question: step.value })
    if (looksLikeKey(answer) && !step.value.choices?.some(({ value }) => answer.split(',').includes(value)))
      return err(keyRefusal)
    step = interview.next(answer.trim())
  }
}

function* askOptions({ options }: Procedure, cluster: Cluster, answers: PlanAnswers): Interview<PlanRequest> {
  const values: Partial<Record<ValueOption['key'], string>> = {}
  let hosts: readonly NewHost[] = []
  for (const option of options) {
    if (option.key === 'new') {
      const result = yield* askHosts(option, cluster, values.dc)
      if (!result.ok) return result
      hosts = result.value
    } else if (option.isRelevant?.(cluster, answers) ?? true) {
      const result = yield* askValue(option, cluster, answers)
      if (!result.ok) return result
      if (result.value !== '') values[option.key] = result.value
    }
  }
  const { dc, dead, ...sameNames } = values
  return ok({
    ...sameNames,
    hosts,
    ...(dc === undefined ? {} : { datacenter: dc }),
    ...(dead === 'yes' ? { isDead: true } : {}),
    ...(answers[dataLossId] === 'yes' ? { acceptsDataLoss: true } : {}),
  })
}

function* askValue(option: ValueOption, cluster: Cluster, answers: PlanAnswers): Interview<string> {
  const { key, prompt, ifOmitted, example, isMultiple } = option
  const choices = option.listChoices?.(cluster, answers)
  if (choices?.length === 0 && example === undefined)
    return option.withoutChoices === undefined ? ok('') : err(option.withoutChoices)
  const omit = ifOmitted === undefined ? [] : [{ value: '', label: ifOmitted }]
  const answer = yield {
    id: key,
    prompt,
    ...(choices || omit.length > 0 ? { choices: [...omit, ...(choices ?? [])] } : {}),
    ...(isMultiple ? { isMultiple } : {}),
    ...omitUndefined({ example }),
  }
  return answer === '' && ifOmitted === undefined ? err('Enter a value.') : ok(answer)
}

const maxNewHosts = 100
const nameRule = 'Use only letters, digits, dots, hyphens and underscores.'

function* askHosts(option: HostsOption, cluster: Cluster, datacenter: string | undefined): Interview<NewHost[]> {
  const suggestion = option.noun === 'node' && !cluster.datacenters.some(({ name }) => name === datacenter) ? '3' : '1'
  const count = yield { id: 'count', prompt: `Enter the number of ${option.noun}s to add`, example: '3', suggestion }
  if (!/^[1-9]\d{0,2}$/.test(count) || Number(count) > maxNewHosts)
    return err(`Enter a number from 1 to ${maxNewHosts}.`)
  const hosts: NewHost[] = []
  while (hosts.length < Number(count)) {
    const result = yield* askHost(option, cluster, { datacenter, earlier: hosts })
    if (!result.ok) return result
    hosts.push(result.value)
  }
  return ok(hosts)
}

function* askHost({ noun }: HostsOption, cluster: Cluster, context: HostContext): Interview<NewHost> {
  const number = context.earlier.length + 1

  // An operator names its pods, and distributes them over the racks of an existing datacenter.
  const isOperator = ['k8ssandra', 'cass-operator'].includes(getPlatform(cluster))
  const existing = cluster.datacenters.find(({ name }) => name === context.datacenter)
  const identity = isOperator ? ok({ name: `${number}`, address: '' }) : yield* askIdentity(noun, cluster, context)
  if (!identity.ok || (isOperator && existing)) return identity

  // The choices are the racks of the datacenter, and those that earlier answers have introduced. A host that is no node
  // has no rack.
  const subject = `${noun} ${identity.value.name}`
  const racks = new Map([
    ...context.earlier.flatMap(({ rack }) => (rack === undefined ? [] : [[rack, 'new rack'] as const])),
    ...(existing?.racks ?? []).map(({ name, nodes }) => [name, pluralize(nodes.length, 'node')] as const),
  ])
  const choices = [...racks].map(([value, description]) => ({ value, description }))
  const countNodes = ({ name, nodes }: NonNullable<typeof existing>['racks'][number]): number =>
    nodes.length + context.earlier.filter(({ rack }) => rack === name).length
  const rackQuestion: PlanQuestion = {
    suggestion: existing?.racks.toSorted((a, b) => countNodes(a) - countNodes(b))[0]?.name,
    id: `rack ${number}`,
    prompt: `${choices.length > 0 ? 'Select or enter' : 'Enter'} the rack of ${subject}`,
    example: 'rack1',
    ...(choices.length > 0 ? { choices } : {}),
  }
  const rack = noun === 'node' ? yield rackQuestion : undefined
  if (rack !== undefined && !isValidName(rack)) return err(`Invalid rack name. ${nameRule}`)

  // The endpoint is asked for only if the cluster has a WireGuard mesh.
  const endpointQuestion: PlanQuestion = {
    id: `endpoint ${number}`,
    prompt: `Enter the address that WireGuard peers use to reach ${subject}, without a port. You can leave it empty`,
    example: '198.51.100.71',
  }
  const endpoint = cluster.mesh ? yield endpointQuestion : ''
  const host = { ...identity.value, ...omitUndefined({ rack }) }
  if (endpoint === '') return ok(host)

  const problem = findEndpointProblem(cluster, { ...host, endpoint }, context.earlier)
  return problem === undefined ? ok({ ...host, endpoint }) : err(problem)
}

function findEndpointProblem({ mesh }: Cluster, host: NewHost, earlier: readonly NewHost[]): string | undefined {
  const parsed = parseEndpointHost(host.endpoint!)
  if (!parsed.ok) return parsed.error

  const isTaken = (other: string | undefined) => other !== undefined && isSameEndpointHost(other, parsed.value)
  const twin = [host, ...earlier].find(other => isTaken(other.address) || (other !== host && isTaken(other.endpoint)))
  if (twin) return `This is the ${isTaken(twin.address) ? 'tunnel address' : 'endpoint'} of ${twin.name}.`

  const ports = mesh!.interfaces.map(({ file }) => knownValue(file.interface.listenPort) || defaultListenPort)
  return findEndpointOwner(mesh!.interfaces, parsed.value, host.name, ports)
}

function* askIdentity(noun: string, cluster: Cluster, context: HostContext): Interview<NewHost> {
  const { earlier, datacenter } = context
  // The series of the nodes says nothing about a gateway.
  const suggest = (guess: typeof suggestHostName) => (noun === 'node' ? guess(cluster, context) : undefined)
  const number = earlier.length + 1
  const name = yield {
    id: `name ${number}`,
    prompt: `Enter the name of new ${noun} ${number}`,
    example: 'db7',
    suggestion: suggest(suggestHostName),
  }
  if (!isValidName(name)) return err(`Invalid ${noun} name. ${nameRule}`)
  // The files of a new node may already exist, if the user plans the remaining steps again.
  const others = cluster.datacenters.flatMap(({ name, nodes }) => (name === datacenter ? [] : nodes))
  if ([...others, ...earlier].some(other => other.name === name)) return err(`The name ${name} is already in use.`)
  if (!needsAddresses(cluster)) return ok({ name, address: '' })
  const prompt = `Enter the ${cluster.mesh ? 'tunnel' : 'IP'} address of ${noun} ${name}`
  const suggestion = suggest(suggestHostAddress)
  const address = normalizeIpAddress(yield { id: `address ${number}`, prompt, example: '10.20.3.11', suggestion })
  if (address === undefined) return err('Enter an IPv4 or IPv6 address, without a prefix length or a port.')
  const owner =
    cluster.nodes.find(node => node.name !== name && node.knownAddresses.includes(address)) ??
    earlier.find(host => host.address === address)
  return owner ? err(`The address ${address} already belongs to ${owner.name}.`) : ok({ name, address })
}

const dataLossId = 'accept-data-loss'

/** Returns the question that lets the user accept a loss of data, if that is why a procedure rejected the request. */
export function findDataLossQuestion(error: PlanError): PlanQuestion | undefined {
  if (typeof error === 'string' || !('kind' in error) || error.kind !== 'data-loss') return undefined
  const prompt = describePlanError(error, 'answers')
  return { id: dataLossId, prompt, choices: [{ value: 'yes', label: 'Accept Data Loss' }] }
}
