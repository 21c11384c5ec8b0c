/**
 * Generator of random Compose projects that spread a cluster over several files: overrides, `extends`, `include`,
 * variables files and profiles. The same seed gives the same project.
 */
import type { SourceFile } from '../../../../server/src/core/source/source-file.ts'
import { createPicker, type Picker } from '../../../unit/deployments/compare-nodes.ts'

const variables = {
  CASSANDRA_CLUSTER_NAME: ['orders', '${NAME}', '${NAME:-shop}', '${NAME:+other}'],
  CASSANDRA_DC: ['east', '$SITE', '${SITE:-west}', '${UNSET:-${SITE}}', '${EMPTY:-south}'],
  CASSANDRA_RACK: ['r1', 'r2', '${SITE}-a', '${UNSET-r3}'],
  CASSANDRA_NUM_TOKENS: ['4', '32', '${TOKENS:-8}', '${TOKENS:?required}'],
  CASSANDRA_SEEDS: ['db1', 'db1,db2'],
  MAX_HEAP_SIZE: ['1G', '2G'],
}

/** What a service may refer to, relative to the folder of its file. */
const folderFiles = (folder: string, site: string): readonly SourceFile[] => [
  { path: `${folder}node.env`, text: `CASSANDRA_RACK=${site}-file\nCASSANDRA_NUM_TOKENS="\${TOKENS:-2}" # few\n` },
  { path: `${folder}more.env`, text: `export CASSANDRA_RACK='more'\nCASSANDRA_DC=\${CASSANDRA_RACK}-${site}\n` },
  { path: `${folder}conf/node.yaml`, text: `cluster_name: ${site}\nnum_tokens: 12\nconcurrent_reads: 48\n` },
]

function generateEnvironment(pick: Picker, mayReset: boolean): string {
  const chosen = Object.entries(variables).filter(() => pick([true, false, false]))
  if (chosen.length === 0) return ''
  const tag = mayReset ? pick(['', '', '', ' !override']) : ''
  const isList = pick([true, false])
  const lines = chosen.map(([name, values]) => {
    if (isList) return `  - ${name}=${pick(values)}`
    return `  ${name}: ${mayReset && tag === '' && pick([0, 1, 2, 3]) === 0 ? '!reset null' : `"${pick(values)}"`}`
  })
  return [`environment:${tag}`, ...lines].join('\n')
}

function generateService(pick: Picker, name: string, fields: readonly string[], mayReset = false): string {
  const maybe = (...choices: readonly string[]) => (pick([0, 1, 2, 3]) === 0 ? pick(choices) : '')
  const ifMayReset = (...choices: readonly string[]) => (mayReset ? choices : [])
  const target = '/etc/cassandra/cassandra.yaml'
  const lines = [
    ...fields,
    generateEnvironment(pick, mayReset) || maybe('', ...ifMayReset('environment: !reset {}')),
    maybe(
      'env_file: node.env',
      'env_file: [node.env, more.env]',
      'env_file: [more.env, node.env]',
      'env_file: [{ path: more.env }, { path: absent.env, required: false }]',
      ...ifMayReset('env_file: !reset []', 'env_file: !override [more.env]'),
    ),
    maybe(
      `volumes: ["./conf/node.yaml:${target}"]`,
      `volumes: ["\${PWD}/conf/node.yaml:${target}"]`,
      `volumes: [{ type: bind, source: ./conf/node.yaml, target: ${target} }]`,
      'volumes: ["./data:/var/lib/cassandra"]',
      'volumes: [/var/lib/cassandra]',
      ...ifMayReset('volumes: !reset []', 'volumes: !override ["./data:/var/lib/cassandra"]'),
    ),
    maybe('deploy: { replicas: 2 }', 'deploy: { replicas: "${COUNT:-3}" }', ...ifMayReset('deploy: !reset {}')),
    maybe(`networks: { default: { ipv4_address: 10.5.0.${pick([11, 12, 13])} } }`),
    'restart: always',
  ]
  const body = lines.filter(line => line !== '').flatMap(line => line.split('\n'))
  return `  ${name}:\n${body.map(line => `    ${line}\n`).join('')}`
}

const pickImage = (pick: Picker): string =>
  `image: "cassandra:${pick(['4.1', '5.0.2', '${TAG}', '${TAG:-4.0}', '${UNSET:-3.11}'])}"`

function generateOverride(pick: Picker): string {
  const second = pick([
    '',
    generateService(pick, 'db2', [pickImage(pick)], true),
    generateService(pick, 'db2', [pickImage(pick)]).replace('db2:', 'db2: !override'),
    '  db2: !reset null\n',
  ])
  return `services:\n${generateService(pick, 'db1', [], true)}${second}`
}

function generateInclude(pick: Picker): { readonly text: string; readonly files: readonly SourceFile[] } {
  const item = pick([
    'west/db.yaml',
    '{ path: [west/db.yaml, west/tuning.yaml] }',
    '{ path: west/db.yaml, env_file: west/other.env }',
    '{ path: west/db.yaml, project_directory: . }',
  ])
  const files = [
    { path: 'west/db.yaml', text: `services:\n${generateService(pick, 'db4', [pickImage(pick)])}` },
    { path: 'west/.env', text: 'SITE=included\nCOUNT=1\nNAME=remote\n' },
    { path: 'west/other.env', text: 'COUNT=2\nNAME=other\n' },
    ...(item.includes('tuning')
      ? [{ path: 'west/tuning.yaml', text: `services:\n${generateService(pick, 'db4', [], true)}` }]
      : []),
  ]
  return { text: `include:\n  - ${item}\n`, files: [...files, ...folderFiles('west/', 'west')] }
}

export function generateComposeStack(seed: number): readonly SourceFile[] {
  const pick = createPicker(seed)
  const external = 'extends: { file: shared/base.yaml, service: node }'
  const bases = [pick([external, pickImage(pick)]), pick(['extends: db1', external, pickImage(pick)])]
  const services = [
    generateService(pick, 'db1', [bases[0]!], bases[0] === external),
    generateService(pick, 'db2', [bases[1]!], bases[1]!.startsWith('extends')),
    generateService(pick, 'db3', [pickImage(pick), pick(['', 'profiles: [large]', 'profiles: [old, test]'])]),
  ]
  const include = pick([undefined, generateInclude(pick)])
  const paths = pick([
    ['compose.yaml'],
    ['infra.yml'],
    ['docker-compose.yml', 'docker-compose.override.yml'],
    ['compose.yaml', 'compose.prod.yaml'],
    ['compose.yaml', 'compose.prod.yaml', 'local.yaml'],
  ])
  const isDefault = paths.length === 1 ? paths[0] === 'compose.yaml' : paths[1]!.includes('override')
  const dotEnv = [
    'SITE=main\nTAG=4.1.8\nTOKENS=6\nEMPTY=',
    pick(['NAME=ring', 'NAME="${SITE} ring"', 'NAME=ring', '']),
    pick(['', '', 'COMPOSE_PROFILES=large', 'COMPOSE_PROFILES=test,other']),
    isDefault ? '' : `COMPOSE_FILE=${paths.join(':')}`,
  ]
  const root = generateService(pick, 'root', [pickImage(pick)])
  const shared = `services:\n${root}${generateService(pick, 'node', ['extends: root'])}`
  return [
    ...paths.map((path, index) => ({
      path,
      text: index === 0 ? `${include?.text ?? ''}services:\n${services.join('')}` : generateOverride(pick),
    })),
    { path: '.env', text: `${dotEnv.join('\n')}\n` },
    ...folderFiles('', 'main'),
    ...(bases.includes(external)
      ? [{ path: 'shared/base.yaml', text: shared }, ...folderFiles('shared/', 'shared')]
      : []),
    ...(include?.files ?? []),
  ]
}
