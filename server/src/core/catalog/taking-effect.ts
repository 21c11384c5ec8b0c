/** When a running node takes up an edited setting, and the command that changes it at once. */
import { liveSettings } from './live-settings-table.ts'
import { sinceTable } from './release.ts'
import type { ReleaseLine } from './releases/release-lines.ts'
import { newestName } from './settings-catalogue.ts'
import { takenUp } from './taking-effect-table.ts'

export interface TakingUp {
  readonly when: 'live' | 'restart' | 'saved' | 'ordered' | 'ignored' | 'loses-data'
  /** For what is live: `nodetool setmaxhintwindow`, `JMX: FailureDetectorMBean.setPhiConvictThreshold`. */
  readonly command?: string
}

/** Of a setting by any of its names, nested ones dotted. */
export function takingUpOf(line: ReleaseLine, name: string): TakingUp {
  const [top = '', ...nested] = name.split('.')
  const newest = newestName(top)
  const dotted = [newest, ...nested].join('.')
  const derived = Object.hasOwn(liveSettings, dotted) ? liveSettings[dotted]! : {}
  const how = sinceTable(Object.hasOwn(takenUp, newest) ? takenUp[newest]! : derived)(line) ?? 'restart'
  switch (how) {
    case 'restart':
    case 'saved':
    case 'ordered':
    case 'ignored':
    case 'loses-data':
      return { when: how }
  }
  return { when: 'live', command: how.startsWith('nodetool') ? how : `JMX: ${how}` }
}
