/** A service with its replicas as nodes, or why it is none. */

import { noText, type PlacedText, placeOf } from '../../source/placed-text.ts'
import { joinPath } from '../../source/source-file.ts'
import { joinSegments, scanWord } from '../../syntax/shell/shell-words.ts'
import { entryOf } from '../../syntax/yaml/yaml-tree.ts'
import { cqlInWords } from '../cql-inside/cql-in-shell.ts'
import type { DeployedNode, NoNode } from '../deployment.ts'
import type { Container } from '../image/container.ts'
import { startContainer } from '../image/start-container.ts'
import { itemsOf } from './compose-files.ts'
import { type ComposeService, scalarOf, valuesOf } from './compose-service.ts'
import { textOf } from './compose-value.ts'
import type { FilesAround } from './files-around.ts'
import { type BuiltImage, builtImage } from './image-build.ts'
import type { ServiceInProject } from './service-in-project.ts'
import { mountsOf } from './service-mounts.ts'
import { networksOf } from './service-networks.ts'
import { listContainerPorts, reachOf } from './service-reach.ts'
import { variablesOfService, written } from './service-variables.ts'

export interface DeclaredService {
  readonly nodes: readonly DeployedNode[]
  readonly noNode?: NoNode
  /** CQL that its commands run. */
  readonly cql: readonly PlacedText[]
  readonly uses: readonly string[]
}

/** More replicas than anybody declares by hand. */
const mostReplicas = 200

export function declaredService(sources: FilesAround, given: ServiceInProject): DeclaredService {
  const { service } = given
  const base = containerOf(sources, given)
  if (!base) return { nodes: [], cql: [], uses: [] }
  const cql = [...cqlInWords([...(base.entryPoint ?? []), ...(base.command ?? [])]), ...startupCql(base)]
  const replicas = replicasOf(service)
  const { names, addresses } = networksOf(given)
  const nodes: DeployedNode[] = []
  const uses: string[] = []
  for (let index = 1; index <= replicas; index++) {
    const name = replicas === 1 ? service.name : `${service.name}-${index}`
    const ownName = name.toLowerCase()
    const started = startContainer({ ...base, path: `${service.span.file.path}/${name}`, ownName })
    if (!started) break
    if (started.kind === 'no-node')
      return { nodes: [], noNode: { name: service.name, span: service.span, why: started.why }, cql, uses }
    const { kind: _, uses: used, faults, ...files } = started
    uses.push(...used)
    const hostNames = [...new Set([...names, ownName])]
    const found = index === 1 ? { faults } : {}
    nodes.push({ name, span: service.span, ...files, addresses, hostNames, ...reachOf(given), ...found })
  }
  return { nodes, cql, uses }
}

/** Bitnami's image runs it once on the first node. */
function startupCql({ variables }: Container): readonly PlacedText[] {
  const value = variables.get('CASSANDRA_STARTUP_CQL')?.value ?? noText
  return value.text === '' ? [] : [value]
}

function replicasOf(service: ComposeService): number {
  const text = (scalarOf(service, 'deploy', 'replicas') ?? scalarOf(service, 'scale'))?.text
  return text !== undefined && /^\d{1,6}$/.test(text) ? Math.min(Number(text), mostReplicas) : 1
}

function containerOf(
  sources: FilesAround,
  { service, files, isSeed = false }: ServiceInProject,
): Container | undefined {
  const built = imageBuiltFor(sources, service)
  const stated = scalarOf(service, 'image')
  const image = built?.image ?? (stated && { value: stated.text, span: placeOf(stated) ?? service.span })
  if (!image) return undefined
  const { variables, mayBeElsewhere } = variablesOfService(sources, service, built?.variables ?? new Map())
  const [entryPoint, command] = [wordsOf(service, 'entrypoint'), wordsOf(service, 'command')]
  const { address } = networksOf({ service, files, linkedAs: [] })
  return {
    path: '',
    ownName: '',
    declaration: service.span,
    image,
    variables,
    variablesMayBeElsewhere: mayBeElsewhere,
    ports: listContainerPorts(service),
    isSeed,
    ...onlyGiven({ entryPoint: entryPoint ?? built?.entryPoint }),
    // An entry point of its own takes the image's command away.
    ...onlyGiven({ command: command ?? (entryPoint ? undefined : built?.command), address }),
    ...onlyGiven({ rewritten: built?.rewritten }),
    mounts: [...(built?.mounts ?? []), ...mountsOf(sources, service, files)],
  }
}

function onlyGiven<T extends object>(fields: T): { [K in keyof T]?: Exclude<T[K], undefined> } {
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined)) as never
}

/** A text is cut into words as a shell does it, and nothing in it is expanded; an empty value is none. */
export function wordsOf(service: ComposeService, key: 'entrypoint' | 'command'): readonly PlacedText[] | undefined {
  const value = valuesOf(service, key).at(-1)
  if (!value) return undefined
  const { node, of } = value
  if (node.kind === 'sequence') return itemsOf(node).map(item => textOf(item, of.environment) ?? noText)
  const text = textOf(node, of.environment)
  return text && composeWords(text)
}

/** As Compose cuts a command: it ends at the first sign that a shell would act on. */
export function composeWords(text: PlacedText): readonly PlacedText[] {
  const words: PlacedText[] = []
  const blank = /\s+/y
  for (let at = 0; at < text.text.length; ) {
    blank.lastIndex = at
    at += blank.exec(text.text)?.[0].length ?? 0
    if (at >= text.text.length || ';&|<>'.includes(text.text[at]!)) break
    const word = scanWord(text.text, at, 'compose')
    words.push(joinSegments(text, word.segments))
    at = word.end
  }
  return words
}

function imageBuiltFor(sources: FilesAround, service: ComposeService): BuiltImage | undefined {
  const value = valuesOf(service, 'build').at(-1)
  if (!value) return undefined
  const { node, of } = value
  const long = node.kind === 'mapping' ? node : undefined
  const text = (key: string) => textOf(long && entryOf(long, key)?.value, of.environment)?.text
  const context = joinPath(of.folder, (long ? text('context') : textOf(node, of.environment)?.text) ?? '.')
  const inline = long && entryOf(long, 'dockerfile_inline')?.value
  const path = joinPath(context, text('dockerfile') ?? 'Dockerfile')
  const dockerfile = inline ? undefined : sources.byPath.get(path)
  if (!dockerfile) return undefined
  const stated = long && entryOf(long, 'args')?.value
  const given = stated ? written(stated, of.environment) : []
  const known = given.flatMap(({ name, value: argument }) => (argument ? [[name.text, argument] as const] : []))
  const target = text('target')?.toLowerCase()
  return builtImage(sources, { dockerfile, context, arguments: new Map(known), ...(target ? { target } : {}) })
}
