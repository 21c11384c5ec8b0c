/** A scheduled repair, as the model describes it. */
import type { RepairScheduler } from '../../deployments/jobs/repair-schedulers.ts'
import type { Span } from '../../source/span.ts'
import type { RepairCommand } from './repair-command.ts'

export interface RepairJob {
  readonly span: Span
  /** A cron schedule. Undefined if the job may run at any time. */
  readonly schedule?: string | undefined
  /** Undefined if the job may repair anything, as a script may. */
  readonly command?: RepairCommand | undefined
  /** The job may repair Cassandra, but was not understood. It can prevent a finding, but not cause one. */
  readonly isGuessed?: boolean | undefined
  /** It is guessed because only some systems run a script with its name. */
  readonly mayBeSkipped?: boolean
  /** The job may start later than its schedule says, as after `sleep` or `flock`. */
  readonly mayWait?: boolean | undefined
  /** The place of the schedule, if the command is in a script or a service. */
  readonly calledAt?: Span | undefined
  /** The `%` at which cron ends the command, so that the repair never starts. */
  readonly cutAt?: Span | undefined
  readonly place?: RepairPlace | undefined
  readonly reaper?: RepairScheduler['automatic'] | 'manual'
}

/** What shows the nodes that run a job: the folder of its crontab, or words of which one may name a node. */
type RepairPlace = { readonly folder: string } | { readonly names: readonly string[] }
