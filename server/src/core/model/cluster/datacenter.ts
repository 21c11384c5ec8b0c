/** The datacenter and rack types, which are declared with the cluster that they refer to. */
export type { Datacenter, Rack } from './cluster.ts'
