/**
 * Recognizes edits of a deployment file that cannot affect a node: those of other services, objects, hosts and
 * variables that share the file. When in doubt, an edit is related.
 */
import type { Node } from '../../model/node/node.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import { baseName, type SourceFile } from '../../source/source-file.ts'
import { getSpanText } from '../../source/span.ts'
import { hasComposeStructure } from '../../syntax/deployment-candidates.ts'
import { controllerKinds, controlsNodes } from './controlling-objects.ts'
import { type FileEdit, outlineYamlFile } from './file-edits.ts'
import type { OutlinePart } from './outline.ts'

/** The nodes of both revisions, and the files of their deployments. */
export interface DeploymentContext {
  readonly nodes: readonly Node[]
  readonly files: readonly SourceFile[]
  /** All files of both revisions. */
  readonly workspaceFiles: readonly SourceFile[]
}

const subjectPattern = /cassandra|k8ssandra|scylla|wireguard|cqlsh|nodetool/i

export const mentionsSubject = (text: string): boolean => subjectPattern.test(text)

export function isUnrelatedEdit(edit: FileEdit, context: DeploymentContext): boolean {
  const [root, top] = edit.path as readonly [OutlinePart, ...OutlinePart[]]
  const { file } = root.span
  switch (edit.format) {
    case 'assignments':
      return baseName(file.path) === '.env' && isOtherComposeVariable(root, context)
    case 'inventory':
      return isOtherHost(root.key, top, context)
    case 'yaml': {
      if (!top) return root.key !== '' && isOtherObject(root, context)
      if (root.key !== '') return isOtherObject(root, context)
      if (root.children?.parts.some(({ key }) => key === 'services')) return isOtherComposePart(edit, context)
      if (isVariablesFile(file.path))
        return !isVariableUsed(
          top,
          context.files.map(({ text }) => text),
        )
      if (root.children?.isOrdered) return isOtherPlay(top, context)
      const hosts = edit.path.findLastIndex(({ key }) => key === 'hosts')
      return hosts > 0 && isOtherHost(edit.path[hosts - 1]!.key, edit.path[hosts + 1], context)
    }
    default:
      return false
  }
}

export function mentions(text: string, word: string): boolean {
  for (let index = text.indexOf(word); index >= 0 && word !== ''; index = text.indexOf(word, index + 1))
    if (!/\w/.test(text[index - 1] ?? '') && !/\w/.test(text[index + word.length] ?? '')) return true
  return false
}

export const isVariablesFile = (path: string): boolean => /(?:^|\/)(?:(?:group|host)_vars|vars|defaults)\//.test(path)

/** Returns whether a variable of `.env` reaches only other services, by interpolation or through `env_file`. */
function isOtherComposeVariable(variable: OutlinePart, context: DeploymentContext): boolean {
  const texts = context.files.map(file => removeOtherServices(file, context))
  return !texts.some(text => /[\s"'/[]\.env\b/.test(text)) && !isVariableUsed(variable, texts)
}

function removeOtherServices(file: SourceFile, context: DeploymentContext): string {
  const root = hasComposeStructure(file.text) ? outlineYamlFile(file).parts[0] : undefined
  const top = root?.children?.parts.find(({ key }) => key === 'services')
  if (!root || !top) return file.text
  return (
    (top.children?.parts ?? [])
      .filter(service => isOtherComposePart({ format: 'yaml', path: [root, top, service] }, context))
      .map(({ span }) => getSpanText(span))
      // A node may use an anchor that another service defines.
      .filter(text => !/\s&\w/.test(text))
      .reduce((rest, text) => rest.replace(text, ''), file.text)
  )
}

/** A variable may be used if its name suggests it, or if any file of a deployment refers to it in an expression. */
function isVariableUsed({ key }: OutlinePart, texts: readonly string[]): boolean {
  if (subjectPattern.test(key) || /^(?:ansible|compose|wg|jvm|java)_|heap|seed/i.test(key)) return true
  return texts.some(
    text => text.includes(key) && text.split('\n').some(line => mentions(line.replace(/^\w+[ \t]*[:=]/, ''), key)),
  )
}

function isOtherHost(group: string, host: OutlinePart | undefined, { nodes }: DeploymentContext): boolean {
  if (!host || group.includes(':') || /[[*]/.test(host.key) || subjectPattern.test(group)) return false
  const isNodeGroup = (node: Node) => node.deployed?.groups?.some(({ value }) => value === group)
  return !nodes.some(node => node.name === host.key || isNodeGroup(node))
}

export function isOtherPlay(play: OutlinePart, { nodes }: DeploymentContext): boolean {
  const hosts = play.children?.parts.find(({ key }) => key === 'hosts')
  const pattern = hosts && /^hosts:[ \t]*([\w-]+)$/.exec(getSpanText(hosts.span).trim())?.[1]
  if (pattern === undefined || pattern === 'all' || pattern === 'localhost' || subjectPattern.test(play.content))
    return false
  return !nodes.some(node => node.name === pattern || node.deployed?.groups?.some(({ value }) => value === pattern))
}

function declaresNode({ span }: OutlinePart, { nodes }: DeploymentContext): boolean {
  return nodes.some(node => {
    const { file, start } = resolveOrigin(node.span)
    return file.path === span.file.path && file.text === span.file.text && span.start <= start && start < span.end
  })
}

/** Returns whether a service or workload runs Cassandra, WireGuard or one of their tools, as opposed to a client. */
function runsSubject(part: OutlinePart): boolean {
  if (/^(?:image|build|command|entrypoint|args|extends)$/.test(part.key))
    return part.key === 'extends' || subjectPattern.test(part.content) || hasVariableImageName(part)
  return part.children?.parts.some(runsSubject) ?? false
}

/** A variable in the registry or the tag cannot turn an image into Cassandra. */
function hasVariableImageName({ key, span }: OutlinePart): boolean {
  if (key !== 'image') return false
  const reference = getSpanText(span).slice('image:'.length)
  return reference
    .slice(reference.lastIndexOf('/') + 1)
    .split(':')[0]!
    .includes('$')
}

/** Lists the names or paths on the host of the volumes that a service mounts. */
function listVolumeSources(service: OutlinePart): readonly string[] {
  const mounts = service.children?.parts.find(({ key }) => key === 'volumes')?.children?.parts ?? []
  return mounts.flatMap(({ span, children }) => {
    if (!children) return getSpanText(span).replace(/["']/g, '').split(':')[0]!
    const source = children.parts.find(({ key }) => key === 'source')
    return source ? getSpanText(source.span).replace(/["' ]/g, '').slice('source:'.length) : []
  })
}

/** Returns whether a service can change the files of a node, because it mounts one of its volumes. */
function sharesVolume(service: OutlinePart, nodeServices: readonly OutlinePart[]): boolean {
  const volumes = new Set(nodeServices.flatMap(listVolumeSources))
  const inherited = service.children?.parts.find(({ key }) => key === 'volumes_from')
  if (inherited && nodeServices.some(({ key }) => mentions(getSpanText(inherited.span), key))) return true
  // Files such as /etc/localtime and certificates are mounted into many services.
  return listVolumeSources(service).some(
    source => volumes.has(source) && (!source.includes('/') || /data/i.test(source)),
  )
}

function isOtherComposePart({ path, before, after }: FileEdit, context: DeploymentContext): boolean {
  // For an edit under `services: web: …`, `top` is `services` and `member` is `web`.
  const [root, top, member] = path
  if (top!.key === 'version' || top!.key.startsWith('x-'))
    return !context.files.some(({ text }) => text.includes('extends'))
  if (!member) return top!.key === 'volumes'

  // A service is related if it is a node, runs Cassandra or WireGuard, or takes part in an `extends`.
  const isRelated = (service: OutlinePart) =>
    declaresNode(service, context) ||
    runsSubject(service) ||
    context.nodes.some(({ name }) => name === service.key || name.replace(/-\d+$/, '') === service.key) ||
    context.files.some(
      ({ text }) =>
        text.includes(`extends: ${service.key}`) ||
        text.includes(`service: ${service.key}`) ||
        text.includes(`service:${service.key}`),
    )
  const services = root!.children!.parts.find(({ key }) => key === 'services')?.children?.parts ?? []
  if (top!.key === 'services') return !isRelated(member) && !sharesVolume(member, services.filter(isRelated))

  // Declaring a volume has no effect by itself. The services that mount it are compared.
  if (top!.key === 'volumes' && path.length === 3 && (!before || !after)) return true

  // Any other edit of a volume, network, config or secret is unrelated if no related service mentions its name.
  // Services join the network `default` without naming it.
  const isUsed = services.filter(isRelated).some(({ content }) => content.includes(member.key))
  return /^(?:volumes|networks|configs|secrets)$/.test(top!.key) && member.key !== 'default' && !isUsed
}

function isOtherObject(object: OutlinePart, context: DeploymentContext): boolean {
  const [kind = '', name = ''] = object.key.split(' ')
  if (declaresNode(object, context) || subjectPattern.test(object.key)) return false
  if (controllerKinds.has(kind) && controlsNodes(object, context.nodes)) return false
  const nodeObjects = context.nodes.map(node => node.name.replace(/-\d+$/, '').replace(/^.*\//, ''))
  if (nodeObjects.some(nodeObject => mentions(name, nodeObject))) return false
  if (/^(?:Deployment|DaemonSet|StatefulSet|ReplicaSet|Job|CronJob|Pod)$/.test(kind)) return !runsSubject(object)
  if (
    !/^(?:Service|Ingress|ConfigMap|Secret|HorizontalPodAutoscaler|ScaledObject|NetworkPolicy|PodDisruptionBudget|ServiceAccount)$/.test(
      kind,
    )
  )
    return false
  const text = getSpanText(object.span)
  if (kind === 'Service' && nodeObjects.some(nodeObject => mentions(text, nodeObject))) return false
  // The name counts as used if it occurs in a document that declares a node.
  return !context.nodes.some(node => {
    const { file, start } = resolveOrigin(node.span)
    const end = file.text.indexOf('\n---', start)
    return mentions(file.text.slice(file.text.lastIndexOf('\n---', start) + 1, end < 0 ? undefined : end), name)
  })
}
