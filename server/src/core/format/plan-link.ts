/** A reference to a plan, as data. A text shows it as a command, and the editor opens it. */
import { quoteShellWord } from './escape.ts'

export interface PlanLink {
  /** The name of the procedure, such as `change-factor`. */
  readonly procedure: string
  /** The options that are known. The user supplies the others. */
  readonly options: { readonly [K in 'keyspace' | 'dc' | 'node' | 'to']?: string }
}

/** Lists the arguments of `foretell plan`. */
export function listPlanArguments({ procedure, options }: PlanLink): readonly string[] {
  return [procedure, ...Object.entries(options).flatMap(([key, value]) => [`--${key}`, value])]
}

export function formatPlanCommand({ procedure, options }: PlanLink): string {
  const flags = Object.entries(options).map(([key, value]) => ` --${key} ${quoteShellWord(value)}`)
  return `foretell plan ${procedure}${flags.join('')}`
}

/** Links to the plan that gives a keyspace these RFs, in one datacenter after the other. */
export function linkFactorPlan(keyspace: string, factors: readonly (readonly [string, number])[]): PlanLink {
  const rfs = factors.map(([, rf]) => rf)
  const to = rfs.every(rf => rf === rfs[0]) ? String(rfs[0]) : rfs.join()
  return { procedure: 'change-factor', options: { keyspace, dc: factors.map(([name]) => name).join(), to } }
}
