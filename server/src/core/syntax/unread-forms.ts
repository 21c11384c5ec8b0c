/**
 * Recognizes files that declare Cassandra nodes or WireGuard interfaces in a form that Foretell does not read, so that
 * they can be listed as not analyzed.
 *
 * A mention is not enough. Applications name Cassandra in their own deployments, and those files must not be listed.
 */

import { memoize } from '../cache/memoize.ts'
import { findMappedSpan, mapWholeFile } from '../source/mapped-text.ts'
import { type Aspect, allAspects, nodeAspects } from '../source/not-analyzed.ts'
import type { SourceFile } from '../source/source-file.ts'
import { parseShellCommands } from './shell/shell-commands.ts'
import { splitYamlDocuments } from './yaml/yaml-stream.ts'

/** Where nodes run. Containers outside of Kubernetes count as hosts. */
export type Platform = 'hosts' | 'kubernetes'

export interface UnreadForm {
  /** What the file declares, in a sentence. */
  readonly reason: string
  readonly affects: readonly Aspect[]
  /** Undefined if the nodes can be anywhere. */
  readonly platform: Platform | undefined
  readonly offset: number
  readonly startsNodes: boolean
}

interface FormDetector {
  readonly path: RegExp
  readonly reason: string
  /** Absent if the form sets up Cassandra nodes. */
  readonly affects?: readonly Aspect[]
  readonly platform?: Platform
  /** Returns the offset of the declaration, or -1. Comment lines in the text are blanked. */
  readonly find: (file: SourceFile) => number
}

const search =
  (pattern: RegExp) =>
  ({ text }: SourceFile): number =>
    text.search(pattern)

const doesNotRead = (form: string, subject = 'Cassandra') =>
  `It sets up ${subject} with ${form}, which Foretell does not read.`
export const helmAdvice = 'To check it, run `helm template … | foretell check -`.'
const templateReason = `${doesNotRead('a template of a Compose file or manifest')} Check the rendered file instead.`

const databasePattern = /cassandra|scylla|k8ssandra/i
const yamlPath = /\.ya?ml$/i

/** Forms with file names that no reader uses. */
const foreignDetectors: readonly FormDetector[] = [
  { path: /\.(?:tf|tofu)$/i, reason: doesNotRead('Terraform'), find: findTerraformBlock },
  {
    path: /\.nomad(?:\.hcl)?$/i,
    reason: doesNotRead('Nomad'),
    platform: 'hosts',
    find: search(/\bimage[ \t]*=[ \t]*"(?:[\w.:-]{1,99}\/){0,3}(?:cassandra|scylla)[":@]/),
  },
  {
    path: /\.pp$/i,
    platform: 'hosts',
    reason: doesNotRead('Puppet'),
    find: search(
      /\b(?:class|include|contain|package|service)[\s{'":]{1,20}cassandra(?:::[\w:]{1,99})?(?![\w-])|\bcassandra\.yaml/,
    ),
  },
  {
    path: /\.sls$/i,
    reason: doesNotRead('Salt'),
    platform: 'hosts',
    find: search(
      /\bcassandra\.yaml|^cassandra[\w-]{0,40}:\s{1,99}(?:(?:pkg|service)\.|(?:cluster_name|seeds|config|version):)/m,
    ),
  },
  {
    path: /\.nix$/i,
    reason: doesNotRead('Nix'),
    platform: 'hosts',
    find: search(/\bservices\.cassandra\b|\bcassandra[ \t]*=[ \t]*\{\s{0,99}enable\b/),
  },
  {
    path: /\.nix$/i,
    reason: doesNotRead('Nix', 'WireGuard'),
    affects: ['network'],
    find: search(/\bnetworking\.(?:wireguard|wg-quick)\b/),
  },
  {
    path: /(?:^|\/)(?:recipes|attributes)\/[^/]{1,99}\.rb$/,
    reason: doesNotRead('Chef'),
    platform: 'hosts',
    find: search(/\bcassandra\.yaml|\b(?:include_recipe|package|service)[ (]{1,3}['"]cassandra(?:-dse)?['":]/),
  },
  { path: /\.ya?ml\.(?:jinja2?|epp|tftpl|in)$/i, reason: templateReason, find: findTemplatedServer },
  {
    path: /(?:^|\/)(?:GNUm|[Mm])akefile$|\.mk$/,
    reason: doesNotRead('a script'),
    platform: 'hosts',
    find: findStartCommand,
  },
]

/** Forms with file names that the readers use too. */
const sharedDetectors: readonly FormDetector[] = [
  {
    path: yamlPath,
    reason: `${doesNotRead('a Helm template')} ${helmAdvice}`,
    platform: 'kubernetes',
    find: findHelmWorkload,
  },
  { path: /\.(?:j2|erb|tmpl|tpl|template)$/i, reason: templateReason, find: findTemplatedServer },
  {
    path: yamlPath,
    reason: `${doesNotRead('a tool for Helm')} ${helmAdvice}`,
    platform: 'kubernetes',
    find: findHelmRelease,
  },
  {
    path: yamlPath,
    reason: `${doesNotRead('a Helm task of Ansible')} ${helmAdvice}`,
    platform: 'kubernetes',
    find: findHelmTask,
  },
  {
    path: yamlPath,
    reason: `${doesNotRead('values for the Helm chart incubator/cassandra')} ${helmAdvice}`,
    platform: 'kubernetes',
    find: search(/^ +seed_size:/m),
  },
  {
    path: yamlPath,
    reason: doesNotRead('Puppet'),
    platform: 'hosts',
    find: search(/^cassandra::(?:settings|cluster_name|seeds|dc|rack)\b/m),
  },
  {
    path: yamlPath,
    reason: 'It embeds a WireGuard tunnel of netplan. Foretell reads only files that start with the `network` key.',
    affects: ['network'],
    find: search(/ mode: ["']?wireguard\b/),
  },
  { path: /\.(?:sh|bash)$/i, reason: doesNotRead('a script'), platform: 'hosts', find: findStartCommand },
  {
    path: /(?:^|\/)(?:GNUm|[Mm])akefile$|\.(?:mk|sh|bash|ya?ml)$/,
    reason: `Foretell does not apply the values and the chart version of this Helm command. ${helmAdvice}`,
    platform: 'kubernetes',
    find: findHelmCommand,
  },
]

/** Returns whether a file is read only because it may be such a declaration. */
export function isUnreadFormCandidate(path: string): boolean {
  return foreignDetectors.some(detector => detector.path.test(path))
}

export const detectUnreadForm: (file: SourceFile) => UnreadForm | undefined = memoize(({ path, text }) => {
  const detectors = [...foreignDetectors, ...sharedDetectors].filter(detector => detector.path.test(path))
  if (detectors.length === 0) return undefined
  if (!databasePattern.test(path) && !/cassandra|scylla|k8ssandra|wireguard|wg-quick|\bccm\b/i.test(text))
    return undefined
  const code = { path, text: text.replace(/^[ \t]*(?:#|\/\/).*/gm, comment => ' '.repeat(comment.length)) }
  for (const { reason, affects, platform, find } of detectors) {
    const offset = find(code)
    if (offset < 0) continue
    const addsOnlyNodes = find === findStartCommand && isPlainStartScript(code)
    return {
      reason,
      affects: affects ?? (addsOnlyNodes ? addedNodeAspects : listScriptAspects(code.text)),
      platform,
      offset,
      startsNodes: affects?.includes('membership') ?? true,
    }
  }
  return undefined
})

const addedNodeAspects: readonly Aspect[] = ['membership', 'locations', 'network', 'settings']
const cqlSignPattern = /cqlsh|\.cql|keyspace|replication|schema|migrat|init.?db/i

/** Takes what is known of something that sets up nodes: its text, or else its path. */
export const listScriptAspects = (text: string): readonly Aspect[] =>
  cqlSignPattern.test(text) ? allAspects : nodeAspects

/**
 * Checks for a script that starts one node for each call, and shows no sign of CQL, logins or files of its own. With
 * fixed names, it may start fewer nodes than the replication suggests.
 */
function isPlainStartScript(file: SourceFile): boolean {
  if (cqlSignPattern.test(file.text) || /auth|password|bitnami|consistency|scylla|dse-|\bccm\b|\.yaml/i.test(file.text))
    return false
  return /--name[ =]["']?[\w-]{0,40}\$\{?\d/.test(file.text)
}

/** Resource types that run something, as opposed to networks, DNS records and permissions. */
const computeResourcePattern =
  /(?:instance(?:_template|_group_manager|_request)?|virtual_machine(?:_scale_set)?|droplet|server|launch_(?:template|configuration)|autoscaling_group|container|helm_release|stateful_set|task_definition|manifest|libvirt_domain|vm|vm_qemu|cassandra_(?:cluster|datacenter|keyspace))(?:_v\d)?$/
/** Managed services that only speak Cassandra's protocol, storage, and other databases. */
const managedServicePattern =
  /^(?:aws_keyspaces|azurerm_cosmosdb_cassandra_keyspace|astra)|_(?:(?:object|file)?sto(?:rage|re)|db|rds|docdb|redis|(?:my|ms|postgre)?sql|mariadb|transfer)_/
/** The attributes that say what a resource is. Others, such as environment variables, say what it connects to. */
const identityAttributePattern = /^[ \t]*(?:name|Name|hostname|image|chart|source|role|Role|user_data)[ \t]*=.{0,200}/gm
const clientNamePattern = /client|bastion|app\b|driver|loader|stress|security|firewall|\bsg\b|iam|dns/i

function findTerraformBlock({ path, text }: SourceFile): number {
  const headers = [...text.matchAll(/^(?:resource[ \t]+"([\w-]{1,99})"|module)[ \t]+"([\w-]{1,99})"/gm)]
  const header = headers.find(({ 1: type, 2: name = '', index }, position) => {
    if (type !== undefined && (!computeResourcePattern.test(type) || managedServicePattern.test(type))) return false
    if (clientNamePattern.test(name.replaceAll('_', ' '))) return false
    const attributes = text.slice(index, headers[position + 1]?.index).match(identityAttributePattern) ?? []
    const identity = attributes.filter(line => !/=[ \t]*"[A-Z_]+"/.test(line))
    return [type ?? '', name, type === undefined ? '' : path, ...identity].some(part => databasePattern.test(part))
  })
  return header?.index ?? -1
}

function findHelmWorkload({ path, text }: SourceFile): number {
  const isTemplate = `/${path}`.includes('/templates/') && text.includes('{{')
  if (!isTemplate || !/\.(?:Values|Release|Chart)\b|\b(?:include|template) "/.test(text)) return -1
  return findTemplatedServer({ path, text })
}

/** Finds a server in a Compose file or manifest that cannot be parsed until it is rendered. */
function findTemplatedServer({ path, text }: SourceFile): number {
  const operatorResource = text.search(
    /^kind:[ \t]*(?:CassandraDatacenter|K8ssandraCluster|CassandraCluster|ScyllaCluster)/m,
  )
  if (operatorResource >= 0) return operatorResource
  const services = text.search(/^services:/m)
  // If the image is a variable, the name of the service may still tell.
  const namesServer = (line: string) =>
    (line.includes('image:') || (services >= 0 && /^ {1,4}cassandra[^:]{0,40}:\s{0,9}$/.test(line))) &&
    databasePattern.test(line) &&
    !/exporter|reaper|medusa|web|client/i.test(line)
  const isServer =
    text.split('\n').some(namesServer) ||
    /\bCASSANDRA_(?:SEEDS|NUM_TOKENS)\b/.test(text) ||
    (databasePattern.test(path) && /^kind:[ \t]*StatefulSet/m.test(text))
  return isServer ? Math.max(services, text.search(/^kind:[ \t]*(?:StatefulSet|Deployment|DaemonSet)/m)) : -1
}

/** Returns the offset of a `chart` key that names a database, or -1. */
export const findDatabaseChart = (text: string): number =>
  text.search(/^[ \t-]{1,40}chart:[ \t]*["']?(?:[\w.:/-]{1,200}\/)?(?:cassandra|k8ssandra|scylla)["']?[ \t\r]*$/m)

/** Finds a chart in a helmfile, an ApplicationSet or the like. Applications and HelmReleases have a reader. */
function findHelmRelease({ text }: SourceFile): number {
  for (const { start, end } of splitYamlDocuments(text)) {
    const document = text.slice(start, end)
    const offset = /^kind:[ \t]*["']?(?:Application|HelmRelease)\b/m.test(document) ? -1 : findDatabaseChart(document)
    if (offset >= 0) return start + offset
  }
  return -1
}

const databaseChartPattern = /(?:^|\/)(?:cassandra|k8ssandra|scylla)(?:-[\d.]{1,20}tgz|[:@/][\d.]{0,20})?$/

/** Finds the `chart_ref` of a database, or a variable that holds one. For an unknown chart, the task's names decide. */
function findHelmTask({ path, text }: SourceFile): number {
  const pattern = /\b(chart_ref|[a-z]\w{0,40}_chart(?:_ref|_name)?)[:=] {0,9}["']?([^\s"',]{1,300})/g
  const isAboutDatabase = () =>
    databasePattern.test(path) || /\b(?:name|release_name)[:=] {0,9}["']?(?:cassandra|k8ssandra)["']?\s/.test(text)
  for (const { 1: key, 2: chart = '', index } of text.matchAll(pattern)) {
    if (!chart.startsWith('{{')) {
      if (databaseChartPattern.test(chart)) return index
    } else if (key === 'chart_ref') {
      const expression = text.slice(index, index + 300).split('\n', 1)[0]!
      if (databasePattern.test(expression) || isAboutDatabase()) return index
    }
  }
  return -1
}

/** The values that cannot change the nodes. */
const inertHelmValuePattern = /^(?:dbUser|metrics|volumePermissions|global\.security)\.[^,]*$/

/** Finds a `helm install` of a database chart that does more than name values files, which have a reader. */
function findHelmCommand(file: SourceFile): number {
  if (!file.text.includes('helm ')) return -1
  for (const { words } of parseShellCommands(mapWholeFile(file))) {
    const argv = words.flatMap(({ text }) => text.replace(/^(--?[\w-]{1,40})=/, '$1\n').split('\n'))
    const program = words.find(({ text }) => /^@?helm$/.test(text))
    if (!program || argv.some(word => /^@?(?:echo|printf)$/.test(word))) continue
    const installs =
      argv.some(word => /^(?:install|upgrade)$/.test(word)) &&
      argv.some(word => /\/(?:cassandra|k8ssandra)$/.test(word))
    const overrides = argv.some(
      (word, i) => word === '--version' || (word.startsWith('--set') && !inertHelmValuePattern.test(argv[i + 1] ?? '')),
    )
    if (installs && (overrides || !argv.some(word => /^(?:-f|--values)$/.test(word))))
      return findMappedSpan(program)?.start ?? 0
  }
  return -1
}

const serverImagePattern = /^(?:[\w.:-]{1,99}\/){0,3}(?:cassandra|scylla|dse-server)(?:[:@]\S{1,200})?$/
/** The options of `docker run` that take no value. Any other option consumes the next word. */
const runFlagPattern = /^(?:-[dit]{1,3}|-P|--(?:rm|detach|interactive|tty|privileged|init|read-only)|-[\w-]{1,40}=.*)$/s

/** Finds a `docker run` that starts a server, or a `ccm create`. A container that only runs a client does not count. */
function findStartCommand(file: SourceFile): number {
  for (const { words } of parseShellCommands(mapWholeFile(file))) {
    const argv = words.map(({ text }) => text)
    const program = argv.findIndex(word => /^@?(?:docker|podman|ccm)$/.test(word))
    const action = argv.findIndex((word, index) => index > program && /^(?:run|create)$/.test(word))
    if (program < 0 || action < 0 || action > program + 2 || /^(?:compose|network|volume)$/.test(argv[program + 1]!))
      continue
    let image = action + 1
    while (argv[image]?.startsWith('-')) image += runFlagPattern.test(argv[image]!) ? 1 : 2
    const isServer =
      serverImagePattern.test(argv[image] ?? '') &&
      !argv.some(word => /\b(?:cqlsh|nodetool|cassandra-stress)\b/.test(word))
    if (isServer || argv[program] === 'ccm') return findMappedSpan(words[program]!)?.start ?? 0
  }
  return -1
}
