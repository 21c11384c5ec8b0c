/** The work of a first start, in its order: the tunnels, the files, the nodes, the roles and the schema. */

import { hasMetadataService } from '../catalog/cassandra-version.ts'
import { formatCqlIdentifier } from '../catalog/cql-keywords.ts'
import { replicatedSystemKeyspaces } from '../catalog/cql-replication.ts'
import { unique } from '../collections/lists.ts'
import { quoteShellWord } from '../format/escape.ts'
import { code, joinSentences, msg } from '../format/message-template.ts'
import { formatRepair, formatRepairCommand } from '../format/nodetool-phrases.ts'
import { formatList } from '../format/text-format.ts'
import { formatIpPrefix } from '../ip/ip-network.ts'
import type { Cluster } from '../model/cluster/cluster.ts'
import { listensOnlyInTunnel } from '../model/cluster/endpoint-seeds.ts'
import { listStartOrder } from '../model/cluster/start-order.ts'
import { authKeyspaceName, findLoginWorkload } from '../model/keyspace/logins.ts'
import { findMigrationName } from '../model/keyspace/migration-name.ts'
import { isHostPrefix } from '../model/mesh/mesh-queries.ts'
import type { Node } from '../model/node/node.ts'
import { getClassSetting, getStringSetting } from '../model/node/setting.ts'
import { formatCqlshCommand } from '../plans/commands/cqlsh-command.ts'
import { formatEnableCommand, formatHandshakeCommand } from '../plans/tunnels/sync-tunnels.ts'
import { describeClientLogins, describePrivateKeys, type Line } from '../reports/nodes/first-start-checklist.ts'
import { findPrivateKeyFile } from '../rules/shared/tunnel-reload.ts'
import { listCmsReplicationFactors } from '../rules/shared/upgrade-requirements.ts'
import { knownValue } from '../source/fact.ts'
import { offsetToPosition } from '../source/line-index.ts'
import { redactMessage } from '../source/redact-secrets.ts'
import { isDeploymentDefault, isRendered, resolveOrigin } from '../source/rendered-file.ts'
import { baseName } from '../source/source-file.ts'
import { getSpanText, type Span } from '../source/span.ts'
import { adviseOnRoleSetup } from '../workspace/first-start/undeployed-findings.ts'

export type FormatPath = (path: string) => string

type Script = Cluster['schemas'][number]

/** The work whose tick does not depend on its words. */
export type StartTopic =
  'tunnel-files' | 'tunnel-check' | 'node-files' | 'start' | 'roles' | 'schema' | 'grants' | 'end'

export interface StartStep {
  readonly topic?: StartTopic
  readonly text: string
  /** Those commands of the text that can be run as they are. */
  readonly commands?: readonly string[]
  /** It only verifies the steps before it. */
  readonly isCheck?: true
}

type Work = StartStep | Line

/** Cassandra needs its tunnels, so all work on the `network` comes first. */
export function listStartSteps(
  cluster: Cluster,
  paths: readonly string[],
  formatPath: FormatPath,
): { readonly network: readonly StartStep[]; readonly nodes: readonly StartStep[] } {
  const { nodes, version } = cluster
  const order = listNodeOrder(cluster)
  const isByHand = nodes.every(({ deployed, deployment, yaml }) => !deployed && !deployment && yaml)
  const roleScript = findRoleScript(cluster)
  const reconfigure = `nodetool cms reconfigure ${listCmsReplicationFactors(cluster).join(' ')}`

  return {
    network: toSteps([
      isByHand && label(describeTunnels(cluster, paths, formatPath), { topic: 'tunnel-files' }),
      label(describePrivateKeys(cluster), { isCheck: true }),
      isByHand && describeRoutes(cluster),
      label(describeTunnelCheck(cluster), { topic: 'tunnel-check' }),
    ]),
    nodes: toSteps([
      isByHand && label(describeFiles(cluster), { topic: 'node-files' }),
      label(describeStart(cluster, order, isByHand), { topic: 'start' }),
      order.length > 1 &&
        hasMetadataService(version.series) && {
          text: `Run ${code(reconfigure)}. Until then, one node holds the cluster metadata.`,
          commands: [reconfigure],
        },
      label(describeRoleSetup(cluster, roleScript, formatPath), { topic: 'roles' }),
      keepsDefaultPassword(cluster) && replaceSuperuser,
      label(describeSchema(cluster, roleScript, formatPath), { topic: 'schema' }),
      describeMissingKeyspaces(cluster),
      label(describeMissingRoles(cluster), { topic: 'grants' }),
      label(describeClientLogins(cluster), { isCheck: true }),
    ]),
  }
}

const label = (work: Work, fields: Pick<StartStep, 'topic' | 'isCheck'>): Work =>
  work && { ...(typeof work === 'string' ? { text: work } : work), ...fields }

const toSteps = (works: readonly Work[]): readonly StartStep[] =>
  works
    .flatMap(work => (typeof work === 'string' ? { text: work } : work || []))
    .flatMap((step: StartStep) =>
      step.text === ''
        ? []
        : { ...step, text: redactMessage(step.text), commands: (step.commands ?? []).map(redactMessage) },
    )

const isStartedByKubernetes = ({ deployed }: Node): boolean => (deployed?.pod ?? deployed?.operator) !== undefined

export const listNodeOrder = (cluster: Cluster): readonly Node[] =>
  cluster.nodes.some(isStartedByKubernetes) ? [] : listStartOrder(cluster)

export function formatPlace(span: Span, formatPath: FormatPath): string {
  const { file, start } = resolveOrigin(span)
  return `${formatPath(file.path)}:${offsetToPosition(file, start).line + 1}`
}

function describeTunnels({ mesh, nodes }: Cluster, paths: readonly string[], formatPath: FormatPath): Work {
  const interfaces = mesh?.interfaces ?? []
  const [name, other] = unique(interfaces.map(({ interfaceName }) => interfaceName))
  if (name === undefined) return undefined
  if (other !== undefined || interfaces.some(({ file }) => file.managed))
    return 'Deploy the WireGuard files, and start the tunnels, now and at every boot.'

  const keyFiles = unique(interfaces.flatMap(iface => findPrivateKeyFile(iface) ?? []))
  const dropIns = unique(
    paths.toSorted().flatMap(path => /^(.*\.service\.d)\/[^/]+\.conf$/.exec(path)?.[1] ?? []),
  ).filter(folder =>
    [`wg-quick@${name}.service.d`, 'wg-quick@.service.d', 'cassandra.service.d'].includes(baseName(folder)),
  )
  const hasDropIn = (unit: string) => dropIns.some(folder => baseName(folder).startsWith(unit))

  const text = joinSentences(
    `On each ${nodes.every(({ wireguard }) => wireguard.length > 0) ? 'host' : 'WireGuard host'}, copy its ${code(`${name}.conf`)} to \`/etc/wireguard\`${keyFiles.length === 1 ? `, and its private key to ${code(keyFiles[0]!)}` : ''}, with mode 0600.`,
    keyFiles.length > 0 && 'Back up the keys, which are not in those files.',
    keyFiles.length > 0 &&
      hasDropIn('wg-quick') &&
      "If Foretell created the cluster, each is in `wg0.key` in its host's folder.",
    dropIns.length > 0 &&
      `Copy ${formatList(
        dropIns.map(folder => code(formatPath(folder))),
        4,
      )} to \`/etc/systemd/system\`, and run \`systemctl daemon-reload\`.`,
    keyFiles.length > 0 &&
      (hasDropIn('wg-quick')
        ? 'Without the drop-in for the tunnel, a reload removes the private key and stops every tunnel.'
        : 'Never use `systemctl reload` on these tunnels, because it removes the private key.'),
    hasDropIn('cassandra')
      ? 'If your service is not named `cassandra`, rename its folder to match.'
      : nodes.some(listensOnlyInTunnel) && 'Make systemd start Cassandra after its tunnel.',
    `Then run ${code(formatEnableCommand(name))}.`,
  )
  return { text, commands: [...(dropIns.length > 0 ? ['systemctl daemon-reload'] : []), formatEnableCommand(name)] }
}

/** An interface also comes up with a key that no peer knows. Only a handshake shows that its tunnels work. */
function describeTunnelCheck({ mesh, nodes }: Cluster): Work {
  const commands = unique(mesh?.interfaces.map(({ interfaceName }) => formatHandshakeCommand(interfaceName)) ?? [])
  if (commands.length === 0) return undefined

  const text = joinSentences(
    'Check the tunnels before Cassandra starts. From each node, `ping` must reach the address of every other node.',
    nodes.some(({ wireguard }) => wireguard.length === 0) &&
      'A node without a tunnel needs a route to the other datacenters through its gateway.',
    `Then ${formatList(commands.map(code), 3)} must show a value other than 0 for every peer that is running.`,
  )
  return { text, commands, isCheck: true }
}

/** The nodes behind a gateway have no tunnel of their own. */
function describeRoutes({ mesh, nodes }: Cluster): Line {
  if (nodes.some(({ wireguard }) => wireguard.length > 0)) return undefined
  const routes = (mesh?.interfaces ?? []).flatMap(({ host, peers }) => {
    const networks = peers.flatMap(({ section }) => section.allowedIps.filter(prefix => !isHostPrefix(prefix)))
    const list = formatList(networks.map(formatIpPrefix), networks.length)
    return networks.length > 0 ? `Behind ${host.name}, route ${list} through it.` : []
  })

  return (
    routes.length > 0 &&
    joinSentences(
      "Give each gateway an address in its datacenter's subnet, and let its firewall forward packets to and from the tunnel.",
      'Then add permanent routes on the nodes or their router.',
      ...routes,
    )
  )
}

function describeFiles({ nodes }: Cluster): Line {
  const files = nodes.flatMap(node => node.files.map(({ path }) => baseName(path)))
  const names = unique(files.filter(name => /^(?:cassandra|jvm)/.test(name)))
    .toSorted()
    .toReversed()
  return joinSentences(
    `On each node, copy its ${names.length > 0 ? formatList(names.map(code), 6) : 'files'} to the configuration folder of Cassandra.`,
    nodes.every(({ location }) => location.source === 'rackdc') &&
      !names.includes('cassandra-topology.properties') &&
      'Delete `cassandra-topology.properties` there, if it exists.',
  )
}

function describeStart({ nodes }: Cluster, order: readonly Node[], isByHand: boolean): Work {
  const waiting = nodes.filter(node => knownValue(getStringSetting(node, 'allocate_tokens_for_keyspace')))
  const keyspace = waiting[0] && knownValue(getStringSetting(waiting[0], 'allocate_tokens_for_keyspace'))

  // Cassandra refuses to bootstrap beside a node that still joins, and starting the service returns long before that.
  const text = joinSentences(
    order.length === 1 && 'Start the node.',
    order.length > 1 && `Start the nodes one at a time, in this order: ${order.map(({ name }) => name).join(', ')}.`,
    order.length > 1 && 'After you start a node, wait until `nodetool status` shows it as `UN`.',
    isByHand && 'Enable the service, so that it also starts after a reboot.',
    keyspace &&
      msg`Create keyspace ${code(keyspace)} before you start ${waiting}, which [allocates its|allocate their] tokens for it.`,
  )
  return { text, commands: order.length > 1 ? ['nodetool status'] : [] }
}

/** Operators and Bitnami's image create a superuser with a password of their own. */
function keepsDefaultPassword(cluster: Cluster): boolean {
  const changesIt = ({ span }: Script['statements'][number]): boolean =>
    /^(?:alter|drop)\s+(?:role|user)\s+(?:if\s+exists\s+)?['"]?cassandra\b/i.test(getSpanText(span))
  return (
    findLoginWorkload(cluster) !== undefined &&
    !cluster.nodes.some(
      node => isStartedByKubernetes(node) || /bitnami/.test(node.deployed?.container?.image?.value ?? ''),
    ) &&
    !cluster.schemas.some(({ statements }) => statements.some(changesIt))
  )
}

const replaceSuperuser = joinSentences(
  "Everyone knows the password of the default superuser, so create your own with `CREATE ROLE admin WITH SUPERUSER = true AND LOGIN = true AND PASSWORD = '…'`.",
  'Log in as `admin`, and disable the default one with `ALTER ROLE cassandra WITH LOGIN = false AND SUPERUSER = false`.',
)

const isPlainScript = ({ file }: Script): boolean =>
  !isRendered(file) && file.path.endsWith('.cql') && !findMigrationName(file.path)

/** Finds the script that replicates system_auth, if it only alters keyspaces, and so can run as a whole. */
function findRoleScript(cluster: Cluster): Script | undefined {
  const statement = findLoginWorkload(cluster)?.keyspace?.statement
  const script = cluster.schemas.find(({ file }) => file === statement?.file)
  const isAlone = script && isPlainScript(script) && script.statements.every(({ kind }) => kind === 'alter-keyspace')
  return isAlone && cluster.nodes.length > 1 && !cluster.nodes.some(({ deployed }) => deployed) ? script : undefined
}

function formatRun(cluster: Cluster, { file }: Script, formatPath: FormatPath, user?: string): string {
  const cqlsh = formatCqlshCommand(listStartOrder(cluster)[0]!, user === undefined ? {} : { user })
  return `${cqlsh} -f ${quoteShellWord(formatPath(file.path))}`
}

function describeRoleSetup(cluster: Cluster, script: Script | undefined, formatPath: FormatPath): Work {
  const statement = findLoginWorkload(cluster)?.keyspace?.statement
  if (!statement || isDeploymentDefault(statement) || cluster.nodes.length < 2) return undefined

  const place = formatPlace(statement, formatPath)
  const run = script && formatRun(cluster, script, formatPath, 'cassandra')
  const text = joinSentences(
    run
      ? joinSentences(
          `Once all nodes are up, run ${code(run)} on a host that reaches them. The default password is \`cassandra\`.`,
          `Then run ${formatRepair({ keyspace: authKeyspaceName })}.`,
        )
      : `${adviseOnRoleSetup(`the ALTER KEYSPACE ${authKeyspaceName} at ${place}`)}.`,
    'Logins can fail until that repair has finished.',
  )
  return { text, commands: [...(run ? [run] : []), formatRepairCommand(authKeyspaceName)] }
}

/** A deployment runs its scripts itself, and so does code. Several scripts have an order that only the user knows. */
function describeSchema(cluster: Cluster, roleScript: Script | undefined, formatPath: FormatPath): Work {
  const scripts = cluster.schemas.filter(
    script => script !== roleScript && !isRendered(script.file) && script.file.path.endsWith('.cql'),
  )
  const [first, second] = scripts
  if (!first) return undefined

  const user = keepsDefaultPassword(cluster) ? 'admin' : undefined
  if (!second && isPlainScript(first) && !cluster.nodes.some(({ deployed }) => deployed)) {
    const run = formatRun(cluster, first, formatPath, user)
    return { text: `Create the schema with ${code(run)}.`, commands: [run] }
  }
  const paths = scripts.map(({ file }) => formatPath(file.path))
  return `Create the schema from ${formatList(paths, 3)}, unless your deployment or migration tool does that.`
}

/** A new cluster has nothing that somebody once created by hand. */
function describeMissingKeyspaces({ clients, keyspaces }: Cluster): Line {
  const missing = unique(clients.flatMap(({ keyspace }) => knownValue(keyspace) ?? [])).filter(
    used => !keyspaces.some(({ name }) => name.toLowerCase() === used.toLowerCase()),
  )
  return missing.length > 0 && msg`Your scripts lack what the clients need, so also run CREATE KEYSPACE for ${missing}.`
}

function describeMissingRoles(cluster: Cluster): Line {
  const statements = cluster.schemas.flatMap(script => script.statements)
  const needsRole = findLoginWorkload(cluster) && !statements.some(({ kind }) => kind === 'create-role')
  const needsGrant =
    cluster.nodes.some(node => knownValue(getClassSetting(node, 'authorizer')) === 'CassandraAuthorizer') &&
    !statements.some(({ span }) => getSpanText(span).slice(0, 5).toLowerCase() === 'grant')

  const [keyspace, other] = cluster.keyspaces.filter(({ name }) => !replicatedSystemKeyspaces.includes(name))
  const grant = (permission: string) =>
    code(`GRANT ${permission} ON KEYSPACE ${formatCqlIdentifier(keyspace!.name)} TO app`)
  return joinSentences(
    needsRole &&
      "Your scripts create no role, so create one for the application, as with `CREATE ROLE app WITH LOGIN = true AND PASSWORD = '…'`.",
    needsGrant &&
      (needsRole && keyspace && !other
        ? `Give it its permissions with ${grant('SELECT')} and ${grant('MODIFY')}.`
        : 'Your scripts grant no permission, so also run GRANT for the permissions of each role.'),
  )
}
