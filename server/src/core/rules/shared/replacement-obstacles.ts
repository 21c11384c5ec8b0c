/** Says why Cassandra refuses to start an empty node with its replace option. */

import type { Replacement, ReplacementObstacle } from '../../model/node/replacement.ts'
import type { JvmRefusal } from './java-option-messages.ts'

const removeHelp = 'Use the address of the dead node, or remove the option if this node replaces none'

const refusals: { readonly [O in ReplacementObstacle]: (target: string) => JvmRefusal } = {
  'no-bootstrap': () => ({
    reason: 'a node must bootstrap to replace another node',
    help: 'Remove `auto_bootstrap: false`',
  }),
  'own-seed': () => ({
    reason: 'a seed does not bootstrap, so it cannot replace a node',
    help: 'Remove this node from its own seed list until it has joined',
  }),
  inherited: target => ({ reason: `another node has the option to replace ${target} already`, help: removeHelp }),
  'target-up': target => ({
    reason: `it cannot replace ${target}, which is up`,
    help: `${removeHelp}. If ${target} has died since, save the output again`,
  }),
  'target-unknown': target => ({ reason: `no known member has the address ${target} to replace`, help: removeHelp }),
}

export const describeReplacementObstacle = ({
  obstacle,
  target = 'the dead node',
}: Replacement): JvmRefusal | undefined => obstacle && refusals[obstacle](target)
