/** Finds the .network file of a WireGuard interface, and reads its addresses, routes and MTU. */
import { unknown } from '../../source/fact.ts'
import { createSpan } from '../../source/span.ts'
import { matchesWildcards } from '../../strings/wildcards.ts'
import { isPlaceholderValue } from '../wireguard/line-parser.ts'
import {
  addDefaultRoute,
  addRoute,
  addSetting,
  addUnknownRoutes,
  type ManagedInterfaceDraft,
  parsePrefix,
  policyRoutingReason,
  withoutNetwork,
} from './managed-interface.ts'
import { acceptValue, applyMtu } from './netdev.ts'
import { findUnitEntry, isFalseInUnit, listUnitEntries, type UnitEntry, type UnitFile } from './unit-file.ts'

/** Conditions that a WireGuard interface never meets. */
const hardwareKeyPattern = /^(?:(?:Permanent)?MACAddress|Path|B?SSID|WLANInterfaceType)$/

/**
 * Checks whether the [Match] sections of a file and its drop-ins select an interface. The result is `maybe` if it
 * depends on the machine.
 */
export function matchesInterface(units: readonly UnitFile[], interfaceName: string): boolean | 'maybe' {
  const conditions = new Map<string, UnitEntry[]>()
  for (const entry of listUnitEntries(units, 'Match'))
    if (entry.value === '') conditions.delete(entry.key)
    else conditions.set(entry.key, [...(conditions.get(entry.key) ?? []), entry])
  const results = [...conditions].map(([key, entries]) => {
    if (hardwareKeyPattern.test(key)) return entries.every(({ value }) => value.startsWith('!'))
    if (key === 'Name') return matchesPatterns(entries, interfaceName)
    return /^(?:Type|Kind|Driver)$/.test(key) ? matchesPatterns(entries, 'wireguard') : 'maybe'
  })
  return results.length > 0 && !results.includes(false) && (results.includes('maybe') ? 'maybe' : true)
}

/** Each value is a list of globs, which a leading `!` inverts. */
function matchesPatterns(entries: readonly UnitEntry[], text: string): boolean | 'maybe' {
  if (entries.some(({ value }) => value === text)) return true
  if (entries.some(({ value }) => value.includes('[') || isPlaceholderValue(value))) return 'maybe'
  const matches = ({ value }: UnitEntry) =>
    value
      .replace(/^!|["']/g, '')
      .split(/\s/)
      .some(glob => matchesWildcards(glob, text, (index, character) => Number(['?', character].includes(glob[index]!))))
  const included = entries.filter(({ value }) => !value.startsWith('!'))
  const excluded = entries.filter(({ value }) => value.startsWith('!'))
  return !excluded.some(matches) && (included.length === 0 || included.some(matches))
}

/** Applies a .network file and its drop-ins. */
export function applyNetworkFile(draft: ManagedInterfaceDraft, units: readonly UnitFile[]): void {
  draft.files.push(...units.map(({ file }) => file))
  if (units.some(({ hasTemplateLines }) => hasTemplateLines))
    draft.iface.addressesUnknown = draft.hasUnknownRoutes = true
  for (const { invalidHeader: span } of units)
    if (span) draft.issues.push({ kind: 'header', span, ignores: 'file', word: '' })
  for (const { name, header, entries } of units.flatMap(({ sections }) => sections)) {
    if (name === 'Network') for (const entry of entries) applyNetworkEntry(draft, entry)
    else if (name === 'Address') applyAddressSection(draft, entries)
    else if (name === 'Route') applyRouteSection(draft, entries)
    else if (name === 'RoutingPolicyRule') addUnknownRoutes(draft, header, policyRoutingReason)
    else if (/^routes?$/i.test(name))
      draft.issues.push({ kind: 'section', span: header, ignores: 'section', word: name, suggestion: 'Route' })
  }
  applyDhcp(draft, findUnitEntry(listUnitEntries(units, 'Network'), 'DHCP'))
  applyLinkMtu(draft, findUnitEntry(listUnitEntries(units, 'Link'), 'MTUBytes'))
  // A route in a file that also matches other interfaces would be added to each of them.
  const { file } = units[0]!
  if (findUnitEntry(listUnitEntries(units, 'Match'), 'Name')?.value === draft.name)
    draft.routeInsertion = { span: createSpan(file, file.text.length, file.text.length) }
}

/** DHCP may supply the address that an invalid line does not. */
function applyDhcp(draft: ManagedInterfaceDraft, entry: UnitEntry | undefined): void {
  if (entry && !isFalseInUnit(entry.value) && draft.ignoredAddress) draft.iface.addressesUnknown = true
}

function applyLinkMtu(draft: ManagedInterfaceDraft, entry: UnitEntry | undefined): void {
  applyMtu(draft, entry)
  const { iface } = draft
  const isRaisedForIpv6 = iface.mtu.kind === 'known' && iface.mtu.value < 1280
  if (entry && isRaisedForIpv6 && iface.addresses.some(({ family }) => family === 6))
    iface.mtu = unknown('systemd-networkd raises the MTU for IPv6', entry.valueSpan)
}

function applyNetworkEntry(draft: ManagedInterfaceDraft, entry: UnitEntry): void {
  if (entry.key === 'Address' && entry.value === '') draft.iface.addresses.length = 0
  else if (entry.key === 'Address') addAddress(draft, entry, true)
  else if (entry.key === 'Gateway' || entry.key === 'Destination') applyRouteSection(draft, [entry])
  else if (entry.key === 'DefaultRouteOnDevice' && !isFalseInUnit(entry.value))
    addDefaultRoute(draft, '', entry.valueSpan)
  else if (entry.key === 'VRF') addUnknownRoutes(draft, entry.keySpan, policyRoutingReason)
}

function applyAddressSection(draft: ManagedInterfaceDraft, entries: readonly UnitEntry[]): void {
  const [address, peer, prefixRoute] = ['Address', 'Peer', 'AddPrefixRoute'].map(key => findUnitEntry(entries, key))
  const addsRoute = !prefixRoute || !isFalseInUnit(prefixRoute.value)
  if (address) addAddress(draft, address, addsRoute && !peer)
  if (peer && addsRoute) addDestination(draft, peer)
}

function addAddress(draft: ManagedInterfaceDraft, entry: UnitEntry, routesNetwork: boolean): void {
  const { iface } = draft
  const { placeholder } = addSetting(iface, 'Address', entry)
  const address = placeholder ? undefined : acceptValue(draft, entry, parsePrefix(entry.value, entry.valueSpan))
  // For the address zero, systemd-networkd picks a free network itself.
  if (placeholder || address?.bits === 0n) iface.addressesUnknown = true
  else if (!address) draft.ignoredAddress ??= entry.valueSpan
  if (!address || address.bits === 0n) return
  iface.addresses.push(routesNetwork && address.hasLength ? address : withoutNetwork(address))
  if (routesNetwork && !address.hasLength)
    addUnknownRoutes(draft, entry.valueSpan, 'Without a prefix length, the network depends on the version of systemd.')
}

function applyRouteSection(draft: ManagedInterfaceDraft, entries: readonly UnitEntry[]): void {
  const keys = ['Destination', 'Gateway', 'Table', 'Type']
  const [destination, gateway, table, type] = keys.map(key => findUnitEntry(entries, key))
  if (type && type.value !== 'unicast') return
  if (table && table.value !== 'main' && table.value !== '254')
    addUnknownRoutes(draft, table.valueSpan, policyRoutingReason)
  else if (destination) addDestination(draft, destination)
  else if (gateway) addDefaultRoute(draft, gateway.value, gateway.valueSpan)
}

function addDestination(draft: ManagedInterfaceDraft, entry: UnitEntry): void {
  if (isPlaceholderValue(entry.value)) {
    draft.hasUnknownRoutes = true
    return
  }
  const prefix = acceptValue(draft, entry, parsePrefix(entry.value, entry.valueSpan), 'section')
  if (prefix) addRoute(draft, prefix)
}
