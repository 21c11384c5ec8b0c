/** Hosts of an inventory as nodes: the files that plays write for each, and how others reach it. */
import { readAddress } from '../../ip/ip-network.ts'
import { isSameRendered, type RenderedFile } from '../../source/rendered-file.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { located } from '../../source/span.ts'
import type { DeployedNode } from '../deployment.ts'
import { evaluationOf, type HostView, isUnchanged, type Reads } from './inventory/host-variables.ts'
import type { InventoryHost } from './inventory/inventory.ts'
import type { Site } from './inventory/site.ts'
import { filesOfTask, type HostFile, releaseOf } from './plays/host-file.ts'
import type { Repository } from './plays/roles.ts'
import type { WrittenFile } from './plays/written-files.ts'

/** Steps for the templates of one host, which may speak of every other, and of all hosts of an inventory together. */
const stepsOfHost = (hosts: number) => 30_000 + 3000 * hosts
const stepsOfAll = 12_000_000

interface Made<T> {
  readonly value: T
  readonly reads: Reads
  readonly looked: ReadonlyMap<string, SourceFile | undefined>
  readonly written: WrittenFile
}

export interface HostQuestion {
  readonly site: Site
  readonly host: InventoryHost
  readonly playHosts: readonly InventoryHost[]
  readonly repository: Repository
}

/**
 * The node that a host becomes, from what each playbook writes; undefined where nobody writes a cassandra.yaml for it.
 * Playbooks that do are alternatives: the last one counts.
 */
export function nodeOfHost(
  question: HostQuestion,
  playbooks: readonly (readonly WrittenFile[])[],
): DeployedNode | undefined {
  const { site, host, repository } = question
  const key = `${host.name} of ${site.path}`
  let files: readonly WrittenHostFile[] = []
  for (const [i, written] of playbooks.entries()) {
    const own = filesOfPlaybook(question, written, i)
    const isWhole = own.some(({ target }) => target.kind === 'yaml')
    files = [...(isWhole ? files.filter(({ target }) => target.kind === 'wireguard') : files), ...own]
  }
  const ofYaml = files.find(({ target }) => target.kind === 'yaml')?.written
  if (!ofYaml) return undefined
  const facts = computeForHost<HostFacts>(question, { key: 'facts', written: ofYaml }, (view, _, before) =>
    settledFacts(factsOf(view), before),
  )
  const all = files.flatMap(({ target, file }) => (file ? [{ kind: target.kind, file }] : []))
  const inputs = [host.span, facts, ...all.map(({ file }) => file), ...host.groups.map(({ span }) => span)]
  return repository.cache.getOrCompute(`node ${key}`, inputs, () => nodeOf(host, facts, all))
}

type WrittenHostFile = HostFile & { readonly written: WrittenFile }

/** The last of each name. */
function filesOfPlaybook(
  question: HostQuestion,
  written: readonly WrittenFile[],
  at: number,
): readonly WrittenHostFile[] {
  const { byPath, templates } = question.repository
  const files = new Map<string, WrittenHostFile>()
  for (const [i, one] of written.entries()) {
    const source = { key: `file ${i} of playbook ${at}`, written: one }
    const made = computeForHost<readonly HostFile[]>(question, source, (view, looked, before) =>
      settledFiles(filesOfTask(one, view, { byPath, templates, looked }), before),
    )
    for (const file of made) files.set(file.target.name, { ...file, written: one })
  }
  return [...files.values()]
}

type FileOfKind = { readonly kind: HostFile['target']['kind']; readonly file: RenderedFile }

function nodeOf(host: InventoryHost, facts: HostFacts, all: readonly FileOfKind[]): DeployedNode {
  const of = (kind: FileOfKind['kind']) => all.filter(one => one.kind === kind).map(({ file }) => file)
  const template = of('yaml')[0]?.pieces[0]?.from[0].file.path
  const one = <K extends string>(name: K, [file]: readonly RenderedFile[]) =>
    (file ? { [name]: file } : {}) as { readonly [N in K]?: RenderedFile }
  return {
    name: host.name,
    span: host.span,
    ...facts,
    ...(template === undefined ? {} : { settingsHome: { kind: 'file', path: template } }),
    groups: host.groups.flatMap(({ name, span }) => (span ? [located(name, span)] : [])),
    ...one('cassandraYaml', of('yaml')),
    ...one('rackdc', of('rackdc')),
    ...one('topology', of('topology')),
    ...one('environmentScript', of('environment')),
    jvmOptions: of('jvm-options'),
    wireguard: of('wireguard'),
  }
}

type HostFacts = Pick<DeployedNode, 'release' | 'addresses' | 'hostNames'>

function factsOf(view: HostView): HostFacts {
  const evaluation = evaluationOf(view)
  const { name, span } = view.host
  const reached = evaluation.lookup('ansible_host')
  const release = releaseOf(evaluation)
  const names = [name, name.split('.')[0]!, reached.kind === 'text' ? reached.text : name]
  const isAddress = (one: string) => readAddress(one) !== undefined
  return {
    ...(release ? { release: located(release.text, release.at ?? span) } : {}),
    addresses: [...new Set(names.filter(isAddress))],
    hostNames: [...new Set(names.filter(one => !isAddress(one)).map(one => one.toLowerCase()))],
  }
}

/** Reuses the cached value while the task, and every variable and file that it read, are unchanged. */
function computeForHost<T>(
  { site, host, playHosts, repository }: HostQuestion,
  { key, written }: { readonly key: string; readonly written: WrittenFile },
  make: (view: HostView, looked: Map<string, SourceFile | undefined>, before: T | undefined) => T,
): T {
  const { play } = written
  const isValid = (cached: Made<T>) =>
    isSameTask(cached.written, written) &&
    isUnchanged(cached.reads, { site, host, play }) &&
    [...cached.looked].every(([path, file]) => repository.byPath.get(path) === file)
  const compute = (outdated: Made<T> | undefined): Made<T> => {
    const reads: Reads = { own: new Map(), ofAll: new Map() }
    const looked = new Map<string, SourceFile | undefined>()
    const steps = Math.min(stepsOfHost(site.inventory.hosts.size), Math.ceil(stepsOfAll / site.inventory.hosts.size))
    const value = make({ site, host, play, playHosts, reads, budget: { steps, depth: 0 } }, looked, outdated?.value)
    return { value, reads, looked, written }
  }
  return repository.cache.getOrCompute(`${key} for ${host.name} of ${site.path}`, [], compute, isValid).value
}

const isSameTask = (a: WrittenFile, b: WrittenFile): boolean =>
  a === b ||
  (a.from === b.from &&
    a.to === b.to &&
    a.items === b.items &&
    a.when.length === b.when.length &&
    a.when.every((condition, i) => condition === b.when[i]) &&
    a.folders.join() === b.folders.join())

/** What came out the same stays the same object, so that nothing is parsed or judged again. */
function settledFiles(now: readonly HostFile[], before: readonly HostFile[] = []): readonly HostFile[] {
  return now.map((one, i) => {
    const old = before[i]
    return one.file && old?.file && isSameRendered(one.file, old.file) ? old : one
  })
}

function settledFacts(now: HostFacts, before: HostFacts | undefined): HostFacts {
  const isSame =
    before?.release?.value === now.release?.value &&
    before?.release?.span === now.release?.span &&
    before?.addresses?.join() === now.addresses?.join() &&
    before?.hostNames?.join() === now.hostNames?.join()
  return isSame && before ? before : now
}
