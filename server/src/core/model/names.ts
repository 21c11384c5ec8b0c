/**
 * Names that get confused are branded: a datacenter is not a rack is not a node. Compared exactly, as Cassandra does.
 * Every face shows them, so a key that was pasted into one is hidden here.
 */
import { redactKeysInName } from '../source/hidden-secret.ts'

declare const brand: unique symbol
type BrandedName<B extends string> = string & { readonly [brand]: B }

export type NodeName = BrandedName<'node'>
export type DatacenterName = BrandedName<'datacenter'>
export type RackName = BrandedName<'rack'>
export type KeyspaceName = BrandedName<'keyspace'>

export const toNodeName = (text: string): NodeName => redactKeysInName(text) as NodeName
export const toDatacenterName = (text: string): DatacenterName => redactKeysInName(text) as DatacenterName
export const toRackName = (text: string): RackName => redactKeysInName(text) as RackName
export const toKeyspaceName = (text: string): KeyspaceName => redactKeysInName(text) as KeyspaceName
