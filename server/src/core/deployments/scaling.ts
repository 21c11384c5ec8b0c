/**
 * Finds the deployments that run with more nodes than they declare: a script scales them up, or a rack is declared with
 * no replicas. Whether and when a script runs is unknown, so the added nodes are not modeled.
 */

import { memoize } from '../cache/memoize.ts'
import { findMappedSpan, mapWholeFile, sliceMappedText } from '../source/mapped-text.ts'
import { notAnalyzedAt } from '../source/not-analyzed.ts'
import { baseName, dirName, getCommonFolder, type SourceFile } from '../source/source-file.ts'
import type { Span } from '../source/span.ts'
import { mayScaleWorkloads, scalingToolPattern } from '../syntax/scaling-commands.ts'
import type { Deployment, NodeGroup } from './deployment.ts'
import { expandShellConstants } from './embedded-cql/shell-constants.ts'

interface ScalingCommand {
  readonly span: Span
  /** Infinity if the number is a variable. */
  readonly count: number
  readonly matches: (group: NodeGroup) => boolean
}

type Scaling = Omit<ScalingCommand, 'span'>

export function markScaledDeployments(
  deployments: readonly Deployment[],
  files: readonly SourceFile[],
): readonly Deployment[] {
  const groups = deployments.flatMap(({ nodeGroups = [] }) => nodeGroups)
  if (groups.length === 0) return deployments

  const scaled = files
    .flatMap(listScalingCommands)
    .flatMap(({ span, count, matches }) =>
      selectClosest(groups.filter(matches), span.file).flatMap(group =>
        count > group.count.value ? { group, span } : [],
      ),
    )

  return deployments.map(deployment => {
    const { nodeGroups = [], nodes, notAnalyzed = [] } = deployment
    const entries = nodeGroups.flatMap(group => {
      const command = scaled.find(other => other.group === group)
      const subject = `${group.kind} \`${group.name}\``
      if (command) {
        const reason = `This command scales up ${subject}. Only the declared nodes were checked.`
        return notAnalyzedAt(command.span, reason, ['membership'])
      }
      if (group.count.value > 0 || group.kind !== 'StatefulSet' || nodes.length === 0) return []
      const reason = `${subject} has no replicas, so it is probably scaled up later. Its nodes were not checked.`
      return notAnalyzedAt(group.count.span, reason, ['membership'])
    })
    return entries.length === 0
      ? deployment
      : { ...deployment, isScaled: true, notAnalyzed: [...notAnalyzed, ...entries] }
  })
}

/** Many projects of one repository may use the same name. A script means those that are closest to it. */
function selectClosest(groups: readonly NodeGroup[], { path }: SourceFile): readonly NodeGroup[] {
  const getCloseness = ({ count }: NodeGroup) => getCommonFolder([path, count.span.file.path]).length
  const best = groups.reduce((max, group) => Math.max(max, getCloseness(group)), 0)
  return groups.filter(group => getCloseness(group) === best)
}

const listScalingCommands = memoize((file: SourceFile): readonly ScalingCommand[] => {
  // The values of a chart mention such commands in their comments, and take long to expand.
  if (
    !mayScaleWorkloads(file) ||
    !mayScaleWorkloads({ path: file.path, text: file.text.replace(/^[ \t]{0,99}#.*/gm, '') })
  )
    return []

  const script = expandShellConstants(mapWholeFile(file), new Map())
  const joined = script.text.replace(/\\\r?\n/g, continuation => ' '.repeat(continuation.length))
  return [...joined.matchAll(/[^\n]+/g)].flatMap(({ 0: line, index }) => {
    if (!scalingToolPattern.test(line)) return []
    const span = findMappedSpan(sliceMappedText(script, index, index + line.length))!
    return line
      .split(/(?:^|\s)#/, 1)[0]!
      .split(/&&|[;|]/)
      .flatMap(command =>
        readCommand(
          command
            .replace(/["'\\]/g, '')
            .trim()
            .split(/\s+/),
        ),
      )
      .map(scaling => ({ ...scaling, span }))
  })
})

function readCommand(words: readonly string[]): readonly Scaling[] {
  const start = words.findIndex(word => scalingToolPattern.test(`${word} `))
  if (start < 0 || words.slice(0, start).some(word => /^@?(?:echo|printf)$/.test(word))) return []
  const [tool = '', ...args] = words.slice(start)
  if (/compose|docker/i.test(tool)) return readComposeCommand(args)
  return /helm/i.test(tool) ? readHelmCommand(args) : readKubectlCommand(args)
}

const toCount = (text: string | undefined): number => (/^\d+$/.test(text ?? '') ? Number(text) : Infinity)

/** A name with variables stands for all names that start and end like it. One that is only a variable names nothing. */
function isNamed({ name }: NodeGroup, text: string): boolean {
  const variable = text.search(/[${]/)
  if (variable < 0) return name === text

  const start = text.slice(0, variable)
  const last = Math.max(variable, ...['$', '}', ')'].map(sign => text.lastIndexOf(sign)))
  const end = text.slice(last).replace(/^(?:\$\w*|[})])[-_.]?/, '')
  return start + end !== '' && name.startsWith(start) && name.endsWith(end)
}

/** Reads `up --scale db=3`, `scale db=3`, and `service scale stack_db=3` of a swarm. */
function readComposeCommand(args: readonly string[]): readonly Scaling[] {
  const subcommand = args.indexOf('scale')
  const isSwarm = args[subcommand - 1] === 'service'
  return args.flatMap((arg, i) => {
    const isTarget = arg.startsWith('--scale=') || args[i - 1] === '--scale' || (subcommand >= 0 && i > subcommand)
    const [name = '', count] = arg.replace('--scale=', '').split('=')
    if (!isTarget || count === undefined) return []
    const matches = (group: NodeGroup) =>
      group.kind === 'service' && (isNamed(group, name) || (isSwarm && name.endsWith(`_${group.name}`)))
    return { count: toCount(count), matches }
  })
}

/** In `--set cassandra.host=db`, the chart is that of a client. */
const namesCassandraChart = (arg: string): boolean =>
  arg.includes('=') ? /cassandra\.replicaCount=/i.test(arg) : /cassandra/i.test(arg)

function readHelmCommand(args: readonly string[]): readonly Scaling[] {
  const count = /\breplicaCount=([^\s,]+)/.exec(args.join(' '))?.[1]
  if (count === undefined || !args.some(namesCassandraChart)) return []
  return [{ count: toCount(count), matches: ({ isFromChart = false }) => isFromChart }]
}

const kindsByResourceName = new Map(
  Object.entries({
    StatefulSet: 'sts',
    Deployment: 'deploy',
    ReplicaSet: 'rs',
    ReplicationController: 'rc',
    CassandraDatacenter: 'cassdc',
    K8ssandraCluster: 'k8c',
  }).flatMap(([kind, short]) =>
    [short, kind.toLowerCase(), `${kind.toLowerCase()}s`].map(name => [name, kind] as const),
  ),
)

/** The options of `kubectl scale` and `kubectl patch` whose value can be the next word. */
const valueOptionPattern =
  /^(?:-[nplo]|--(?:namespace|context|kubeconfig|replicas|current-replicas|timeout|selector|patch|type))$/

/** Reads `scale sts/db --replicas=3`, `scale sts db`, `scale -f db.yaml`, and a `patch` of `replicas` or `size`. */
function readKubectlCommand(args: readonly string[]): readonly Scaling[] {
  const verb = args.findIndex(arg => arg === 'scale' || arg === 'patch')
  const pattern = args[verb] === 'scale' ? /--replicas[= ](\S+)/ : /\b(?:replicas|size)(?::|, ?value:) ?([^\s,}]+)/
  const count = verb < 0 ? undefined : pattern.exec(args.join(' '))?.[1]
  if (count === undefined) return []
  const operands = args.filter((arg, i) => i > verb && !arg.startsWith('-') && !valueOptionPattern.test(args[i - 1]!))
  const [resource = '', ...names] = operands.flatMap(operand => operand.split('/'))
  const kind = kindsByResourceName.get(resource.split('.')[0]!.toLowerCase())

  // The labels of a group are not known, so a selector must have its name or Cassandra's: `-l app=web` is for others.
  const labels = args
    .filter((arg, i) => [arg, args[i - 1] ?? ''].some(word => /^(?:-l|--selector)/.test(word)))
    .flatMap(arg => arg.split(/[=,]/))
  const isSelected = (group: NodeGroup): boolean =>
    args.includes('--all') ||
    labels.some(label => /cassandra/i.test(label)) ||
    [...labels, ...names].some(name => isNamed(group, name))

  const matches = (group: NodeGroup) => {
    const { path } = group.count.span.file
    if (args.includes('-f')) return operands.some(file => [path, dirName(path)].map(baseName).includes(baseName(file)))
    return group.kind === kind && isSelected(group)
  }
  return [{ count: toCount(count), matches }]
}
