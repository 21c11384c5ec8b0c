/** Parses the options that describe a planned change. The command line and the editor use the same options. */
import { omitUndefined } from '../../collections/omit-undefined.ts'
import { err, ok, type Result } from '../../control-flow/result.ts'
import { quoteShellWord } from '../../format/escape.ts'
import { code, joinSentences } from '../../format/message-template.ts'
import { parseIpAddress } from '../../ip/ip-network.ts'
import { splitList } from '../../strings/split-list.ts'
import type { NewHost, PlanRequest } from '../procedure.ts'

/** The options of `foretell plan` that describe the change. */
export interface PlanOptions {
  readonly to?: string | undefined
  readonly dc?: string | undefined
  readonly node?: string | undefined
  readonly keyspace?: string | undefined
  readonly new?: readonly string[] | undefined
  readonly dead?: boolean | undefined
  readonly 'accept-data-loss'?: boolean | undefined
}

export function toPlanRequest(options: PlanOptions): Result<PlanRequest> {
  const { to, dc, node, keyspace, new: newHosts = [] } = options
  const hosts: NewHost[] = []
  for (const text of newHosts) {
    const host = parseNewHost(text)
    if (!host)
      return err(
        joinSentences(
          `Invalid --new "${text}". Expected NAME=ADDRESS,RACK[,ENDPOINT], such as db7=10.20.3.11,r1,198.51.100.71.`,
          'These are the name of the host, its IP address in the cluster, its Cassandra rack,',
          'and the address that its WireGuard peers connect to.',
        ),
      )
    hosts.push(host)
  }
  return ok({
    hosts,
    ...omitUndefined({ to }),
    ...(dc === undefined ? {} : { datacenter: dc }),
    ...omitUndefined({ node, keyspace }),
    ...(options.dead ? { isDead: true } : {}),
    ...(options['accept-data-loss'] ? { acceptsDataLoss: true } : {}),
  })
}

/** Formats the arguments of `foretell plan` that give this request. */
export function formatPlanRequest(
  procedure: string,
  { keyspace, datacenter: dc, node, to, hosts }: PlanRequest,
): string {
  const values = Object.entries(omitUndefined({ keyspace, dc, node, to }))
  const added = hosts.map(({ name, address, rack = '', endpoint = '' }) => {
    const parts = [address, rack, endpoint]
    return ['new', `${name}=${parts.slice(0, parts.findLastIndex(Boolean) + 1).join()}`] as const
  })
  return [procedure, ...[...values, ...added].map(([key, value]) => `--${key} ${quoteShellWord(value)}`)].join(' ')
}

export const isValidName = (name: string): boolean => /^\w[\w.-]*$/.test(name)

/**
 * Parses a host such as `db7=10.20.3.11,r1,198.51.100.71`. Only the name is required, because a container gets its
 * address when it starts.
 */
function parseNewHost(text: string): NewHost | undefined {
  const [host = '', rack = '', endpoint = '', ...extra] = splitList(text)
  const [name = '', ...rest] = host.split('=')
  // `db7,db8` is a list of hosts, and not a host with its rack.
  if (rest.length === 0 && host !== text) return undefined
  const address = rest.join('=')
  const isValid = isValidName(name) && (rack === '' || isValidName(rack)) && extra.length === 0
  if (!isValid || (address !== '' && !parseIpAddress(address))) return undefined
  return { name, address, ...(rack === '' ? {} : { rack }), ...(endpoint === '' ? {} : { endpoint }) }
}

/** Parses options as typed into an input box, such as `--dc madrid --new db7=10.20.3.11`. */
export function parsePlanRequest(input: string): Result<PlanRequest> {
  const words = input.trim().split(/\s+/).filter(Boolean)
  const tokens = words.filter(word => word !== '--dead' && word !== '--accept-data-loss')
  const options: { to?: string; dc?: string; node?: string; keyspace?: string; new: string[] } = { new: [] }
  for (let index = 0; index < tokens.length; index += 2) {
    const [option = '', value] = tokens.slice(index, index + 2)
    const key = option.replace(/^--/, '')
    if (value === undefined || !option.startsWith('--'))
      return err(`Expected an option and its value, such as ${code('--to all')}, but found "${option}".`)
    if (key === 'new') options.new.push(value)
    else if (key === 'to' || key === 'dc' || key === 'node' || key === 'keyspace') options[key] = value
    else
      return err(
        `Unknown option "${option}". Choose from: --to, --dc, --node, --keyspace, --new, --dead, --accept-data-loss`,
      )
  }
  return toPlanRequest({
    ...options,
    dead: words.includes('--dead'),
    'accept-data-loss': words.includes('--accept-data-loss'),
  })
}
