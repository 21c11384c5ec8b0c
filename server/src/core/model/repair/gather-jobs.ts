/** Finds the repairs that crontabs, Ansible, Kubernetes CronJobs and Reaper schedule. */

import { memoize } from '../../cache/memoize.ts'
import type { Deployment, HostCronEntry } from '../../deployments/deployment.ts'
import { listJobs } from '../../deployments/jobs/jobs.ts'
import { listRepairSchedulers, mayRunRepair } from '../../deployments/jobs/repair-schedulers.ts'
import { knownValue } from '../../source/fact.ts'
import { findMappedSpan, type MappedText } from '../../source/mapped-text.ts'
import { baseName, dirName } from '../../source/source-file.ts'
import { getSpanText } from '../../source/span.ts'
import { cutAtPercentSign, isCrontabPath, parseCrontab } from '../../syntax/crontab.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { parseShellCommands } from '../../syntax/shell/shell-commands.ts'
import { findNearestClusterIndexes } from '../cluster/assemble-cluster.ts'
import { detectEnvironment, selectNamed } from '../joins/cluster-names.ts'
import type { Node } from '../node/node.ts'
import { listBuiltReapers, selectOverlayJobs, toReaperJobs } from './overlay-jobs.ts'
import { parseRepairCommand } from './repair-command.ts'
import type { RepairJob } from './repair-job.ts'

type JobContext = Pick<RepairJob, 'schedule' | 'place'>

/** A table option, and the logs of repairs, as in `repair-*.log` or `/var/log/repairs`. */
const otherMentionPattern = /read_repair|repair[\w*-]{0,40}[._-]logs?\b|\/logs?\/[\w./*-]{0,200}/gi
const mentionsRepair = (text: string): boolean => /repair/i.test(text.replaceAll(otherMentionPattern, ''))

/** Programs that only print text or handle files. */
const passiveProgramPattern =
  /^(?:echo|printf|logger|mailx?|find|rm|mv|cp|cat|tail|grep|gzip|bzip2|xz|zstd|tar|logrotate|truncate|touch|mkdir)$/
const remoteProgramPattern = /^(?:ssh|kubectl|oc|docker|podman)$/
const fanOutProgramPattern = /^(?:ansible|pssh|parallel-ssh|pdsh|clush|parallel|xargs)$/

/** Lists the jobs that a file shows without evaluating it. */
export const listRepairJobs = memoize(({ kind, file }: ParsedFile): readonly RepairJob[] => {
  if (kind !== 'unrecognised' || !(mentionsRepair(file.text) || /reaper/i.test(file.text))) return []
  if (isCrontabPath(file.path)) {
    const place = { folder: dirName(file.path) }
    return parseCrontab(file).flatMap(({ schedule, command, isScript }) =>
      (isScript ? readScript : readCronLine)(command, { schedule, place }),
    )
  }
  const reapers = toReaperJobs(listRepairSchedulers(file, /^reaper:/m.test(file.text)))
  const scheduled = listJobs(file).flatMap(({ isTask, words, schedule, disabledBy, span, program }) => {
    if (schedule === undefined || (isTask && disabledBy)) return []
    // A suspended CronJob is often a template for jobs that something else starts.
    const context = { schedule: disabledBy ? undefined : schedule }
    const jobs = isTask ? words.flatMap(word => readCronLine(word, context)) : readCommand(words, context)
    const isNamed = !isTask && mentionsRepair(`${program} ${getSpanText(span)}`)
    return jobs.length === 0 && isNamed ? { ...context, span, isGuessed: true } : jobs
  })
  return [...reapers, ...scheduled]
})

const readHostEntry = memoize(({ host, schedule, command }: HostCronEntry): readonly RepairJob[] =>
  readCronLine(command, { schedule, place: host === undefined ? undefined : { names: [host] } }),
)

/** A file that is equally close to several clusters may repair any of them, at any time. */
const listSharedJobs = memoize((parsed: ParsedFile): readonly RepairJob[] =>
  listRepairJobs(parsed).map(({ span, command, cutAt, reaper }) => ({
    span,
    cutAt,
    command: command?.rejection && command,
    ...(reaper && { reaper: 'manual' }),
  })),
)

/** Checks whether Reaper's own file names a cluster, with or without its environment, as in `core-{{ env }}`. */
function isReaperOf(parsed: ParsedFile, [node]: readonly Node[]): boolean {
  const name = knownValue(node!.clusterName)
  const named = /^[ \t]{1,9}clusterName:(.*)/m.exec(parsed.file.text)?.[1] ?? ''
  const environment = detectEnvironment(named)
  if (name === undefined || !listRepairJobs(parsed).every(({ reaper }) => reaper)) return false
  return selectNamed(named, [{ name }]).length > 0 && (!environment || environment === detectEnvironment(name))
}

/** Selects the jobs of one cluster. What Ansible writes to the hosts replaces the tasks as they are written. */
export function selectRepairJobs(
  files: readonly ParsedFile[],
  deployments: readonly Deployment[],
  groups: readonly (readonly Node[])[],
  index: number,
): readonly RepairJob[] {
  const tasks = deployments.flatMap(({ cronTasks = [] }) => cronTasks)
  const isEvaluated = ({ span: { file, start } }: RepairJob) =>
    tasks.some(({ span }) => span.file === file && span.start <= start && start < span.end)
  const written = files.flatMap(parsed => {
    const built = selectOverlayJobs(parsed.file, listRepairJobs(parsed), groups, index)
    if (built) return built
    const [nearest] = findNearestClusterIndexes(parsed, groups)
    if (nearest === undefined)
      return isReaperOf(parsed, groups[index]!) ? listRepairJobs(parsed) : listSharedJobs(parsed)
    return nearest === index ? listRepairJobs(parsed) : []
  })
  const evaluated = deployments
    .filter(({ cronTasks, scope }) => cronTasks && groups[index]!.some(node => node.deployment?.scope === scope))
    .flatMap(({ cronTasks = [] }) => cronTasks.flatMap(({ entries }) => entries.flatMap(readHostEntry)))
  return [...written.filter(job => !isEvaluated(job)), ...evaluated, ...listBuiltReapers(deployments, groups[index]!)]
}

function readCronLine(line: MappedText, context: JobContext): readonly RepairJob[] {
  const jobs = readScript(line, context)
  const cut = jobs.length > 0 ? cutAtPercentSign(line) : undefined
  if (!cut) return jobs
  const executed = readScript(cut.executed, context)
  const cutAt = findMappedSpan(cut.percentSign)
  return [...executed, ...jobs.slice(executed.length).map(job => ({ ...job, cutAt }))]
}

function readScript(script: MappedText, context: JobContext): readonly RepairJob[] {
  return mentionsRepair(script.text)
    ? parseShellCommands(script).flatMap(({ words }) => readCommand(words, context))
    : []
}

function readCommand(words: readonly MappedText[], context: JobContext): readonly RepairJob[] {
  const texts = words.map(({ text }) => text)
  const start = texts.findIndex(
    text => /^nodetool$|^\$\{?\w{0,20}nodetool\w{0,20}\}?$/i.test(baseName(text)) && !text.includes(' '),
  )
  const scriptIndex = texts.findIndex(text => text.includes(' ') && mentionsRepair(text))
  const prefix = texts.slice(0, Math.max(start < 0 ? scriptIndex : start, 0))
  // The first word of a system crontab is a user.
  const programs = start < 0 ? texts.slice(0, 2).map(baseName) : prefix.filter(text => text !== 'find')
  const isPassive = programs.some(text => passiveProgramPattern.test(text))
  if (isPassive || !texts.some(mentionsRepair)) return []
  const place = findRemotePlace(prefix) ?? context.place
  // The argument of `sh -c` or `ssh`.
  if (start < 0 && scriptIndex > 0) return readScript(words[scriptIndex]!, { ...context, place })
  // The span leaves out the arguments before `repair`, which may hold a password.
  const span = findMappedSpan(words[texts.indexOf('repair')] ?? words.find(({ text }) => mentionsRepair(text))!)
  const command = start < 0 ? undefined : parseRepairCommand(texts.slice(start + 1))
  // Other commands of nodetool mention repair too, such as `repair_admin`.
  if (!span || (start >= 0 && !texts.includes('repair'))) return []
  return [{ span, schedule: context.schedule, place, command, isGuessed: start < 0 && !mayRunRepair(texts.join(' ')) }]
}

/** Reads the words before nodetool. The hosts of a program that runs a command on several are not read. */
function findRemotePlace(prefix: readonly string[]): RepairJob['place'] {
  if (prefix.some(text => fanOutProgramPattern.test(baseName(text)))) return { names: [] }
  if (!prefix.some(text => remoteProgramPattern.test(baseName(text)))) return undefined
  return { names: prefix.flatMap((text, index) => (prefix[index - 1] === '-J' ? [] : text.split(/[@/]/).at(-1)!)) }
}
