/** Values of `-Dcassandra.*` system properties that prevent Cassandra from starting. */

import { getJvmFacts } from '../../model/node/jvm-facts.ts'
import type { Node } from '../../model/node/node.ts'
import { findReplacement, type Replacement } from '../../model/node/replacement.ts'
import type { Span } from '../../source/span.ts'
import type { JvmRefusal } from '../shared/java-option-messages.ts'
import { describeReplacementObstacle } from '../shared/replacement-obstacles.ts'

interface SystemPropertyError extends JvmRefusal {
  readonly span: Span
}

/** Properties that Cassandra parses as integers when it loads their classes. */
const integerProperties = ['ring_delay_ms', 'fd_initial_value_ms', 'fd_max_interval_ms']

export function* findSystemPropertyErrors(node: Node): Generator<SystemPropertyError> {
  const { properties } = getJvmFacts(node)
  for (const name of integerProperties) {
    const flag = properties.get(`cassandra.${name}`)
    if (flag && !flag.placeholder && flag.value !== '' && !/^[-+]?\d{1,10}$/.test(flag.value))
      yield {
        span: flag.span,
        reason: `-Dcassandra.${name} must be an integer, not ${flag.value}`,
        help: 'Use a number of milliseconds, without a unit',
      }
  }

  const replacement = findReplacement(node)
  const refusal = replacement && describeRefusal(replacement)
  if (refusal) yield { span: replacement.span, ...refusal }
}

function describeRefusal(replacement: Replacement): JvmRefusal | undefined {
  const { property, target, stage, stopsRestart } = replacement
  if (/^(?:true|false|yes|no)$/.test(target ?? ''))
    return {
      reason: `-D${property} must be an address, not ${target}`,
      help: 'Use the address of the dead node, or remove the option if this node replaces none',
    }

  // A node that has data ignores `_first_boot`, and refuses the plain option for another reason.
  const isAttempted = stage === 'pending' || (stage === 'unknown' && stopsRestart)
  return isAttempted && target !== undefined ? describeReplacementObstacle(replacement) : undefined
}
