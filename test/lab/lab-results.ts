/** The measurements that the latency lab records for one Cassandra version. */

/** Of one release; see latency-lab.ts. */
export interface LabResults {
  readonly version: string
  readonly delayMillis: number
  readonly requests: readonly {
    readonly client: string
    readonly operation: string
    readonly level: string
    readonly serial?: string
    readonly paxos?: string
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
    /** From the beginning of the first outage. */
    readonly afterSeconds: number
    readonly writes: number
    readonly hinted: number
  }[]
}
