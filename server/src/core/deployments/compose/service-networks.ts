/** Reads the host names and addresses that other containers reach a Compose service by. */

import type { MappedText } from '../../source/mapped-text.ts'
import { containsPlaceholder } from '../../source/placeholder.ts'
import { findYamlEntry, type YamlMapping } from '../../syntax/yaml/yaml-tree.ts'
import { getYamlSequenceItems } from './compose-files.ts'
import { readComposeScalar } from './compose-scalar.ts'
import { type ComposeService, getComposeLayerValues, getServiceScalar } from './compose-service.ts'
import type { ServiceInProject } from './service-in-project.ts'

export interface ServiceNetworks {
  /** Host names in lower case. */
  readonly names: readonly string[]
  readonly addresses: readonly string[]
  /** Set if the service is in exactly one network and has a static address there. */
  readonly address?: MappedText
}

export function readServiceNetworks({ service, linkAliases }: ServiceInProject): ServiceNetworks {
  const networks = new Set<string>()
  const aliases: string[] = []
  const addresses: MappedText[] = []
  for (const { node, composeFile } of getComposeLayerValues(service, 'networks')) {
    for (const item of getYamlSequenceItems(node))
      networks.add(readComposeScalar(item, composeFile.environment)?.text ?? '')
    for (const { key, value } of node.kind === 'mapping' ? node.entries : []) {
      networks.add(key.text)
      const settings: YamlMapping | undefined = value?.kind === 'mapping' ? value : undefined
      const readField = (name: string) =>
        readComposeScalar(settings && findYamlEntry(settings, name)?.value, composeFile.environment)
      addresses.push(...[readField('ipv4_address'), readField('ipv6_address')].flatMap(address => address ?? []))
      aliases.push(
        ...getYamlSequenceItems(findYamlEntry(settings, 'aliases')?.value).flatMap(
          alias => readComposeScalar(alias, composeFile.environment)?.text ?? [],
        ),
      )
    }
  }
  const staticAddresses = addresses.filter(({ text }) => !containsPlaceholder(text))
  const containerNames = [
    getServiceScalar(service, 'container_name')?.text,
    getServiceScalar(service, 'hostname')?.text,
  ]
  // Docker Swarm resolves `tasks.NAME` to the addresses of all replicas.
  const names = [service.name, `tasks.${service.name}`, ...containerNames, ...aliases, ...linkAliases].flatMap(
    name => name?.toLowerCase() ?? [],
  )
  const primary = networks.size === 1 && staticAddresses.length > 0 ? { address: staticAddresses[0]! } : {}
  return { names: [...new Set(names)], addresses: staticAddresses.map(({ text }) => text), ...primary }
}

/** Reads `links: [db:cassandra]` as the linked service and its alias. */
export function readServiceLinks(
  service: ComposeService,
): readonly { readonly service: string; readonly alias: string }[] {
  return getComposeLayerValues(service, 'links').flatMap(({ node, composeFile }) =>
    getYamlSequenceItems(node).flatMap(item => {
      const [name, alias] = readComposeScalar(item, composeFile.environment)?.text.split(':') ?? []
      return name !== undefined && alias !== undefined ? [{ service: name, alias }] : []
    }),
  )
}
