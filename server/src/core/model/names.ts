/**
 * Branded string types for the names of nodes, datacenters, racks and keyspaces, which are easy to confuse.
 *
 * Names are compared exactly, as Cassandra compares them. Every front end displays them, so a WireGuard key pasted into
 * a name is redacted here.
 */
import { redactLogins, redactWireGuardKeysInName } from '../source/redact-secrets.ts'

declare const brand: unique symbol
type BrandedName<B extends string> = string & { readonly [brand]: B }

export type NodeName = BrandedName<'node'>
export type DatacenterName = BrandedName<'datacenter'>
export type RackName = BrandedName<'rack'>
export type KeyspaceName = BrandedName<'keyspace'>

export const toNodeName = (text: string): NodeName => redactLogins(redactWireGuardKeysInName(text)) as NodeName
export const toDatacenterName = (text: string): DatacenterName => redactWireGuardKeysInName(text) as DatacenterName
export const toRackName = (text: string): RackName => redactWireGuardKeysInName(text) as RackName
export const toKeyspaceName = (text: string): KeyspaceName => redactWireGuardKeysInName(text) as KeyspaceName
