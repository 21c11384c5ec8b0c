/** What an operator says of a change, in the words of the command line: the editor asks for the same ones. */
import { err, ok, type Result } from '../control-flow/result.ts'
import { readAddress } from '../ip/ip-network.ts'
import type { NewHost, PlanRequest } from './procedure.ts'

/** The options of `foretell plan` that say what the change is. */
interface PlanOptions {
  readonly to?: string | undefined
  readonly dc?: string | undefined
  readonly node?: string | undefined
  readonly keyspace?: string | undefined
  readonly new?: readonly string[] | undefined
}

export function planRequestOf({ to, dc, node, keyspace, new: coming = [] }: PlanOptions): Result<PlanRequest> {
  const hosts: NewHost[] = []
  for (const text of coming) {
    const host = newHost(text)
    if (!host)
      return err(`--new takes NAME=ADDRESS,RACK,ENDPOINT such as db7=10.20.3.11,r1,198.51.100.71, not "${text}"`)
    hosts.push(host)
  }
  return ok({
    hosts,
    ...(to === undefined ? {} : { to }),
    ...(dc === undefined ? {} : { datacenter: dc }),
    ...(node === undefined ? {} : { node }),
    ...(keyspace === undefined ? {} : { keyspace }),
  })
}

const name = /^\w[\w.-]*$/

/** `db7=10.20.3.11,r1,198.51.100.71`: the rack and the address outside of the tunnels may be missing. */
function newHost(text: string): NewHost | undefined {
  const [first = '', ...others] = text.split('=')
  const [address = '', rack = '', endpoint = '', ...more] = others.join('=').split(',')
  const isRight = name.test(first) && (rack === '' || name.test(rack)) && more.length === 0
  if (!isRight || !readAddress(address)) return undefined
  return { name: first, address, ...(rack === '' ? {} : { rack }), ...(endpoint === '' ? {} : { endpoint }) }
}
/** `--dc madrid --new db7=10.20.3.11` as typed into an input box. */
export function planRequestIn(typed: string): Result<PlanRequest> {
  const words = typed.trim().split(/\s+/).filter(Boolean)
  const options: { to?: string; dc?: string; node?: string; keyspace?: string; new: string[] } = { new: [] }
  for (let at = 0; at < words.length; at += 2) {
    const [option = '', value] = words.slice(at, at + 2)
    const key = option.replace(/^--/, '')
    if (value === undefined || !option.startsWith('--')) return err(`${option} needs a value: --to all`)
    if (key === 'new') options.new.push(value)
    else if (key === 'to' || key === 'dc' || key === 'node' || key === 'keyspace') options[key] = value
    else return err(`there is no option ${option}: --to, --dc, --node, --keyspace, --new`)
  }
  return planRequestOf(options)
}
