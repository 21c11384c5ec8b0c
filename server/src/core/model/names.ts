/**
 * Names that get confused are branded: a datacenter is not a rack is not a node. Compared exactly, as Cassandra does.
 * Every face shows them, so a key that was pasted into one is hidden here.
 */
import { nameWithoutKeys } from '../source/hidden-secret.ts'

declare const brand: unique symbol
type Named<B extends string> = string & { readonly [brand]: B }

export type NodeName = Named<'node'>
export type DatacenterName = Named<'datacenter'>
export type RackName = Named<'rack'>
export type KeyspaceName = Named<'keyspace'>

export const nodeName = (text: string): NodeName => nameWithoutKeys(text) as NodeName
export const datacenterName = (text: string): DatacenterName => nameWithoutKeys(text) as DatacenterName
export const rackName = (text: string): RackName => nameWithoutKeys(text) as RackName
export const keyspaceName = (text: string): KeyspaceName => nameWithoutKeys(text) as KeyspaceName
