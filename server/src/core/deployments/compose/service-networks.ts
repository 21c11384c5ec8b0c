/** Names and addresses that other containers reach a service by. */

import type { PlacedText } from '../../source/placed-text.ts'
import { holdsPlaceholder } from '../../source/placeholder.ts'
import { entryOf, type YamlMapping } from '../../syntax/yaml/yaml-tree.ts'
import { itemsOf } from './compose-files.ts'
import { type ComposeService, scalarOf, valuesOf } from './compose-service.ts'
import { textOf } from './compose-value.ts'
import type { ServiceInProject } from './service-in-project.ts'

export interface ServiceNetworks {
  /** In lower case. */
  readonly names: readonly string[]
  readonly addresses: readonly string[]
  /** Where it is in one network only, and has a fixed address there. */
  readonly address?: PlacedText
}

export function networksOf({ service, linkedAs }: ServiceInProject): ServiceNetworks {
  const networks = new Set<string>()
  const aliases: string[] = []
  const addresses: PlacedText[] = []
  for (const { node, of } of valuesOf(service, 'networks')) {
    for (const item of itemsOf(node)) networks.add(textOf(item, of.environment)?.text ?? '')
    for (const { key, value } of node.kind === 'mapping' ? node.entries : []) {
      networks.add(key.text)
      const settings: YamlMapping | undefined = value?.kind === 'mapping' ? value : undefined
      const text = (name: string) => textOf(settings && entryOf(settings, name)?.value, of.environment)
      addresses.push(...[text('ipv4_address'), text('ipv6_address')].flatMap(address => address ?? []))
      aliases.push(
        ...itemsOf(entryOf(settings, 'aliases')?.value).flatMap(one => textOf(one, of.environment)?.text ?? []),
      )
    }
  }
  const known = addresses.filter(({ text }) => !holdsPlaceholder(text))
  const own = [scalarOf(service, 'container_name')?.text, scalarOf(service, 'hostname')?.text]
  // Docker Swarm answers `tasks.NAME` with the addresses of all replicas.
  const names = [service.name, `tasks.${service.name}`, ...own, ...aliases, ...linkedAs].flatMap(
    name => name?.toLowerCase() ?? [],
  )
  const first = networks.size === 1 && known.length > 0 ? { address: known[0]! } : {}
  return { names: [...new Set(names)], addresses: known.map(({ text }) => text), ...first }
}

/** `links: [db:cassandra]`: the service that is meant, and what it is called. */
export function linksOf(service: ComposeService): readonly { readonly service: string; readonly alias: string }[] {
  return valuesOf(service, 'links').flatMap(({ node, of }) =>
    itemsOf(node).flatMap(item => {
      const [name, alias] = textOf(item, of.environment)?.text.split(':') ?? []
      return name !== undefined && alias !== undefined ? [{ service: name, alias }] : []
    }),
  )
}
