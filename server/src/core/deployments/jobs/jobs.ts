/**
 * Lists what the YAML files of a deployment run besides the nodes: Ansible tasks, and containers of Compose and
 * Kubernetes.
 */

import { memoize } from '../../cache/memoize.ts'
import { createComputedMappedText, type MappedText } from '../../source/mapped-text.ts'
import { stripTemplateSuffix } from '../../source/placeholder.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { type Located, located, type Span } from '../../source/span.ts'
import { formatCronTaskSchedule } from '../../syntax/crontab.ts'
import { hasComposeStructure } from '../../syntax/deployment-candidates.ts'
import { toMappedScalar } from '../../syntax/yaml/mapped-scalar.ts'
import { parseKubernetesYaml, splitYamlDocuments } from '../../syntax/yaml/tool-yaml.ts'
import type { YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import { toJinjaOutputString } from '../ansible/jinja/evaluation.ts'
import { taskListKeywords } from '../ansible/plays/keywords.ts'
import { isNeverRun, listYamlItems, parseTaskArguments } from '../ansible/plays/tasks.ts'
import {
  findManifestField,
  findManifestMapping,
  readKubernetesListField,
  readManifestBoolean,
  readManifestString,
} from '../kubernetes/resource-fields.ts'

export interface Job {
  /** The Ansible module without its collection, `role`, `service` for Compose, or the kind of a Kubernetes object. */
  readonly kind: string
  readonly isTask: boolean
  /** The image of a container, or the name of a role. */
  readonly program: string
  /** The words of a command, or the arguments of a module. A string is not split. */
  readonly words: readonly MappedText[]
  /** The task deletes what it names, with `state: absent`. */
  readonly isRemoval: boolean
  /** The field that keeps it from running, such as `suspend` of a CronJob. */
  readonly disabledBy: Span | undefined
  readonly span: Span
  /** The cron schedule of a CronJob or a cron task. */
  readonly schedule?: string | undefined
  /** The mapping of a container. */
  readonly definition?: YamlNode
}

/** Returns none of the documents that have a syntax error. */
export const parseYamlRoots = memoize((file: SourceFile): readonly YamlNode[] =>
  /\.ya?ml$/i.test(file.path) || isReaperTemplate(file)
    ? splitYamlDocuments(file.text).flatMap(range => {
        const { root, problem } = parseKubernetesYaml(file, range)
        return root && !problem ? root : []
      })
    : [],
)

/** Reaper's own file is usually installed from a template, whose schedule is literal. */
const isReaperTemplate = ({ path, text }: SourceFile): boolean =>
  /\.ya?ml$/i.test(stripTemplateSuffix(path)) && /^repairIntensity:/m.test(text)

export const listJobs = memoize((file: SourceFile): readonly Job[] =>
  parseYamlRoots(file).flatMap(root => {
    if (root.kind === 'sequence') return listTasks(root)
    if (findManifestField(root, 'apiVersion')) return listContainers(root)
    const services = hasComposeStructure(file.text) ? findManifestMapping(root, 'services') : undefined
    return (services?.entries ?? []).flatMap(({ key, value }) =>
      value ? readContainer('service', value, key.span) : [],
    )
  }),
)

const listWords = (nodes: readonly (YamlNode | undefined)[]): readonly MappedText[] =>
  nodes.flatMap(listYamlItems).flatMap(item => (item.kind === 'scalar' ? toMappedScalar(item) : []))

function readContainer(kind: string, container: YamlNode, span: Span, disabledBy?: Span): Job {
  const program = readManifestString(container, 'image')?.value ?? ''
  const words = listWords(['entrypoint', 'command', 'args'].map(key => findManifestField(container, key)))
  return { kind, isTask: false, program, words, isRemoval: false, disabledBy, span, definition: container }
}

/** Reads a variable of a container as it is written. One from a Secret or a ConfigMap has the value `?`. */
export function readJobVariable({ definition }: Job, name: string): Located<string> | undefined {
  const variables = findManifestField(definition, 'environment') ?? findManifestField(definition, 'env')
  if (variables?.kind !== 'sequence') return readManifestString(variables, name)
  return listYamlItems(variables).flatMap(item => {
    if (item.kind === 'scalar')
      return item.text.startsWith(`${name}=`) ? located(item.text.slice(name.length + 1), item.span) : []
    if (readManifestString(item, 'name')?.value !== name) return []
    return readManifestString(item, 'value') ?? located('?', item.span)
  })[0]
}

function listContainers(root: YamlNode): readonly Job[] {
  const [kind, name] = [readManifestString(root, 'kind'), readManifestString(root, 'metadata', 'name')]
  if (!kind || !name) return []
  const spec = findManifestField(root, 'spec')
  const owner = findManifestField(spec, 'jobTemplate', 'spec') ?? spec
  const pod =
    findManifestField(owner, 'template', 'spec') ?? findManifestField(owner, 'podTemplateSpec', 'spec') ?? spec
  const replicas = readManifestString(spec, 'replicas')
  const suspension = readManifestBoolean(spec, 'suspend') ? findManifestField(spec, 'suspend') : undefined
  const disabledBy = (replicas?.value === '0' ? replicas : suspension)?.span
  const schedule = kind.value === 'CronJob' ? (readManifestString(spec, 'schedule')?.value ?? '') : undefined
  return ['initContainers', 'containers']
    .flatMap(key => readKubernetesListField(pod, key))
    .map(container => ({ ...readContainer(kind.value, container, name.span, disabledBy), schedule }))
}

const jobModules: ReadonlySet<string> = new Set(['shell', 'command', 'raw', 'file'])

function listTasks(list: YamlNode | undefined): readonly Job[] {
  return listYamlItems(list).flatMap(task => {
    if (task.kind !== 'mapping' || isNeverRun(task)) return []
    const items = ['loop', 'with_items'].map(key => findManifestField(task, key))
    return task.entries.flatMap(({ key, value }) => {
      const module = key.text.split('.').at(-1)!
      if (taskListKeywords.has(key.text)) return listTasks(value)
      if (key.text === 'roles') return listYamlItems(value).map(readRole)
      if (value && module === 'cron') return readCronTask(value, items)
      return value && jobModules.has(module) ? readTask(module, value, items) : []
    })
  })
}

function readRole(role: YamlNode): Job {
  const program = (readManifestString(role) ?? readManifestString(role, 'role'))?.value ?? ''
  return { kind: 'role', isTask: true, program, words: [], isRemoval: false, disabledBy: undefined, span: role.span }
}

function readTask(kind: string, args: YamlNode, items: readonly (YamlNode | undefined)[]): Job {
  const named = ['cmd', 'argv', 'job', 'path', 'dest'].map(key => findManifestField(args, key))
  const words = listWords(args.kind === 'scalar' ? [args] : named)
  const state = readManifestString(args, 'state')
  const isRemoval = state?.value === 'absent' || (args.kind === 'scalar' && args.text.includes('state=absent'))
  const disabled = readManifestBoolean(args, 'disabled') ? findManifestField(args, 'disabled') : undefined
  const isLoopItem = words.length === 1 && /^\{\{ ?item ?\}\}$/.test(words[0]!.text)
  return {
    kind,
    isTask: true,
    program: '',
    words: isLoopItem ? listWords(items) : words,
    isRemoval,
    disabledBy: (isRemoval ? (state ?? args) : disabled)?.span,
    span: (named.find(node => node) ?? args).span,
  }
}

function readCronTask(args: YamlNode, items: readonly (YamlNode | undefined)[]): Job {
  const values = new Map(parseTaskArguments(args))
  const read = (name: string) => {
    const value = values.get(name)
    return value && (value.kind === 'template' ? value.text : (toJinjaOutputString(value)?.text ?? '?'))
  }
  const task = readTask('cron', args, items)
  const words = args.kind === 'scalar' ? [createComputedMappedText(read('job') ?? '', args.span)] : task.words
  return { ...task, words, schedule: formatCronTaskSchedule(read) }
}
