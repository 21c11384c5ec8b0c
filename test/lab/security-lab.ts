/**
 * Types logins, TLS between nodes and TLS for clients, each as one finished edit with the user's own stores and
 * credentials. Follows what `foretell plan` prints for it on three nodes, while no request of a client may fail.
 */

import { execFileSync } from 'node:child_process'
import { appendFileSync, mkdirSync, readFileSync, rmSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { commitAll } from '../e2e/repository.ts'
import { countRows, type Login } from './native-protocol.ts'
import { clientLogin } from './plan-actions.ts'
import { getNode, listLiveNodes, mapToLoopback, runNodetoolOn, withConnection } from './plan-cluster.ts'
import { createReplicatedFiles, getWorkspaceAddress } from './plan-workspaces.ts'
import { type ExperimentReporter, readNodeOutput } from './restart-lab.ts'
import { driverFile, getRelayAddress, type RunningClient, startClient } from './running-client.ts'
import {
  askPlan,
  getTypedFolder,
  patience,
  type Settings,
  startTypedCluster,
  type TypedCluster,
  typeSettings,
  withSettings,
} from './typed-repository.ts'
import { type Errand, followStep } from './typed-steps.ts'

interface SecurityLab extends TypedCluster {
  readonly client: RunningClient
  readonly observe: ExperimentReporter
}

const nodeNumbers = [1, 2, 3]

/** Creates a key that is valid for every node, and a truststore with its certificate. Each has its own password. */
function createStores(purpose: string) {
  const folder = join(getTypedFolder('tls'), purpose)
  rmSync(folder, { recursive: true, force: true })
  mkdirSync(folder, { recursive: true })

  const [keystore, truststore, certificate] = ['key.p12', 'trust.p12', 'ca.pem'].map(name => join(folder, name))
  const [keystore_password, truststore_password] = [`${purpose}-key-secret`, `${purpose}-trust-secret`]
  const names = nodeNumbers.flatMap(number => [
    `dns:db${number}`,
    ...[getWorkspaceAddress(number), getRelayAddress(`db${number}`)].map(address => `ip:${mapToLoopback(address)}`),
  ])

  const keytool = (store: string, password: string, ...args: readonly string[]) =>
    execFileSync('keytool', [...args, '-alias', 'node', '-keystore', store, '-storepass', password], { stdio: 'pipe' })
  const subject = ['-dname', `CN=${purpose}`, '-ext', `san=${names}`]
  keytool(keystore!, keystore_password, '-genkeypair', '-keyalg', 'RSA', ...subject)
  keytool(keystore!, keystore_password, '-exportcert', '-rfc', '-file', certificate!)
  keytool(truststore!, truststore_password, '-importcert', '-noprompt', '-file', certificate!)

  return {
    keys: { keystore, keystore_password },
    trust: { truststore, truststore_password },
    certificate: readFileSync(certificate!, 'utf8'),
  }
}

/** Every line of each node's log that has `marker` must have `expected` too. */
function observeLogs({ cluster, observe }: SecurityLab, marker: string, expected: string): void {
  const logs = listLiveNodes(cluster).map(({ folder }) =>
    readNodeOutput(folder)
      .split('\n')
      .filter(line => line.includes(marker)),
  )
  const wrong = logs.flat().find(line => !line.includes(expected))
  observe(`"${marker}" shows "${expected}"`, logs.some(lines => lines.length === 0) ? 'a log lacks that line' : wrong)
}

async function observeClientStats({ cluster, observe }: SecurityLab, command: string): Promise<void> {
  const outputs = await Promise.all(
    listLiveNodes(cluster).map(({ name }) => runNodetoolOn(cluster, name, command.split(' '))),
  )
  const flags = outputs.flatMap(output => [...output.matchAll(/^\/\S+ +(true|false) /gm)].map(([, flag]) => flag))
  observe(
    `all ${flags.length} connections of clients use TLS`,
    flags.length > 0 && !flags.includes('false') ? undefined : outputs.join('\n'),
  )
}

const listChecks = (lab: SecurityLab): readonly Errand[] => [
  [/In system\.log, the .*?"([^"]+)" (?:lines )?must show "([^"]+)"/, ([line, text]) => observeLogs(lab, line!, text!)],
  [/^Run `nodetool (clientstats[^`]*)` on every node\./, ([command]) => observeClientStats(lab, command!)],
]

const listErrands = ({ client }: SecurityLab): readonly Errand[] => [
  [/^Deploy the application with your edit of [^,]+\.$/, client.deploy],
  [/^In a firewall, reject new connections .* of node (db\d)\./, ([node]) => client.setFirewall(node!, false)],
  [/^Open the client port of node (db\d) /, ([node]) => client.setFirewall(node!, true)],
]

interface SecurityEdit {
  readonly settings: Settings
  readonly driverOption?: string
  readonly errands?: readonly Errand[]
}

async function followEdit(lab: SecurityLab, { settings, driverOption, errands = [] }: SecurityEdit): Promise<void> {
  const { client, folder, observe } = lab
  typeSettings(lab, settings)
  if (driverOption) appendFileSync(join(folder, driverFile.path), `datastax-java-driver.advanced.${driverOption}\n`)

  const { title, summary, steps } = await askPlan(folder)
  observe(`${title}: the plan has a check mark`, summary[0]?.kind === 'good' ? undefined : summary[0]?.text)

  const reader = { ...lab, errands: [...listErrands(lab), ...errands], checks: listChecks(lab) }
  for (const step of steps) {
    await followStep(reader, step)
    const results = client.takeResults()
    const failures = results.filter(result => result !== 'ok')
    observe(
      `${step.do}: ${failures.length} of ${results.length} requests fail`,
      results.length > 0 && failures.length === 0 ? undefined : [...new Set(failures)].join(),
    )
  }
  commitAll(folder)
}

/** Shows that a plan has reached its goal. */
async function observeRejection({ cluster, observe }: SecurityLab, who: string, login?: Login): Promise<void> {
  const accepting: string[] = []
  for (const node of listLiveNodes(cluster))
    await withConnection(node, login, connection => countRows(connection, 'shop.t', 'ONE')).then(
      () => accepting.push(node.name),
      () => {},
    )
  observe(`every node rejects ${who}`, accepting.join() || undefined)
}

async function enableLogins(lab: SecurityLab): Promise<void> {
  await followEdit(lab, {
    settings: { authenticator: 'PasswordAuthenticator' },
    driverOption: `auth-provider { class = PlainTextAuthProvider, username = checkout, password = "${clientLogin.password}" }`,
  })
  await observeRejection(lab, 'a client without credentials')
}

async function encryptNodes(lab: SecurityLab): Promise<void> {
  const { keys, trust } = createStores('internode')
  const options = { internode_encryption: 'all', ...keys, ...trust, require_client_auth: true }
  await followEdit(lab, { settings: { server_encryption_options: options } })
}

async function encryptClients(lab: SecurityLab): Promise<void> {
  const { cluster } = lab
  const { keys, trust, certificate } = createStores('client')
  const plainLogin = cluster.operatorLogin
  const encryptTools = () => {
    cluster.operatorLogin = { ...plainLogin, certificate }
  }

  await followEdit(lab, {
    settings: { client_encryption_options: { enabled: true, ...keys } },
    driverOption: `ssl-engine-factory { class = DefaultSslEngineFactory, truststore-path = "${trust.truststore}", truststore-password = ${trust.truststore_password} }`,
    errands: [[/^Roll out the new driver setting\. Include tools such as cqlsh/, encryptTools]],
  })
  await observeRejection(lab, 'a client without TLS', plainLogin)
}

export async function runSecurityLab(version: string, observe: ExperimentReporter): Promise<void> {
  const files = createReplicatedFiles(version, { nodes: nodeNumbers.length, rf: 3 }).map(file =>
    withSettings(file, { ...patience, broadcast_rpc_address: getRelayAddress(dirname(file.path)) }),
  )
  const typed = await startTypedCluster(version, [...files, driverFile])
  const lab = { ...typed, observe, client: await startClient(typed) }

  for (const edit of [enableLogins, encryptNodes, encryptClients]) await edit(lab)

  const written = await lab.client.stop()
  const found = await withConnection(getNode(lab.cluster, 'db1'), lab.cluster.operatorLogin, connection =>
    countRows(connection, 'shop.orders', 'LOCAL_QUORUM'),
  )
  observe(`the cluster has all ${written} rows of the client`, found === written ? undefined : `it has ${found}`)
}
