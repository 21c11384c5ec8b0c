/** Everything that a region of the page may read or do. */

import { createContext } from 'preact'
import { useContext } from 'preact/hooks'
import type { ClusterMap } from '../../server/src/core/reports/map/cluster-map.ts'
import type { WhatIfAnswer } from '../../server/src/core/reports/what-if/what-if-answer.ts'
import type { QuestionEvents, WhatIfState } from './messages.ts'
import type { SelectedResult } from './result-selection.ts'
import type { Selection, Session } from './session.ts'

export interface PanelView extends QuestionEvents, Selection, Pick<Session, 'select'> {
  readonly state: WhatIfState
  readonly clusters: readonly ClusterMap[]
  readonly map: ClusterMap
  /** While a simulation is running, it is still the previous answer. */
  readonly answer: WhatIfAnswer | undefined
  readonly selected: SelectedResult | undefined
  readonly width: number
  readonly isNarrow: boolean
  /** A saved page only has answers for single failures. */
  readonly canTry: boolean
  readonly isEditor: boolean
  /** On paper, nothing can be opened, so nothing is folded. */
  readonly isPrinted: boolean
  /** Checks whether there is a result for a failure target alone. Without one, nothing is down. */
  canShow(id?: string): boolean
  canToggle(id: string): boolean
  /** Restores the failure targets if all are down, and takes them down otherwise. */
  toggle(...ids: readonly string[]): void
}

export const ViewContext = createContext<PanelView | undefined>(undefined)

export const useView = (): PanelView => useContext(ViewContext)!
