/** What a problem does to a cluster, how sure that is, and the severity that follows. */

/** Ordered from most to least severe. */
export const severities = ['error', 'warning', 'info', 'hint'] as const
export type Severity = (typeof severities)[number]

/**
 * The consequence of a finding for the cluster. `refuses` means that Cassandra, Java or another real program rejects
 * the configuration, and `breaks-promise` means that an assertion in foretell.yaml fails.
 */
export type FindingEffect =
  | 'refuses'
  | 'never-works'
  | 'loses-data'
  | 'breaks-promise'
  | 'breaks-later'
  | 'exposes'
  | 'costs'
  | 'informs'
  | 'tidies'

/** The effect of a finding determines its severity, which is only lowered in labs and for input that is a guess. */
export const severityByEffect: { readonly [E in FindingEffect]: Severity } = {
  refuses: 'error',
  'never-works': 'error',
  'loses-data': 'error',
  'breaks-promise': 'error',
  'breaks-later': 'warning',
  exposes: 'warning',
  costs: 'info',
  informs: 'info',
  tidies: 'hint',
}

/**
 * `proven` means that the real program behaves this way. `advice` means that a source recommends it, and is never an
 * error.
 */
export type RuleCertainty = 'proven' | 'advice'

/** What a problem does to a node, a tunnel or a client of a cluster that has never run. */
export type FirstStartEffect = 'stops' | 'may-stop'

/**
 * The clusters that a rule's advice applies to. `multi-node` advice is about redundancy and is not reported for any
 * single-node cluster. `production` advice is about hardening and tuning and is not reported for a single-node
 * development cluster. Errors are always reported.
 *
 * For a lab (`isLabCluster`) and for a schema without a cluster, both kinds are info at most, and so is `advice`
 * with the effect `exposes`. A finding about the requests of a known client keeps its severity.
 */
export type RuleApplicability = 'all' | 'multi-node' | 'production'
