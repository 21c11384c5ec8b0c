/** Recognizes the files that may schedule a repair, and the scripts that they may call. */
import { stripTemplateSuffix } from '../source/placeholder.ts'
import type { SourceFile } from '../source/source-file.ts'
import { isCrontabPath } from './crontab.ts'
import { isServicePath, isTimerPath } from './systemd-timer.ts'

/** Checks for a command of one of the tools that repair a Cassandra cluster. */
export const mayRunRepair = (command: string): boolean =>
  /nodetool|spreaper|range_repair/i.test(command) && /\b(?:range_)?repair\b/.test(command)

export const isSchedulerPath = (path: string): boolean =>
  isCrontabPath(path) || isTimerPath(path) || isServicePath(path)

/** A timer does not say what it starts, and a script of any name may repair. */
const mayScheduleRepair = (file: SourceFile): boolean =>
  isTimerPath(file.path) || (isSchedulerPath(file.path) && /repair|\.(?:ba)?sh\b/i.test(file.text))

export const isRepairScript = (file: SourceFile): boolean =>
  /\.(?:ba)?sh$/.test(stripTemplateSuffix(file.path)) && mayRunRepair(file.text)

export const mayConcernRepairs = (file: SourceFile): boolean => mayScheduleRepair(file) || isRepairScript(file)
