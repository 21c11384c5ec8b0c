/** The findings about variables for authentication and TLS, which the official image does not have. */

import { findNamedProtection, type Protection } from '../../catalog/protection-names.ts'
import { groupBy } from '../../collections/group-by.ts'
import { msg } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import type { Node } from '../../model/node/node.ts'
import type { Span } from '../../source/span.ts'
import type { Violation } from '../rule.ts'
import { describeDanger, describeEnabling, getProtectionState } from '../shared/protection-messages.ts'
import { listDeploymentFaults } from './deployment-faults-data.ts'

export const isSingleNode = ({ deployment }: Node): boolean =>
  !deployment?.hasSeveralNodes && !deployment?.mayHaveOtherNodes

/** `unverified`: cassandra.yaml is unknown. `no-role`: authentication is on, but without these credentials. */
type Outcome = 'unprotected' | 'unverified' | 'no-role' | 'needless'

/** Reports all variables with the same consequence in one finding. */
export function* checkProtectionVariables(node: Node): Iterable<Violation> {
  const judged = listDeploymentFaults(node, 'variable-without-effect').flatMap(fault => {
    const protection = fault.alternative === undefined ? findNamedProtection(fault.variable) : undefined
    const outcome = protection && judgeVariable(node, protection, fault)
    return outcome ? { ...fault, outcome, protection } : []
  })
  for (const group of groupBy(judged, ({ outcome, protection }) => outcome + describeDanger(protection)).values()) {
    const { span, variable, outcome, protection } = group[0]!
    const variables = group.map(fault => fault.variable)
    yield { span, cause: variable, ...describeOutcome(node, outcome, protection, variables) }
  }
}

/** `value` is `on` or `off`. Returns undefined for credentials that something else may use. */
function judgeVariable(
  node: Node,
  protection: Protection,
  { span, variable, value }: { readonly span: Span; readonly variable: string; readonly value: string },
): Outcome | undefined {
  const state = node.deployed?.hasOfficialYaml ? 'off' : getProtectionState(node, protection)
  if (state === 'off' && value === 'on') return 'unprotected'
  if (protection !== 'credentials') return state === 'unknown' && value === 'on' ? 'unverified' : 'needless'
  // A health check or a hook may log in with the variable, or create the role.
  const isUsed = span.file.text.split('\n').some(line => line.includes(variable) && line.includes('cqlsh'))
  return state === 'on' && value === 'on' && !isUsed ? 'no-role' : undefined
}

function describeOutcome(
  node: Node,
  outcome: Outcome,
  protection: Protection,
  variables: readonly string[],
): Omit<Violation, 'span'> {
  const start = msg`This image does not read ${variables}`
  const enabling = describeEnabling(protection, 'a mounted cassandra.yaml', isSingleNode(node))
  switch (outcome) {
    case 'unprotected':
      return { effect: 'exposes', headline: `${start}, so ${describeDanger(protection)}`, help: text`Set ${enabling}` }
    case 'unverified':
      return {
        effect: 'informs',
        headline: start,
        detail: `Unless cassandra.yaml or a script turns the protection on, ${describeDanger(protection)}.`,
        help: text`Check that you set ${enabling}`,
      }
    case 'no-role':
      return {
        effect: 'exposes',
        headline: `${start}, so it creates no role and sets no password`,
        detail: 'Until you change it, anyone can log in as `cassandra` with the password `cassandra`.',
        help: 'Log in as `cassandra`, create your role with `CREATE ROLE`, and change the default password with `ALTER ROLE`',
      }
    case 'needless':
      return { effect: 'informs', headline: `${start}, and uses only cassandra.yaml`, help: msg`Remove ${variables}` }
  }
}
