/** Type of the measurements that the latency lab records for one Cassandra version. */

/** The results for one Cassandra version, recorded by latency-lab.ts. */
export interface LabResults {
  readonly version: string
  readonly delayMillis: number
  readonly requests: readonly {
    readonly client: string
    readonly operation: string
    readonly level: string
    readonly serial?: string
    readonly paxos?: string
    /** The latency that Foretell predicted. */
    readonly foretoldMs: number
    readonly measuredMs: number
  }[]
  readonly hints: { readonly writes: number; readonly bytes: number; readonly deliverySeconds: number }
  readonly cap: {
    readonly writes: number
    readonly bytes: number
    readonly furtherWrites: number
    readonly furtherBytes: number
  }
  readonly secondOutage: readonly {
    readonly isPersistent: boolean
    readonly firstWrites: number
    readonly outageSeconds: number
    /** The start of the second outage, measured from the start of the first. */
    readonly afterSeconds: number
    readonly writes: number
    readonly hinted: number
  }[]
}
