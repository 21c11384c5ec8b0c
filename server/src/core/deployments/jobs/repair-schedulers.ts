/** Finds what schedules repairs in a YAML file: Reaper, CronJobs and cron tasks. */

import type { SourceFile } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import { mayRunRepair } from '../../syntax/repair-files.ts'
import { findYamlEntry, type YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import {
  findManifestField,
  readKubernetesListField,
  readManifestBoolean,
  readManifestString,
} from '../kubernetes/resource-fields.ts'
import { type Job, listJobs, parseYamlRoots, readJobVariable } from './jobs.ts'

export interface RepairScheduler {
  /** A noun phrase, such as `Reaper`. */
  readonly name: string
  readonly span: Span
  readonly disabledBy: Span | undefined
  /** Set for a CronJob or a cron task. */
  readonly job?: Job
  /** Set for Reaper's automatic scheduling. `days` is NaN if the files do not show it. */
  readonly automatic?: { readonly days: number; readonly excludedKeyspaces: readonly string[] }
}

/** `isChartValues` is set for the values of the K8ssandra 1.x chart. */
export function listRepairSchedulers(file: SourceFile, isChartValues: boolean): readonly RepairScheduler[] {
  return [
    ...parseYamlRoots(file).flatMap(root => (isChartValues ? listChartSchedulers(root) : listResourceSchedulers(root))),
    ...listJobs(file).flatMap((job): readonly RepairScheduler[] => {
      const { program, words, span, disabledBy, schedule } = job
      if (/(?:^|[/_.-])reaper(?:$|[:@])/.test(program))
        return [{ name: 'Reaper', span, disabledBy }, ...readContainerScheduling(job)]
      const repairs = mayRunRepair(words.map(({ text }) => text).join(' '))
      return repairs && schedule !== undefined ? [{ name: 'a scheduled repair', span, disabledBy, job }] : []
    }),
  ]
}

const automaticScheduling = "Reaper's automatic scheduling"
/** Reaper's `scheduleDaysBetween`, which K8ssandra leaves unchanged. */
const defaultDays = '7'

function readSwitch(name: string, owner: YamlNode | undefined, key: string): readonly RepairScheduler[] {
  const span = findManifestField(owner, key)?.span
  return span ? [{ name, span, disabledBy: readManifestBoolean(owner, key) === false ? span : undefined }] : []
}

function readScheduling(owner: YamlNode | undefined, key: string, days: string, options = owner): RepairScheduler[] {
  const automatic = {
    days: readManifestBoolean(owner, key) ? Number(days) : Number.NaN,
    excludedKeyspaces: readKubernetesListField(options, 'excludedKeyspaces').flatMap(
      item => readManifestString(item)?.value ?? [],
    ),
  }
  return readSwitch(automaticScheduling, owner, key).map(scheduler => ({ ...scheduler, automatic }))
}

function readContainerScheduling(job: Job): readonly RepairScheduler[] {
  const enabled = readJobVariable(job, 'REAPER_AUTO_SCHEDULING_ENABLED')
  if (!enabled) return []
  const hasOtherVariables = ['env_file', 'envFrom'].some(key => findManifestField(job.definition, key))
  const days = readJobVariable(job, 'REAPER_SCHEDULE_DAYS_BETWEEN')?.value ?? (hasOtherVariables ? '?' : defaultDays)
  const automatic = {
    days: enabled.value === 'true' ? Number(days) : Number.NaN,
    excludedKeyspaces: readJobVariable(job, 'REAPER_AUTO_SCHEDULING_EXCLUDED_KEYSPACES')?.value.match(/\w+/g) ?? [],
  }
  const disabledBy = job.disabledBy ?? (enabled.value === 'false' ? enabled.span : undefined)
  return [{ name: automaticScheduling, span: enabled.span, disabledBy, automatic }]
}

/** Reads the resources of the K8ssandra operator, and Reaper's own configuration file. */
export function listResourceSchedulers(root: YamlNode): readonly RepairScheduler[] {
  const kind = readManifestString(root, 'kind')?.value
  const spec = findManifestField(root, 'spec')
  const isConfig = root.kind === 'mapping' && findYamlEntry(root, 'repairIntensity') !== undefined
  const own = kind === 'Reaper' ? spec : isConfig && root
  const reaper = kind === 'K8ssandraCluster' ? findManifestField(spec, 'reaper') : own
  if (!reaper) return []
  const key = 'scheduleDaysBetween'
  const days = findManifestField(reaper, key) ? (readManifestString(reaper, key)?.value ?? '?') : defaultDays
  return [
    { name: 'Reaper', span: reaper.span, disabledBy: undefined },
    ...readScheduling(findManifestField(reaper, 'autoScheduling'), 'enabled', days),
  ]
}

/** The K8ssandra 1.x chart deploys Reaper unless its values disable it. */
function listChartSchedulers(root: YamlNode): readonly RepairScheduler[] {
  const reaper = findManifestField(root, 'reaper')
  const [written = { name: 'Reaper', span: root.span, disabledBy: undefined }] = readSwitch('Reaper', reaper, 'enabled')
  const automatic = readScheduling(
    reaper,
    'autoschedule',
    defaultDays,
    findManifestField(reaper, 'autoschedule_properties'),
  )
  return [
    written,
    ...automatic.map(scheduler => ({ ...scheduler, disabledBy: scheduler.disabledBy ?? written.disabledBy })),
  ]
}
