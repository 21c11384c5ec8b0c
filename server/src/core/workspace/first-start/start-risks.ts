/** The findings that belong on the list before a first start. */

import type { Finding } from '../../findings/finding.ts'
import { judgeFirstStart } from '../../findings/first-start-effects.ts'
import type { Fault } from '../../model/fault.ts'
import { getOriginPath } from '../../source/rendered-file.ts'
import { getSpanKey } from '../../source/span.ts'
import type { Snapshot } from '../snapshot.ts'
import type { UndeployedScope } from './undeployed-scope.ts'

export const isShownBy = (fault: Fault, { rule, occurrences }: Finding): boolean =>
  fault.rule === rule && occurrences.some(({ span }) => getSpanKey(span) === getSpanKey(fault.span))

/** Lists the findings that may stop the start, and are no errors because of a doubt or because it is a laptop's. */
export const listRisks = ({ findings, faults }: Snapshot, scope: UndeployedScope): readonly Finding[] =>
  findings.filter(
    finding =>
      judgeFirstStart(finding) &&
      scope.findObstacle(getOriginPath(finding.span)) !== 'foreign' &&
      !faults.overruled.some(fault => isShownBy(fault, finding)),
  )
