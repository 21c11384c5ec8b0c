/** Command lines for cqlsh that reach a node as its files configure it. */

import { quoteShellWord } from '../../format/escape.ts'
import { getClientEncryption } from '../../model/node/encryption.ts'
import type { Node } from '../../model/node/node.ts'
import { getClassSetting, getNumberSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { isContainer } from '../deployed/platform.ts'
import { findRecoveryStep, type Plan, type PlannedStep } from '../plan.ts'

/** What differs from an ordinary session on the node itself. */
export interface CqlshOptions {
  readonly query?: string
  readonly usesTls?: boolean
  /** The role to log in as, or false for no login. With `-u` alone, cqlsh asks for the password. */
  readonly user?: string | false
  /** The command runs on a client's host. */
  readonly isRemote?: boolean
}

const defaultPort = 9042

/** Follows a check that names one node. */
export const checkOthers = 'Check the other nodes in the same way.'

export function formatCqlshCommand(node: Node, options: CqlshOptions = {}): string {
  const authenticator = knownValue(getClassSetting(node, 'authenticator')) ?? 'AllowAllAuthenticator'
  const {
    query,
    usesTls = knownValue(getClientEncryption(node)) === 'on',
    user = authenticator !== 'AllowAllAuthenticator' && 'USER',
    isRemote = false,
  } = options

  const tlsPort = usesTls ? knownValue(getNumberSetting(node, 'native_transport_port_ssl')) : undefined
  const port = tlsPort ?? knownValue(getNumberSetting(node, 'native_transport_port')) ?? defaultPort
  const host = findClientHost(node, isRemote) ?? (port === defaultPort ? undefined : 'localhost')

  return [
    'cqlsh',
    host && quoteShellWord(host),
    port !== defaultPort && port,
    usesTls && '--ssl',
    user && `-u ${user}`,
    query && `-e ${quoteShellWord(query)}`,
  ]
    .filter(Boolean)
    .join(' ')
}

const isWildcard = (address: string | undefined): boolean => address === '0.0.0.0' || address === '::'

/**
 * Returns undefined where cqlsh may use its default, the loopback address. Cassandra binds only `rpc_address`, so
 * elsewhere the connection is refused, and a check that expects a refusal could never fail.
 */
function findClientHost(node: Node, isRemote: boolean): string | undefined {
  const { broadcastRpc, rpc, listen } = node.addresses
  const bound = knownValue(rpc)
  if (isContainer(node) && !isRemote && (bound === undefined || isWildcard(bound))) return undefined

  const named = [knownValue(broadcastRpc), bound].find(address => address && !isWildcard(address))
  if (named !== undefined) return named
  if (isContainer(node)) return node.name
  // Without `rpc_address`, a node uses its `listen_address` (DatabaseDescriptor.applyAddressConfig).
  return (rpc.kind === 'unknown' ? undefined : knownValue(listen)) ?? 'RPC_ADDRESS'
}

/** Gives each precondition with a query the command that sends it to a live node, as that is before the step. */
export function addQueryCommands(plan: Plan): readonly PlannedStep[] {
  const deadNodes = findRecoveryStep(plan)?.deadNodes ?? []

  return plan.steps.map((step, index) => {
    const { nodes } = (plan.steps[index - 1]?.after ?? plan.start).cluster
    const isOld = ({ name }: Node) => plan.start.cluster.nodes.some(other => other.name === name)
    const node = nodes.find(candidate => isOld(candidate) && !deadNodes.includes(candidate.name)) ?? nodes[0]!
    const preconditions = step.preconditions.map(precondition => {
      const { query } = precondition
      return query === undefined ? precondition : { ...precondition, verifyWith: formatCqlshCommand(node, { query }) }
    })
    return { ...step, preconditions }
  })
}
