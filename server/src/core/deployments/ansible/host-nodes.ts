/**
 * Builds a node from an inventory host: the files that plays write to the host, and the names and addresses that other
 * nodes reach it by.
 */
import { parseIpAddress } from '../../ip/ip-network.ts'
import { isSameRenderedFile, type RenderedFile } from '../../source/rendered-file.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { located } from '../../source/span.ts'
import type { DeployedNode } from '../deployment.ts'
import {
  type AnsibleHostScope,
  type AnsibleVariableReads,
  areVariableReadsUnchanged,
  createAnsibleHostContext,
} from './inventory/host-variables.ts'
import type { InventoryHost } from './inventory/inventory.ts'
import type { AnsibleVariableStore } from './inventory/variable-store.ts'
import type { AnsibleFileTask } from './plays/file-tasks.ts'
import { type AnsibleHostFile, findAnsibleCassandraVersion, renderAnsibleTaskFiles } from './plays/host-file.ts'
import type { AnsibleRepository } from './plays/roles.ts'

/**
 * Evaluation step budgets: for the templates of one host, which may refer to every other host, and for all hosts of an
 * inventory together.
 */
const computeHostStepLimit = (hostCount: number) => 30_000 + 3000 * hostCount
const maxInventorySteps = 12_000_000

interface CacheEntry<T> {
  readonly value: T
  readonly reads: AnsibleVariableReads
  readonly fileReads: ReadonlyMap<string, SourceFile | undefined>
  readonly task: AnsibleFileTask
}

export interface AnsibleHostContext {
  readonly store: AnsibleVariableStore
  readonly host: InventoryHost
  readonly playHosts: readonly InventoryHost[]
  readonly repository: AnsibleRepository
}

/**
 * Builds the node for a host from the file tasks of each playbook. Returns undefined if no task writes a cassandra.yaml
 * to the host. Playbooks that write a cassandra.yaml are alternatives, and the last one wins.
 */
export function buildAnsibleHostNode(
  context: AnsibleHostContext,
  tasksByPlaybook: readonly (readonly AnsibleFileTask[])[],
): DeployedNode | undefined {
  const { store, host, repository } = context
  const key = `${host.name} of ${store.path}`
  let files: readonly TaskOutput[] = []
  for (const [i, tasks] of tasksByPlaybook.entries()) {
    const playbookFiles = renderPlaybookFiles(context, tasks, i)
    const writesCassandraYaml = playbookFiles.some(({ target }) => target.kind === 'yaml')
    files = [
      ...(writesCassandraYaml ? files.filter(({ target }) => target.kind === 'wireguard') : files),
      ...playbookFiles,
    ]
  }
  const yamlTask = files.find(({ target }) => target.kind === 'yaml')?.task
  if (!yamlTask) return undefined
  const facts = computeForHost<HostFacts>(context, { key: 'facts', task: yamlTask }, (scope, _, previous) =>
    reuseUnchangedFacts(readHostFacts(scope), previous),
  )
  const renderedFiles = files.flatMap(({ target, file }) => (file ? [{ kind: target.kind, file }] : []))
  const inputs = [host.span, facts, ...renderedFiles.map(({ file }) => file), ...host.groups.map(({ span }) => span)]
  return repository.cache.getOrCompute(`node ${key}`, inputs, () => createNode(host, facts, renderedFiles))
}

type TaskOutput = AnsibleHostFile & { readonly task: AnsibleFileTask }

/** Renders the files that one playbook writes to the host. Of several files with the same name, the last one wins. */
function renderPlaybookFiles(
  context: AnsibleHostContext,
  tasks: readonly AnsibleFileTask[],
  playbookIndex: number,
): readonly TaskOutput[] {
  const { byPath, templates } = context.repository
  const files = new Map<string, TaskOutput>()
  for (const [i, task] of tasks.entries()) {
    const slot = { key: `file ${i} of playbook ${playbookIndex}`, task }
    const taskFiles = computeForHost<readonly AnsibleHostFile[]>(context, slot, (scope, fileReads, previous) =>
      reuseUnchangedFiles(renderAnsibleTaskFiles(task, scope, { byPath, templates, fileReads }), previous),
    )
    for (const file of taskFiles) files.set(file.target.name, { ...file, task })
  }
  return [...files.values()]
}

type NodeFile = { readonly kind: AnsibleHostFile['target']['kind']; readonly file: RenderedFile }

function createNode(host: InventoryHost, facts: HostFacts, renderedFiles: readonly NodeFile[]): DeployedNode {
  const getFiles = (kind: NodeFile['kind']) =>
    renderedFiles.filter(nodeFile => nodeFile.kind === kind).map(({ file }) => file)
  const template = getFiles('yaml')[0]?.segments[0]?.origins[0].file.path
  const optionalField = <K extends string>(name: K, [file]: readonly RenderedFile[]) =>
    (file ? { [name]: file } : {}) as { readonly [N in K]?: RenderedFile }
  return {
    name: host.name,
    span: host.span,
    ...facts,
    ...(template === undefined ? {} : { settingsLocation: { kind: 'file', path: template } }),
    groups: host.groups.flatMap(({ name, span }) => (span ? [located(name, span)] : [])),
    ...optionalField('cassandraYaml', getFiles('yaml')),
    ...optionalField('rackdc', getFiles('rackdc')),
    ...optionalField('topology', getFiles('topology')),
    ...optionalField('environmentScript', getFiles('environment')),
    jvmOptions: getFiles('jvm-options'),
    wireguard: getFiles('wireguard'),
  }
}

type HostFacts = Pick<DeployedNode, 'version' | 'addresses' | 'hostNames'>

function readHostFacts(scope: AnsibleHostScope): HostFacts {
  const context = createAnsibleHostContext(scope)
  const { name, span } = scope.host
  const ansibleHost = context.lookup('ansible_host')
  const version = findAnsibleCassandraVersion(context)
  const names = [name, name.split('.')[0]!, ansibleHost.kind === 'text' ? ansibleHost.text : name]
  const isAddress = (candidate: string) => parseIpAddress(candidate) !== undefined
  return {
    ...(version ? { version: located(version.text, version.span ?? span) } : {}),
    addresses: [...new Set(names.filter(isAddress))],
    hostNames: [...new Set(names.filter(candidate => !isAddress(candidate)).map(candidate => candidate.toLowerCase()))],
  }
}

/** Reuses the cached value while the task, and every variable and file that it read, are unchanged. */
function computeForHost<T>(
  { store, host, playHosts, repository }: AnsibleHostContext,
  { key, task }: { readonly key: string; readonly task: AnsibleFileTask },
  make: (scope: AnsibleHostScope, fileReads: Map<string, SourceFile | undefined>, previous: T | undefined) => T,
): T {
  const { play } = task
  const isValid = (cached: CacheEntry<T>) =>
    isSameTask(cached.task, task) &&
    areVariableReadsUnchanged(cached.reads, { store, host, play }) &&
    [...cached.fileReads].every(([path, file]) => repository.byPath.get(path) === file)
  const compute = (outdated: CacheEntry<T> | undefined): CacheEntry<T> => {
    const reads: AnsibleVariableReads = { local: new Map(), crossHost: new Map() }
    const fileReads = new Map<string, SourceFile | undefined>()
    const steps = Math.min(
      computeHostStepLimit(store.inventory.hosts.size),
      Math.ceil(maxInventorySteps / store.inventory.hosts.size),
    )
    const value = make({ store, host, play, playHosts, reads, budget: { steps, depth: 0 } }, fileReads, outdated?.value)
    return { value, reads, fileReads, task }
  }
  return repository.cache.getOrCompute(`${key} for ${host.name} of ${store.path}`, [], compute, isValid).value
}

const isSameTask = (a: AnsibleFileTask, b: AnsibleFileTask): boolean =>
  a === b ||
  (a.src === b.src &&
    a.dest === b.dest &&
    a.items === b.items &&
    a.when.length === b.when.length &&
    a.when.every((condition, i) => condition === b.when[i]) &&
    a.folders.join() === b.folders.join())

/**
 * Reuses the previous object for each file that rendered identically, so that the file is not parsed or checked again.
 */
function reuseUnchangedFiles(
  current: readonly AnsibleHostFile[],
  previous: readonly AnsibleHostFile[] = [],
): readonly AnsibleHostFile[] {
  return current.map((hostFile, i) => {
    const old = previous[i]
    return hostFile.file && old?.file && isSameRenderedFile(hostFile.file, old.file) ? old : hostFile
  })
}

function reuseUnchangedFacts(current: HostFacts, previous: HostFacts | undefined): HostFacts {
  const isSame =
    previous?.version?.value === current.version?.value &&
    previous?.version?.span === current.version?.span &&
    previous?.addresses?.join() === current.addresses?.join() &&
    previous?.hostNames?.join() === current.hostNames?.join()
  return isSame && previous ? previous : current
}
