/** For each limit of `source/limits.ts`, input of any size. The compiler demands a case for a new limit. */
import { truncateSync } from 'node:fs'
import { join } from 'node:path'
import type { Connection } from 'vscode-languageserver'
import { formatMessage } from '../../../server/src/core/findings/finding.ts'
import type { inputLimits } from '../../../server/src/core/source/limits.ts'
import { createClientFileAccess } from '../../../server/src/entry/client-files.ts'
import { createProject, mainTasks } from '../../conformance/deployments/ansible/playbook-project.ts'
import { runCommand } from '../../unit/cli/run-command.ts'
import { createTempFolder, type TempFolder } from '../../unit/entry/temp-folder.ts'
import {
  analyze,
  compose,
  type Files,
  keyspace,
  repeat,
  settings,
  statefulSet,
  wrapInShells,
} from './limit-fixtures.ts'

export interface LimitCase {
  /** Returns what Foretell says that it left out of an input of this size. */
  readonly listGaps: (size: number) => readonly string[] | Promise<readonly string[]>
  /** Replaces a limit that would take too long to reach. */
  readonly max?: number
  /** The size is not what the limit counts, so the test searches for the largest size that fits. */
  readonly isIndirect?: true
  /** What the gap says, if it does not name the limit. */
  readonly says?: string
}

const listReasons = (files: Files) => analyze(files).coverage.notAnalyzed.map(({ reason }) => reason)
const inMemory = (create: (size: number) => Files, options: Omit<LimitCase, 'listGaps'> = {}): LimitCase => ({
  listGaps: size => listReasons(create(size)),
  ...options,
})

async function listReasonsOnDisk(folder: TempFolder): Promise<readonly string[]> {
  const { output } = await folder.foretell('check', '--format', 'json')
  const { coverage } = JSON.parse(output.slice(output.search(/^\{/m), output.search(/^\}/m) + 1))
  return coverage.notAnalyzed.map(({ reason }: { reason: string }) => reason)
}

async function listReasonsInBrowser(count: number, extension: string): Promise<readonly string[]> {
  const folder = 'vscode-vfs://host/shop'
  const uris = Array.from({ length: count }, (_, i) => `${folder}/f${i}.${extension}`)
  const sendRequest = async (_: unknown, params: object) => ('folder' in params ? uris : '')
  const access = createClientFileAccess({ sendRequest } as unknown as Connection)
  const last = (await access.listFiles(folder)).at(-1)!
  return [(await access.readFile(last, folder))?.readError ?? []].flat()
}

async function listSketchErrors(sketch: string): Promise<readonly string[]> {
  const { status, errorOutput } = await runCommand(['simulate', '--sketch', sketch, '--lose', 'dc0'], [])
  return status === 2 ? [errorOutput.replace(/\s+/g, ' ')] : []
}

const collect = (count: number, create: (i: number) => readonly [string, string]): Files =>
  Object.fromEntries(Array.from({ length: count }, (_, i) => create(i)))
const playbook = (changes: Record<string, string>): Files =>
  Object.fromEntries(createProject(changes).map(({ path, text }) => [path, text]))
const configure = playbook({})[mainTasks]!
const driver = (text: string): Files => ({
  'compose.yaml': compose,
  'app/src/main/resources/application.conf': `datastax-java-driver.basic.request.timeout = 2s\n${text}\n`,
})
const status = `Datacenter: datacenter1
=======================
Status=Up/Down
|/ State=Normal/Leaving/Joining/Moving
--  Address   Load     Tokens  Owns (effective)  Host ID                               Rack
UN  10.0.0.1  1.1 GiB  16      100.0%  11111111-1111-4111-8111-111111111111  rack1
`
const indirect = (max: number) => ({ max, isIndirect: true }) as const

export const limitCases: Readonly<Record<keyof typeof inputLimits, LimitCase>> = {
  fileSize: {
    says: 'the limit is 128 MiB',
    listGaps(size) {
      const folder = createTempFolder({ 'compose.yaml': compose, 'db/schema.cql': '--' })
      truncateSync(join(folder.path, 'db/schema.cql'), size * 2 ** 20)
      return listReasonsOnDisk(folder)
    },
  },
  logSize: {
    max: 1,
    says: 'Only the last 1 MiB of system.log were read',
    async listGaps(size) {
      const folder = createTempFolder({ 'system.log': `${'-'.repeat(1023)}\n`.repeat(size * 1024) })
      const { output } = await folder.foretell('explain', 'system.log')
      return output.split('\n').filter(line => line.includes('MiB'))
    },
  },
  linkedEntries: {
    max: 20,
    listGaps: size =>
      listReasonsOnDisk(
        createTempFolder({ 'compose.yaml': compose, link: { to: 'a' }, ...collect(size, i => [`a/${i}.md`, '']) }),
      ),
  },
  scriptLength: inMemory(size => ({ 'setup.sh': 'echo cassandra\n#'.padEnd(size, 'x') })),
  shellDepth: inMemory(size => ({ 'setup.sh': wrapInShells(`cqlsh -e "${keyspace}"`, size) }), { max: 8 }),
  cqlTokens: inMemory(size => ({ 'a.cql': `${keyspace}\nSELECT a${' a'.repeat(size - 3)};` })),
  cqlDepth: inMemory(
    size => ({
      'a.cql': `${keyspace}\nCREATE TABLE shop.t (id int PRIMARY KEY, a ${'frozen<'.repeat(size - 1)}address${'>'.repeat(size - 1)});`,
    }),
    { says: 'syntax error' },
  ),
  outputSearchLength: {
    says: 'starts too far into the file',
    listGaps: size =>
      listReasonsOnDisk(
        createTempFolder({
          'db1/cassandra.yaml': settings,
          'status.txt': '\n'.repeat(size - status.indexOf('=====') - 5) + status,
        }),
      ),
  },
  embeddedStatements: inMemory(size => ({ 'setup.py': `# ${keyspace}\n`.repeat(size) })),
  editorSourceFiles: { listGaps: size => listReasonsInBrowser(size, 'py') },
  editorConfigFiles: { listGaps: size => listReasonsInBrowser(size, 'yaml') },
  findingsPerRule: {
    says: 'reports only the first 2,000',
    listGaps: size =>
      analyze({ 'wg0.conf': `[Interface]\n${repeat(size, i => `Key${i} = 1\n`)}` })
        .findings.map(finding => formatMessage(finding))
        .filter(message => message.includes('only the first')),
  },
  declaredNodes: inMemory(size => ({ 'db.yaml': statefulSet(size) }), { max: 50 }),
  designDatacenters: { listGaps: size => listSketchErrors(repeat(size, i => `,dc${i}:3`).slice(1)) },
  designNodes: { listGaps: size => listSketchErrors(`dc0:3,dc1:${size - 3}`) },
  yamlDepth: inMemory(size => ({ 'cassandra.yaml': `${settings}a: ${'['.repeat(size - 1)}${']'.repeat(size - 1)}\n` })),
  yamlAliasExpansion: inMemory(
    size => ({ 'compose.yaml': `${compose}x-a: &a [1, 2]\nx-b: [${'*a,'.repeat(size)}]\n` }),
    indirect(100),
  ),
  composeExtendsDepth: inMemory(size => ({
    'compose.yaml': 'services:\n  db:\n    extends: { file: base/all.yaml, service: s1 }\n',
    'base/all.yaml': `services:\n${repeat(size - 1, i => `  s${i + 1}: { extends: s${i + 2} }\n`)}  s${size}: { image: nginx }\n# cassandra\n`,
  })),
  dockerfileInstructions: inMemory(size => ({
    Dockerfile: `FROM cassandra:5.0\n${'LABEL a=b\n'.repeat(size - 1)}`,
    'compose.yaml': 'services:\n  cassandra:\n    build: .\n',
  })),
  kustomizeDepth: inMemory(size => ({
    ...collect(size - 1, i => [`k${i + 1}/kustomization.yaml`, `resources: [../k${i + 2}]`]),
    [`k${size}/kustomization.yaml`]: 'resources: [db.yaml]',
    [`k${size}/db.yaml`]: statefulSet(1),
  })),
  kustomizeBases: inMemory(
    size => ({
      ...collect(size, i => [`k${i}/kustomization.yaml`, 'resources: []']),
      'kustomization.yaml': `resources: [db.yaml${repeat(size, i => `, k${i}`)}]`,
      'db.yaml': statefulSet(1),
    }),
    { max: 50 },
  ),
  kustomizeObjects: inMemory(
    size => ({
      'kustomization.yaml': 'resources: [db.yaml]',
      'db.yaml':
        statefulSet(1) + repeat(size - 1, i => `---\napiVersion: v1\nkind: ConfigMap\nmetadata: { name: c${i} }\n`),
    }),
    { max: 50 },
  ),
  helmCharts: inMemory(
    size => ({
      'app/Chart.yaml': `name: app\ndependencies:\n- { name: cassandra, version: 12.0.0, repository: "https://charts.bitnami.com/bitnami" }\n${repeat(size, i => `- { name: lib, alias: a${i} }\n`)}`,
      'app/charts/lib/Chart.yaml': 'name: lib\n',
    }),
    { max: 50 },
  ),
  operatorSettings: inMemory(
    size => ({
      'dc.yaml': `apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata: { name: dc1 }
spec:
  clusterName: shop
  serverType: cassandra
  serverVersion: 4.1.5
  size: 1
  config:
    cassandra-yaml:
${repeat(size, i => `      a${i}: b\n`)}`,
    }),
    indirect(100),
  ),
  clientConfigDepth: inMemory(size => driver(`${'a {'.repeat(size)}${'}'.repeat(size)}`)),
  clientConfigEntries: inMemory(size => driver(repeat(size - 1, i => `a${i} = 1\n`)), { max: 100 }),
  clientConfigSteps: inMemory(
    size => driver(`a = x\ndatastax-java-driver.basic.session-keyspace = ${'${a}'.repeat(size)}`),
    indirect(1000),
  ),
  codeSessions: inMemory(size => ({
    'compose.yaml': compose,
    'app.py': `from cassandra.cluster import Cluster\n${repeat(size, i => `c${i} = Cluster(['db'], connect_timeout=${i + 1})\n`)}`,
  })),
  profileExpressionLength: inMemory(size => ({
    'compose.yaml': compose,
    'app/src/main/resources/application.properties': `spring.cassandra.local-datacenter=datacenter1\n#---\nspring.config.activate.on-profile=${'!'.repeat(size - 1)}a\n`,
  })),
  ansibleHosts: inMemory(size => playbook({ hosts: `[cassandra]\ndb[1:${size}]\n` }), { max: 20 }),
  ansibleGroupDepth: inMemory(size =>
    playbook({
      hosts: `[cassandra]\ndb1\n${repeat(size - 1, i => `[g${i + 1}:children]\ng${i + 2}\n`)}[g${size}]\ndb1\n`,
    }),
  ),
  ansibleIncludeDepth: inMemory(size =>
    playbook({
      [mainTasks]: '- import_tasks: t2.yml\n',
      ...collect(size - 2, i => [`roles/cassandra/tasks/t${i + 2}.yml`, `- import_tasks: t${i + 3}.yml\n`]),
      [`roles/cassandra/tasks/t${size}.yml`]: configure,
    }),
  ),
  ansibleTasks: inMemory(size => playbook({ [mainTasks]: configure.repeat(size) }), indirect(50)),
  ansibleEvaluationSteps: inMemory(
    size =>
      playbook({ [mainTasks]: repeat(size, i => `- set_fact: { "a{{ ${i} }}": "{{ ${i} + 1 }}" }\n`) + configure }),
    indirect(200),
  ),
  ansibleWork: inMemory(size => playbook({ [mainTasks]: configure.repeat(size) }), indirect(100)),
}
