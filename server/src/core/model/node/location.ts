/** Where a node stands: datacenter and rack, as its snitch (6.0: its initial location provider) would find them. */

import { memo } from '../../cache/memo.ts'
import { isLoopback } from '../../ip/ip-network.ts'
import { type Fact, known, unknown } from '../../source/fact.ts'
import type { Span } from '../../source/span.ts'
import { javaTrim } from '../../strings/text-ends.ts'
import { entryFor, type ParsedProperties, type PropertyEntry } from '../../syntax/properties/properties.ts'
import { type DatacenterName, datacenterName, type RackName, rackName } from '../names.ts'
import type { DeclaredNode } from '../project-config/declared.ts'
import type { Location } from './node.ts'
import { hostOfKey } from './topology-hosts.ts'

/** How a class learns the place of its own node. */
export type LocationSource = 'rackdc' | 'topology' | 'simple' | 'rack-inferring' | 'cloud'

/** Simple class names of snitches and, from 6.0, initial location providers. Any other class is not known. */
export const locationSources: Readonly<Record<string, LocationSource>> = {
  GossipingPropertyFileSnitch: 'rackdc',
  PropertyFileSnitch: 'topology',
  SimpleSnitch: 'simple',
  RackInferringSnitch: 'rack-inferring',
  Ec2Snitch: 'cloud',
  Ec2MultiRegionSnitch: 'cloud',
  GoogleCloudSnitch: 'cloud',
  AzureSnitch: 'cloud',
  AlibabaCloudSnitch: 'cloud',
  CloudstackSnitch: 'cloud',
  RackDCFileLocationProvider: 'rackdc',
  TopologyFileLocationProvider: 'topology',
  SimpleLocationProvider: 'simple',
  Ec2LocationProvider: 'cloud',
  GoogleCloudLocationProvider: 'cloud',
  AzureCloudLocationProvider: 'cloud',
  AlibabaCloudLocationProvider: 'cloud',
  CloudstackLocationProvider: 'cloud',
}

export interface LocationInputs {
  /** Simple class name of endpoint_snitch. */
  readonly snitch: Fact<string>
  /** Simple class name of initial_location_provider (6.0). */
  readonly locationProvider: Fact<string>
  readonly rackdc: ParsedProperties | undefined
  readonly topology: ParsedProperties | undefined
  /** The normalised address that a topology file may name the node by. */
  readonly broadcast: Fact<string>
  readonly declared: DeclaredNode
}

const simpleDatacenter = datacenterName('datacenter1')
const simpleRack = rackName('rack1')

/** Files count over foretell.yaml, which fills in what no file says. */
export function locateNode(inputs: LocationInputs): Location {
  const found = bySnitch(inputs)
  const { datacenter, rack } = inputs.declared
  if (found.datacenter.kind === 'known' && found.rack.kind === 'known') return found
  if (!datacenter && !rack) return found
  return {
    datacenter:
      found.datacenter.kind === 'known' || !datacenter
        ? found.datacenter
        : known(datacenterName(datacenter.value), datacenter.span),
    rack: found.rack.kind === 'known' || !rack ? found.rack : known(rackName(rack.value), rack.span),
    from: found.datacenter.kind === 'known' ? found.from : 'foretell',
  }
}

function bySnitch(inputs: LocationInputs): Location {
  const decisive = inputs.snitch.kind === 'absent' ? inputs.locationProvider : inputs.snitch
  switch (decisive.kind) {
    case 'unknown':
      return nowhere(decisive.why)
    case 'absent':
      return inputs.rackdc ? byRackdc(inputs) : nowhere('no snitch is set')
    case 'known':
      switch (locationSources[decisive.value]) {
        case 'rackdc':
          return byRackdc(inputs)
        case 'topology':
          return byTopology(inputs)
        case 'simple':
          return {
            datacenter: known(simpleDatacenter, decisive.span),
            rack: known(simpleRack, decisive.span),
            from: 'simple-snitch',
          }
        case 'rack-inferring':
          return byOctets(inputs.broadcast, decisive.span)
        case 'cloud':
          return nowhere(`${decisive.value} asks the cloud's metadata service`)
        default:
          return nowhere(`${decisive.value} is not one of Cassandra's own`)
      }
  }
}

function byRackdc({ rackdc }: LocationInputs): Location {
  if (!rackdc) return nowhere('its cassandra-rackdc.properties is not here')
  return {
    datacenter: placeIn(rackdc, 'dc', datacenterName),
    rack: placeIn(rackdc, 'rack', rackName),
    from: 'rackdc',
  }
}

function placeIn<T>(rackdc: ParsedProperties, key: 'dc' | 'rack', name: (text: string) => T): Fact<T> {
  const entry = entryFor(rackdc, key)
  if (!entry) return unknown(`${rackdc.file.path} has no \`${key}\``)
  return entry.placeholder
    ? unknown(`\`${key}\` is a placeholder in ${rackdc.file.path}`, entry.valueSpan)
    : known(name(javaTrim(entry.value)), entry.valueSpan)
}

function byTopology({ topology, broadcast }: LocationInputs): Location {
  if (!topology) return nowhere('its cassandra-topology.properties is not here')
  if (broadcast.kind !== 'known') return nowhere('its broadcast address is not known')
  const entry = topologyEntry(topology, broadcast.value)
  if (entry === 'unknown') return nowhere(`${topology.file.path} names hosts that only a name service knows`)
  if (!entry) return nowhere(`${topology.file.path} has no entry for ${broadcast.value} and no default`)
  if (entry.placeholder) return nowhere(`the entry for ${broadcast.value} is a placeholder`)
  const place = topologyPlace(entry)
  return {
    datacenter: known(place.datacenter, entry.valueSpan),
    rack: known(place.rack, entry.valueSpan),
    from: 'topology',
  }
}

/**
 * The entry that counts for an address: its own, the last one, else `default`; unknown when a host name or a template
 * may still name it.
 */
export function topologyEntry(topology: ParsedProperties, address: string): PropertyEntry | 'unknown' | undefined {
  const { byAddress, fallback, complete } = topologyTable(topology)
  return byAddress.get(address) ?? (complete ? fallback : 'unknown')
}

export interface TopologyTable {
  /** By normalised address. */
  readonly byAddress: ReadonlyMap<string, PropertyEntry>
  readonly fallback: PropertyEntry | undefined
  /** No key is a host name, a placeholder or may stand elsewhere. */
  readonly complete: boolean
}

/** A topology file by address; PropertyFileSnitch drops slashes from keys. */
export const topologyTable: (topology: ParsedProperties) => TopologyTable = memo(topology => {
  const byAddress = new Map<string, PropertyEntry>()
  let fallback: PropertyEntry | undefined
  let complete = !topology.keysMayBeElsewhere
  for (const entry of topology.entries) {
    if (entry.key === 'default') {
      fallback = entry
      continue
    }
    const host = hostOfKey(entry.key)
    if (host.kind === 'address' && !host.hasPort) byAddress.set(host.address, entry)
    else if (host.kind !== 'nobody' || entry.placeholder) complete = false
  }
  return { byAddress, fallback, complete }
})

/** `DC:RACK` as PropertyFileSnitch splits it; fewer than two parts give `default:default`. */
export function topologyPlace(entry: PropertyEntry): {
  readonly datacenter: DatacenterName
  readonly rack: RackName
  readonly wholeParts: boolean
} {
  const parts = entry.value.split(':')
  while (parts.length > 0 && parts.at(-1) === '') parts.pop()
  if (parts.length < 2) return { datacenter: datacenterName('default'), rack: rackName('default'), wholeParts: false }
  return { datacenter: datacenterName(javaTrim(parts[0]!)), rack: rackName(javaTrim(parts[1]!)), wholeParts: true }
}

function byOctets(broadcast: Fact<string>, span: Span | undefined): Location {
  if (broadcast.kind !== 'known') return nowhere('its broadcast address is not known')
  if (isLoopback(broadcast.value)) return nowhere('RackInferringSnitch infers nothing from a loopback address')
  const octets = broadcast.value.split('.')
  if (octets.length !== 4) return nowhere('RackInferringSnitch reads IPv4 addresses only')
  const at = broadcast.span ?? span
  return {
    datacenter: known(datacenterName(octets[1]!), at),
    rack: known(rackName(octets[2]!), at),
    from: 'rack-inferring',
  }
}

function nowhere(why: string): Location {
  return { datacenter: unknown(why), rack: unknown(why), from: 'unknown' }
}
