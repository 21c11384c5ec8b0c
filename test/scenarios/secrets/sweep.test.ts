/**
 * Plants secrets that no name gives away, in the situations that make Foretell speak about their lines, and reads every
 * output. The commands and formats come from the command table and the rules from their list, so new ones are covered.
 */

import { createHash } from 'node:crypto'
import { describe, expect, test } from 'vitest'
import type { CodeAction } from 'vscode-languageserver'
import { commandTable } from '../../../server/src/cli/arguments/command-table.ts'
import { allRules } from '../../../server/src/core/rules/all-rules.ts'
import { healthyCluster, parseFixture } from '../../support/fixture.ts'
import { share } from '../../support/test-size.ts'
import { runCommand } from '../../unit/cli/run-command.ts'
import { startLspSession } from '../../unit/lsp/lsp-session.ts'
import { findLeaks } from './planted-secrets.ts'

type Files = Map<string, string>

/** By file. `@@` is the secret. */
const places: readonly (readonly [file: string, lines: string])[] = [
  ['cassandra.yaml', 'full_query_logging_options:\n  archive_command: /opt/bin/upload --as @@ %path'],
  [
    'cassandra.yaml',
    'audit_logging_options:\n  logger:\n    - class_name: org.acme.Sink\n      parameters:\n        - route: @@',
  ],
  ['cassandra.yaml', 'role_manager:\n  class_name: org.acme.Roles\n  parameters: { login: @@ }'],
  ['jvm-server.options', '-javaagent:/opt/trace.jar=site=@@'],
  ['jvm-server.options', '-Dacme.uplink=@@'],
  ['jvm-server.options', '-XX:OnError=/opt/bin/wake @@'],
  ['cassandra-env.sh', 'JVM_OPTS="$JVM_OPTS -Dacme.mirror=@@"'],
  ['cassandra-rackdc.properties', 'acme_login=@@'],
  ['wg0.conf', 'PostUp = /opt/bin/announce --as @@'],
]

const hosts = ['db1', 'db2', 'db3']
const secrets: string[] = []

/** A person's password is made of words. On a damaged line, only what a machine has made can be recognized. */
function createSecret(form: 'chosen' | 'issued'): string {
  const hash = createHash('sha256').update(`${secrets.length}`).digest()
  const syllables = [...hash.subarray(0, 7)].map(byte => 'bdgkmpvz'[byte % 8]! + 'aeiou'[byte % 5]!)
  secrets.push(form === 'chosen' ? syllables.join('') : hash.toString('hex').slice(0, 32))
  return secrets.at(-1)!
}

function createCluster(getLines: (host: string, file: string) => string): Files {
  const files = healthyCluster(1, 3).set('foretell.yaml', 'cassandra: "5.0"\n')
  for (const host of hosts)
    for (const file of new Set(places.map(([name]) => name))) {
      const path = `dc1/${host}/${file}`
      const start = file === 'wg0.conf' ? `[Interface]\nAddress = 10.99.0.${host.at(-1)}/24\n` : (files.get(path) ?? '')
      files.set(path, `${start.trimEnd()}\n${getLines(host, file)}`)
    }
  return files
}

/** Fills every place. Hosts with the same version have the same secrets, and those without one lack the lines. */
function plantEverywhere(versions: readonly (readonly string[] | undefined)[]): Files {
  return createCluster((host, file) => {
    const values = versions[hosts.indexOf(host)]
    return places
      .map(([name, lines], i) => (values && name === file ? `${lines.replace('@@', values[i]!)}\n` : ''))
      .join('')
  })
}

/** Known settings, whose values only their origin hides. */
function plantInVaults(versions: readonly (readonly string[] | undefined)[]): Files {
  const templates = {
    'cassandra.yaml': `${healthyCluster(1, 3)
      .get('dc1/db1/cassandra.yaml')!
      .replace(/^(\w+_address:).*/gm, '$1 {{ ansible_host }}')}
hints_directory: /srv/{{ share }}/hints
internode_compression: {{ mode }}
full_query_logging_options:
  archive_command: /opt/bin/upload {{ uploader }}
`,
    'jvm-server.options': '-XX:HeapDumpPath=/mnt/{{ share }}\n',
  }
  const tasks = Object.keys(templates).map(
    name => `    - template: { src: ${name}.j2, dest: /etc/cassandra/${name} }\n`,
  )
  return new Map([
    ['hosts.ini', `[cassandra]\n${hosts.map((host, i) => `${host} ansible_host=10.20.1.1${i + 1}\n`).join('')}`],
    ['site.yml', `- hosts: cassandra\n  tasks:\n${tasks.join('')}`],
    ...Object.entries(templates).map(([name, text]) => [`templates/${name}.j2`, text] as const),
    ...hosts.flatMap((host, i) => {
      const [share = 'plain', mode = 'dc', uploader = 'none'] = versions[i] ?? []
      // Only the first host has a mistyped mode, and the key of the command is in no vault.
      return [
        [
          `host_vars/${host}/vault.yml`,
          `share: ${share}\nmode: ${i === 0 && versions[0] !== versions[2] ? mode : 'dc'}\n`,
        ],
        [`host_vars/${host}/vars.yml`, `uploader: ${uploader}\n`],
      ] as const
    }),
  ])
}

const settings = 'full_query_logging_options,audit_logging_options.logger,role_manager,hints_directory'
const requiredArguments: Readonly<Record<string, readonly (readonly string[])[]>> = {
  check: [[], ['--fix', '--diff'], ['--baseline', 'known.json', '--update-baseline']],
  nodes: [['--settings', settings]],
  simulate: [['--lose', 'node:db1']],
  plan: [
    ['--base', 'base'],
    ['add-node', '--dc', 'dc1', '--new', 'db4=10.20.1.14,rack1'],
  ],
  diff: [['--base', 'base']],
  report: [['--base', 'base', '--output', 'report.html']],
}

/** Every command that reads a workspace, in every format. */
const commandLines = Object.entries(commandTable).flatMap(([name, command]) => {
  const { options } = command
  if (!('config' in options)) return []
  const formats = 'format' in options ? options.format.choices.map(format => ['--format', format]) : [[]]
  const [first = [], ...others] = requiredArguments[name] ?? []
  const lines = [
    ...formats.map(format => [...first, ...format]),
    ...others.flatMap(words => (name === 'plan' ? formats : [[]]).map(format => [...words, ...format])),
  ]
  return lines.map(words => [name, ...words, ...('verbose' in options ? ['--verbose'] : [])])
})

/** Returns what the commands print and write. */
async function readOutputs(base: Files, now: Files, lines: readonly (readonly string[])[]): Promise<string> {
  const inFolder = (folder: string, files: Files) =>
    [...files].map(([path, text]) => [`${folder}/${path}`, text] as const)
  const both = new Map([...inFolder('base', base), ...inFolder('now', now)])
  let all = ''
  for (const line of lines) {
    const [given, path] = line.includes('--base') ? [both, 'now'] : [now, '.']
    const { output, errorOutput, files } = await runCommand([...line, path], given, { columns: 400 })
    const written = [...files].flatMap(([path, text]) => (given.has(path) ? [] : text))
    expect(
      output.match(/"newText": ".*•|"insertedContent": \{\s*"text": ".*•|^[+-]\S.*•/gm),
      'masks in edits',
    ).toBeNull()
    all += [`$ ${line.join(' ')}`, output, errorOutput, ...written].join('\n')
  }
  return all
}

/** Reads the problems, lenses and fixes of the first host's files, and their hovers, which may show their own secrets. */
async function readEditor(files: Files, paths: readonly string[]): Promise<{ messages: string; hovers: string }> {
  const editor = await startLspSession(Object.fromEntries(files))
  const [messages, hovers]: [unknown[], unknown[]] = [[], []]
  for (const path of paths) {
    await editor.open(path)
    const lines = files.get(path)!.split('\n')
    const textDocument = { uri: editor.uri(path) }
    const range = { start: { line: 0, character: 0 }, end: { line: lines.length, character: 0 } }
    const context = { diagnostics: [] }
    const actions = await editor.request<CodeAction[]>('textDocument/codeAction', { textDocument, range, context })
    messages.push(
      actions.map(({ title }) => title),
      await editor.request('textDocument/codeLens', { textDocument }),
    )
    for (const [line, text] of lines.entries())
      for (const character of [text.search(/\w|$/), Math.max(0, text.length - 4)])
        hovers.push(await editor.request('textDocument/hover', { textDocument, position: { line, character } }))
  }
  messages.push(...editor.published.values())
  await editor.end()
  return { messages: JSON.stringify(messages), hovers: JSON.stringify(hovers) }
}

const [a, b] = [0, 1].map(() => places.map(() => createSecret('chosen'))) as [string[], string[]]
const edits = {
  'differs on one host': [
    [a, a, a],
    [a, a, b],
  ],
  'is only on one host': [[], [undefined, undefined, a]],
  'is lost on one host': [
    [a, a, a],
    [a, a],
  ],
  'is changed everywhere': [
    [a, a, a],
    [b, b, b],
  ],
  'is removed': [[a, a, a], []],
} as const

describe.each([
  ['free text', plantEverywhere, 'dc1/db1/cassandra.yaml'],
  ['a variable of Ansible', plantInVaults, 'templates/cassandra.yaml.j2'],
] as const)('%s', (_, plant, openPath) => {
  test.each(share(Object.entries(edits)))(
    'that %s reaches no command',
    async (_, [base, now]) => {
      const output = await readOutputs(plant(base), plant(now), commandLines)
      expect(findLeaks(output, secrets)).toEqual([])
      expect(output.includes('full_query_logging_options.archive_command')).toBe(true)
    },
    300_000,
  )

  test('that differs on one host is named with its line, but not shown in the editor', async () => {
    const files = plant([a, a, b])
    const { messages, hovers } = await readEditor(files, [openPath])
    expect(findLeaks(messages, secrets)).toEqual([])
    expect(
      findLeaks(
        hovers,
        secrets.filter(secret => !files.get(openPath)!.includes(secret)),
      ),
    ).toEqual([])

    const { output } = await runCommand(['check', '--format', 'concise', '.'], files)
    expect(output).toMatch(/db3\/\w+\.ya?ml:\d+:.*Node db3 has a different full_query_logging_options.archive_command/)
  })
})

/** These pass through the model, so any sentence may have them. */
function plantAddresses(lastHost: Readonly<Record<string, string>>): Files {
  const files = plantInVaults([])
  const template = files
    .get('templates/cassandra.yaml.j2')!
    .replaceAll('ansible_host', 'address')
    .replace(/- seeds: .*/, '- seeds: "{{ seeds }}"')
  files.set('templates/cassandra.yaml.j2', `${template}storage_port: {{ port }}\nconcurrent_reads: {{ reads }}\n`)
  files.set('schema.cql', "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};\n")
  files.set('templates/rackdc.j2', 'dc=dc1\nrack=rack1\n')
  const task = '    - template: { src: rackdc.j2, dest: /etc/cassandra/cassandra-rackdc.properties }\n'
  files.set('site.yml', files.get('site.yml') + task)
  for (const [index, host] of hosts.entries()) {
    const usual = { address: `10.83.61.2${index}`, seeds: '10.83.61.20,10.83.61.21', port: '7583', reads: '583' }
    const lines = Object.entries({ ...usual, ...(host === 'db3' && lastHost) }).map(pair => `${pair.join(': ')}\n`)
    files.set(`host_vars/${host}/vault.yml`, files.get(`host_vars/${host}/vault.yml`) + lines.join(''))
  }
  return files
}

const addressPattern = /^.*(?:10\.83\.61\.\d|\b758[34]\b|\b583\b|ring\.example|fd83:).*$/gm

test.each(
  share([
    { port: '7584' },
    { address: '10.83.61.29' },
    { address: '10.83.61.20' },
    { seeds: '10.83.61.20,10.83.61.77' },
    { seeds: 'first.ring.example,fd83:0::7', reads: '-583' },
  ]),
)(
  'the addresses and numbers of a vault reach no command if one host gets %j',
  async edit => {
    const output = await readOutputs(plantAddresses({}), plantAddresses(edit), commandLines)
    expect(output.match(addressPattern)).toBeNull()
  },
  300_000,
)

test('a command points to the line of an address in a vault', async () => {
  const words = ['plan', 'replace-node', '--node', 'db2', '--new', 'db4=10.20.1.14', '.']
  const { output } = await runCommand(words, plantAddresses({}), { columns: 400 })
  expect(output.match(addressPattern)).toBeNull()
  expect(output).toContain('-Dcassandra.replace_address_first_boot=<value at host_vars/db2/vault.yml:3:10>')
  expect(output).toContain('Look them up first')
  expect(output).not.toMatch(/^ *\+ .*•/m)
})

test('a host name that is partly from a vault is hidden whole', async () => {
  const plant = (relay: string) => {
    const files = plantAddresses({ relay })
    const [path, line] = [
      'templates/cassandra.yaml.j2',
      "broadcast_rpc_address: {{ relay | default('a') }}.example.net",
    ]
    return files.set(
      path,
      `${files.get(path)!.replace('{{ seeds }}', "{{ seeds }},{{ relay | default('a') }}.lan")}${line}\n`,
    )
  }
  const lines = [
    ['nodes', '--format', 'json'],
    ['check', '--verbose'],
    ['diff', '--base', 'base'],
  ]
  const output = await readOutputs(plant(createSecret('issued')), plant(createSecret('issued')), lines)
  expect(findLeaks(output, secrets)).toEqual([])
  expect(output).toContain('broadcast_rpc_address')
})

test.each([
  ["comment = 'sync @@'", "comment = '@@'"],
  ["comment = 'sync'", "comment = 'sync @@"],
  ["compression = {'class': 'org.acme.Seal', 'kms': '@@'}", "compression = {'class': 'org.acme.Seal', 'kms': '@@'}"],
  ["comment = ''", "compression {'class': 'org.acme.Seal', 'kms': '@@'}"],
])('a token is not shown if a table goes from %j to %j', async (...options) => {
  const [base, now] = options.map(option => {
    const keyspace = "CREATE KEYSPACE mail WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};"
    const table = `CREATE TABLE mail.box (id int PRIMARY KEY)\nWITH ${option.replace('@@', createSecret('issued'))};`
    return healthyCluster(1, 3).set('mail.cql', `${keyspace}\n${table}\n`)
  }) as [Files, Files]
  const output = await readOutputs(base, now, [['check'], ['diff', '--base', 'base'], ['plan', '--base', 'base']])
  expect(findLeaks(output, secrets)).toEqual([])
  expect(output).toContain('mail.cql')
})

const damages: Readonly<Record<string, (line: string) => string>> = {
  'a misspelled key': line => line.replace(/([a-z]{2})[a-z]/i, '$1'),
  'no separator': line => line.replace(/ ?(?::(?= )|=)/, ''),
  'an open quote': line => line.replace(/(?<=: |= ?)(?=\S)/, '"'),
  'too much indentation': line => `   ${line}`,
  'a copy': line => `${line}\n${line.replace('@@', createSecret('issued'))}`,
  'a slip below': line => `${line}\nMTUU [1`,
}

test.each(
  share(Object.entries(damages).flatMap(([name, damage]) => places.map(place => [...place, name, damage] as const))),
)('in %s, %j with %s is not quoted', async (file, lines, _, damage) => {
  const secret = createSecret('issued')
  const [base, now] = [lines, lines.replace(/^.*@@.*$/m, damage)].map(text =>
    createCluster((host, name) => (host === 'db3' && name === file ? `${text.replace('@@', secret)}\n` : '')),
  ) as [Files, Files]
  const quoting = commandLines.filter(
    ([name, ...words]) => ['check', 'diff'].includes(name!) && words.some(word => /^(?:pretty|json|--fix)$/.test(word)),
  )
  expect(findLeaks(await readOutputs(base, now, quoting), secrets)).toEqual([])
})

test.each(share(allRules).map(rule => [rule.id, rule] as const))(
  '%s quotes no secret near its example',
  async (_, rule) => {
    const { files, before = files, marks } = parseFixture(rule.invalid)
    const plant = (some: typeof files): Files =>
      new Map(
        some.map(({ path, text }) => {
          const planted = places.findLast(([name]) => path.endsWith(name))?.[1].replace('@@', createSecret('chosen'))
          const lines = text.split('\n')
          // Directly above the finding, unless that would end a block.
          const marked = marks.find(mark => mark.path === path && /^\w|^-[A-Z]/.test(lines[mark.line] ?? ''))?.line
          return [path, planted ? lines.toSpliced(marked ?? lines.length, 0, planted).join('\n') : text]
        }),
      )
    const command = rule.scope === 'change' ? ['diff', '--base', 'base'] : ['check']
    const output = await readOutputs(plant(before), plant(files), [
      [...command, '--verbose'],
      [...command, '--format', 'json'],
    ])
    expect(findLeaks(output, secrets)).toEqual([])
  },
)

test.each([
  ['cassandra.yaml', 'hints_directory: /srv/a1b2/hints', '/srv/a1b2/hints'],
  ['cassandra.yaml', 'hints_directoy: /srv/quarry/hints', '/srv/quarry/hints'],
  ['cassandra.yaml', 'made_up_limit: 64MiB/s', '64MiB/s'],
  ['cassandra.yaml', 'internode_compression: datacentre', 'datacentre'],
  ['cassandra.yaml', 'role_manager:\n  class_name: org.acme.Roles\n  parameters: { login: hidden }', 'org.acme.Roles'],
  ['wg0.conf', 'PostUp = ip route add 10.7.0.0/24 dev %i\nMTUU = 1', 'ip route add 10.7.0.0/24'],
  ['jvm-server.options', '-XX:+UseBMI2Instructions', 'UseBMI2Instructions'],
  ['wg0.conf', 'PostUp = wg set %i private-key /etc/wireguard/wg0.key\nMTUU = 1', '/etc/wireguard/wg0.key'],
])('in %s, %j is still shown', async (file, lines, value) => {
  const base = createCluster(() => '')
  const now = createCluster((host, name) => (host === 'db3' && name === file ? `${lines}\n` : ''))
  const output = await readOutputs(base, now, [
    ['check', '--verbose'],
    ['diff', '--base', 'base'],
  ])
  expect(output.includes(value)).toBe(true)
})
