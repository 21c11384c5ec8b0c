/** Determines a node's datacenter and rack as its snitch would, or in 6.0 its initial location provider. */

import { memoize } from '../../cache/memoize.ts'
import { isLoopback } from '../../ip/ip-network.ts'
import type { NodeConfig } from '../../project-config/project-config.ts'
import { type Fact, known, unknown } from '../../source/fact.ts'
import type { Span } from '../../source/span.ts'
import { trimLikeJava } from '../../strings/trim.ts'
import {
  findPropertyEntry,
  type ParsedSnitchProperties,
  type PropertiesFileEntry,
} from '../../syntax/properties/properties.ts'
import { type DatacenterName, type RackName, toDatacenterName, toRackName } from '../names.ts'
import type { NodeLocation } from './node.ts'
import type { ListedMember } from './node-draft.ts'
import { parseTopologyKey } from './topology-hosts.ts'

/** The source from which a snitch or location provider reads the location of its own node. */
export type SnitchLocationSource = 'rackdc' | 'topology' | 'simple' | 'rack-inferring' | 'cloud'

/**
 * Location sources by the simple class name of a snitch or, since 6.0, an initial location provider. Any other class is
 * unknown.
 */
export const locationSourceBySnitch: Readonly<Record<string, SnitchLocationSource>> = {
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

export interface SnitchLocationInputs {
  /** The simple class name of `endpoint_snitch`. */
  readonly snitch: Fact<string>
  /** The simple class name of `initial_location_provider` (6.0). */
  readonly locationProvider: Fact<string>
  readonly rackdc: ParsedSnitchProperties | undefined
  readonly topology: ParsedSnitchProperties | undefined
  /** The normalized address under which a topology file may list the node. */
  readonly broadcast: Fact<string>
  readonly config: NodeConfig
  readonly listed?: ListedMember | undefined
  /** Only foretell.yaml shows the node, so there is no snitch to ask. */
  readonly isOnlyStated?: boolean
}

const simpleDatacenter = toDatacenterName('datacenter1')
const simpleRack = toRackName('rack1')

/**
 * Resolves the datacenter and rack of a node. Its files take precedence; foretell.yaml supplies only what they leave
 * unknown.
 */
export function resolveNodeLocation(inputs: SnitchLocationInputs): NodeLocation {
  const location = inputs.isOnlyStated
    ? createUnknownLocation('foretell.yaml does not state `racks`')
    : locateBySnitch(inputs)

  const { listed } = inputs
  const { datacenter = listed?.datacenter, rack = listed?.rack } = inputs.config
  if (location.datacenter.kind === 'known' && location.rack.kind === 'known') return location
  if (!datacenter && !rack) return location
  return {
    datacenter:
      location.datacenter.kind === 'known' || !datacenter
        ? location.datacenter
        : known(toDatacenterName(datacenter.value), datacenter.span),
    rack: location.rack.kind === 'known' || !rack ? location.rack : known(toRackName(rack.value), rack.span),
    source: location.datacenter.kind === 'known' ? location.source : (listed?.source ?? 'foretell'),
  }
}

function locateBySnitch(inputs: SnitchLocationInputs): NodeLocation {
  const provider = inputs.snitch.kind === 'absent' ? inputs.locationProvider : inputs.snitch
  switch (provider.kind) {
    case 'unknown':
      return createUnknownLocation(provider.reason)
    case 'absent':
      return inputs.rackdc ? locateByRackdc(inputs) : createUnknownLocation('no snitch is set')
    case 'known':
      switch (locationSourceBySnitch[provider.value]) {
        case 'rackdc':
          return locateByRackdc(inputs)
        case 'topology':
          return locateByTopology(inputs)
        case 'simple':
          return {
            datacenter: known(simpleDatacenter, provider.span),
            rack: known(simpleRack, provider.span),
            source: 'simple-snitch',
          }
        case 'rack-inferring':
          return locateByOctets(inputs.broadcast, provider.span)
        case 'cloud':
          return createUnknownLocation(`${provider.value} gets the location from the cloud provider's metadata service`)
        default:
          return createUnknownLocation(`${provider.value} is not a class that Cassandra includes`)
      }
  }
}

function locateByRackdc({ rackdc }: SnitchLocationInputs): NodeLocation {
  if (!rackdc) return createUnknownLocation('its cassandra-rackdc.properties was not found')
  return {
    datacenter: readRackdcName(rackdc, 'dc', toDatacenterName),
    rack: readRackdcName(rackdc, 'rack', toRackName),
    source: 'rackdc',
  }
}

function readRackdcName<T>(rackdc: ParsedSnitchProperties, key: 'dc' | 'rack', toName: (text: string) => T): Fact<T> {
  const entry = findPropertyEntry(rackdc, key)
  if (!entry) return unknown(`${rackdc.file.path} has no key \`${key}\``)
  return entry.placeholder
    ? unknown(`the value of \`${key}\` in cassandra-rackdc.properties is unknown`, entry.valueSpan)
    : known(toName(trimLikeJava(entry.value)), entry.valueSpan)
}

function locateByTopology({ topology, broadcast }: SnitchLocationInputs): NodeLocation {
  if (!topology) return createUnknownLocation('its cassandra-topology.properties was not found')
  if (broadcast.kind !== 'known') return createUnknownLocation('its broadcast address is unknown')
  const entry = findTopologyEntry(topology, broadcast.value)
  if (entry === 'unknown')
    return createUnknownLocation(`${topology.file.path} uses host names, which only DNS can resolve`)
  if (!entry) return createUnknownLocation(`${topology.file.path} has no entry for ${broadcast.value} and no default`)
  if (entry.placeholder) return createUnknownLocation(`the value of the entry for ${broadcast.value} is unknown`)
  const location = parseTopologyLocation(entry)
  return {
    datacenter: known(location.datacenter, entry.valueSpan),
    rack: known(location.rack, entry.valueSpan),
    source: 'topology',
  }
}

/**
 * Finds the entry that applies to an address: the last one for that address, or else `default`. Returns `unknown` if a
 * host name or a template might also refer to the address.
 */
export function findTopologyEntry(
  topology: ParsedSnitchProperties,
  address: string,
): PropertiesFileEntry | 'unknown' | undefined {
  const { byAddress, fallback, isComplete } = indexTopologyFile(topology)
  return byAddress.get(address) ?? (isComplete ? fallback : 'unknown')
}

export interface TopologyFileIndex {
  /** The entries by normalized address. */
  readonly byAddress: ReadonlyMap<string, PropertiesFileEntry>
  readonly fallback: PropertiesFileEntry | undefined
  /** No key is a host name or a placeholder, and no keys can come from elsewhere. */
  readonly isComplete: boolean
}

/** Indexes a topology file by address. PropertyFileSnitch removes slashes from keys. */
export const indexTopologyFile: (topology: ParsedSnitchProperties) => TopologyFileIndex = memoize(topology => {
  const byAddress = new Map<string, PropertiesFileEntry>()
  let fallback: PropertiesFileEntry | undefined
  let isComplete = !topology.keysMayBeElsewhere
  for (const entry of topology.entries) {
    if (entry.key === 'default') {
      fallback = entry
      continue
    }
    const host = parseTopologyKey(entry.key)
    if (host.kind === 'address' && !host.hasPort) byAddress.set(host.address, entry)
    else if (host.kind !== 'nobody' || entry.placeholder) isComplete = false
  }
  return { byAddress, fallback, isComplete }
})

/** Splits `DC:RACK` as PropertyFileSnitch does. A value with fewer than two parts yields `default:default`. */
export function parseTopologyLocation(entry: PropertiesFileEntry): {
  readonly datacenter: DatacenterName
  readonly rack: RackName
  readonly isWellFormed: boolean
} {
  const parts = entry.value.split(':')
  while (parts.length > 0 && parts.at(-1) === '') parts.pop()
  if (parts.length < 2)
    return { datacenter: toDatacenterName('default'), rack: toRackName('default'), isWellFormed: false }
  return {
    datacenter: toDatacenterName(trimLikeJava(parts[0]!)),
    rack: toRackName(trimLikeJava(parts[1]!)),
    isWellFormed: true,
  }
}

function locateByOctets(broadcast: Fact<string>, span: Span | undefined): NodeLocation {
  if (broadcast.kind !== 'known') return createUnknownLocation('its broadcast address is unknown')
  if (isLoopback(broadcast.value))
    return createUnknownLocation('RackInferringSnitch cannot infer a location from a loopback address')
  const octets = broadcast.value.split('.')
  if (octets.length !== 4) return createUnknownLocation('RackInferringSnitch supports only IPv4 addresses')
  const sourceSpan = broadcast.span ?? span
  return {
    datacenter: known(toDatacenterName(octets[1]!), sourceSpan),
    rack: known(toRackName(octets[2]!), sourceSpan),
    source: 'rack-inferring',
  }
}

function createUnknownLocation(reason: string): NodeLocation {
  return { datacenter: unknown(reason), rack: unknown(reason), source: 'unknown' }
}
