/** Tests that a deployment file with a syntax error gets one error, and that nothing is concluded from it. */
import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { parseAllDocuments } from 'yaml'
import { buildChangeReport } from '../../../server/src/core/change-review/change-report.ts'
import { getCompletions } from '../../../server/src/core/editor/completion.ts'
import { formatMessage } from '../../../server/src/core/findings/finding.ts'
import { toOneBasedRange } from '../../../server/src/core/source/one-based-range.ts'
import { parseYamlDocument } from '../../../server/src/core/syntax/yaml/yaml-document.ts'
import type { Snapshot } from '../../../server/src/core/workspace/snapshot.ts'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'
import { mutateYaml } from '../../conformance/deployments/yaml/mutations.ts'
import {
  ansibleWorkspace,
  composeWorkspace,
  type Files,
  iniWorkspace,
  kustomizeWorkspace,
  manifestWorkspace,
  operatorWorkspace,
} from '../../conformance/deployments/yaml/workspaces.ts'
import { shareOfRuns } from '../../support/test-size.ts'
import { runCommand } from '../cli/run-command.ts'

function analyze(files: Files): Snapshot {
  const workspace = createWorkspace()
  workspace.apply({ set: Object.entries(files).map(([path, text]) => ({ path, text })) })
  return workspace.snapshot()
}

function edit(files: Files, path: string, before: string, after: string): Files {
  expect(files[path]).toContain(before)
  return { ...files, [path]: files[path]!.replace(before, after) }
}

const listFindings = ({ findings }: Pick<Snapshot, 'findings'>) =>
  findings.map(({ rule, span }) => `${rule} ${span.file.path}:${toOneBasedRange(span).start.line}`)
const listNodes = ({ nodes }: Snapshot) => nodes.map(({ name }) => name)
const moveTo = (folder: string, files: Files): Files =>
  Object.fromEntries(Object.entries(files).map(([path, text]) => [`${folder}/${path}`, text]))

const workspaces = {
  compose: composeWorkspace,
  manifests: manifestWorkspace,
  kustomize: kustomizeWorkspace,
  operator: operatorWorkspace,
  ansible: ansibleWorkspace,
  ini: iniWorkspace,
}
const conflict = '<<<<<<< HEAD\n  a: 1\n=======\n  a: 2\n>>>>>>> topic\n'

describe('a file with a syntax error', () => {
  test.each<[keyof typeof workspaces, string, string, string, number, string]>([
    ['compose', 'compose.yaml', '  db2:\n    image', '  db2:\n\timage', 10, 'a tab'],
    ['compose', 'compose.yaml', '"orders"', '"orders', 5, 'never closed'],
    ['compose', 'compose.yaml', 'DC: west', 'DC:\u00a0west', 15, 'U+00A0'],
    ['compose', 'compose.yaml', '  db2:', '\u00a0\u00a0db2:', 9, 'U+00A0'],
    ['compose', 'compose.yaml', '  db2:', `${conflict}  db2:`, 9, 'merge conflict'],
    ['compose', 'compose.yaml', '  db2:', '  db1:', 9, 'occurs twice'],
    ['compose', 'compose.yaml', 'services:', 'services', 1, 'needs a colon'],
    ['compose', 'compose.yaml', '      CASSANDRA_DC: west', '       CASSANDRA_DC: west', 15, 'not indented like'],
    ['compose', 'compose.override.yaml', '"4G"', '"4G', 4, 'never closed'],
    ['manifests', 'k8s/west.yaml', '  replicas', '\treplicas', 7, 'a tab'],
    ['manifests', 'k8s/west.yaml', 'kind:', 'kind', 2, 'needs a colon'],
    ['manifests', 'k8s/west.yaml', 'value: west }', 'value: west', 16, 'closing brace'],
    ['manifests', 'k8s/settings.yaml', '"4G"', '"4G', 6, 'never closed'],
    ['kustomize', 'production/kustomization.yaml', '  - ../base', '\t- ../base', 2, 'a tab'],
    ['kustomize', 'production/kustomization.yaml', '"data"', '"data', 11, 'never closed'],
    ['kustomize', 'production/size.yaml', '  replicas', '\treplicas', 6, 'a tab'],
    ['kustomize', 'production/west.yaml', '  value', ' value', 3, 'indentation'],
    ['kustomize', 'base/west.yaml', '  replicas', '\treplicas', 7, 'a tab'],
    ['operator', 'cassandra.yaml', '    datacenters', '\tdatacenters', 11, 'a tab'],
    ['ansible', 'hosts.yml', '        db2', '\tdb2', 6, 'a tab'],
    ['ansible', 'group_vars/all.yml', '"orders"', '"orders', 1, 'never closed'],
    ['ansible', 'group_vars/all.yml', '"orders"', '{{ name }}', 1, 'needs quotes'],
    ['ansible', 'group_vars/all.yml', '"orders"', '!secret', 1, 'tag is unknown'],
    ['ansible', 'host_vars/db2.yml', '16\n', '16\n---\nb: 1\n', 3, 'second YAML document'],
    ['ansible', 'roles/node/defaults/main.yml', 'r1', 'r1: r2', 2, 'second colon'],
    ['ansible', 'roles/node/tasks/main.yml', '    dest', '   dest', 3, 'indentation'],
    ['ansible', 'site.yml', '  roles', '\troles', 2, 'a tab'],
    ['ini', 'hosts', '[west]', '[west', 4, 'section header'],
    ['ini', 'hosts', '[east]', '\ufeff[east]', 1, 'byte order mark'],
    ['ini', 'hosts', ':vars]', ':var]', 11, 'after the colon'],
    ['ini', 'hosts', '"west"', '"west', 5, 'never closed'],
    ['ini', 'hosts', 'dc=east', 'dc = east', 2, 'after the host name'],
    ['ini', 'hosts', 'db1 ', 'db[1-3] ', 2, 'range'],
    ['ini', 'hosts', 'ansible_user=', 'ansible_user: ', 12, 'vars section'],
    ['ini', 'hosts', 'east\nwest', 'east\nwets', 9, 'no section defines'],
    ['ini', 'hosts', '[west]', `${conflict}[west]`, 4, 'merge conflict'],
  ])('%s: %s with %j replaced by %j', (name, path, ...[before, after, line, message]) => {
    const snapshot = analyze(edit(workspaces[name], path, before, after))
    const rule = message === 'merge conflict' ? 'merge-conflict' : 'deployment-unreadable'
    expect(listFindings(snapshot)).toEqual([`syntax/${rule} ${path}:${line}`])
    expect(formatMessage(snapshot.findings[0]!)).toContain(message)
    expect(snapshot.coverage.notAnalyzed).toMatchObject([{ file: path, line }])
    expect([...snapshot.nodes, ...snapshot.templates]).toEqual([])
  })

  const brokenCompose = edit(composeWorkspace, 'compose.yaml', '  db2:', '\tdb2:')
  const syntaxError = 'syntax/deployment-unreadable compose.yaml:9'

  test('leaves a cluster in another folder with its schema', () => {
    const snapshot = analyze({ ...moveTo('local', brokenCompose), ...moveTo('cloud', operatorWorkspace) })
    expect(snapshot.nodes).toHaveLength(6)
    const keyspaces = snapshot.keyspaces.filter(({ name }) => name === 'shop')
    expect(keyspaces.map(({ statement }) => statement.file.path)).toEqual(['cloud/schema.cql'])
  })

  test.each([
    ['east', ['shop']],
    ['north', []],
  ])('leaves a schema beside it to the cluster that has its datacenters (%s)', (datacenter, names) => {
    const snapshot = analyze({
      'compose.yaml': brokenCompose['compose.yaml']!,
      'schema.cql': `CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', '${datacenter}': 1};`,
      'prod/db1/cassandra.yaml':
        'cluster_name: orders\nlisten_address: 10.0.0.1\nendpoint_snitch: GossipingPropertyFileSnitch\n',
      'prod/db1/cassandra-rackdc.properties': 'dc=east\nrack=r1\n',
    })
    expect(snapshot.keyspaces.map(({ name }) => name)).toEqual(names)
  })

  test('does not give its schema to another cluster', () => {
    const snapshot = analyze({ ...brokenCompose, 'compose.dev.yaml': 'services:\n  dev:\n    image: cassandra:5.0\n' })
    expect(listNodes(snapshot)).toEqual(['dev'])
    expect(snapshot.keyspaces).toEqual([])
  })

  test('leaves the overlays and inventories that do not depend on it', () => {
    const staging = { 'staging/kustomization.yaml': 'resources: [../base]\n' }
    const overlays = edit({ ...kustomizeWorkspace, ...staging }, 'production/size.yaml', '  replicas', '\treplicas')
    expect(listNodes(analyze(overlays))).toEqual(['db-east-0', 'db-west-0'])
    const inventories = { ...iniWorkspace, 'staging.ini': '[database]\ntest1 ansible_host=10.9.0.1 dc=east\n' }
    expect(listNodes(analyze(edit(inventories, 'host_vars/db2.yml', 'r2', '"r2')))).toEqual(['test1'])
  })

  test('does not turn mounted files or extended services into nodes', () => {
    const snapshot = analyze({
      'compose.yaml':
        'services:\n  db1:\n\textends: { file: compose.base.yaml, service: node }\n    volumes: [./db1/cassandra.yaml:/etc/cassandra/cassandra.yaml]\n',
      'compose.base.yaml': 'services:\n  node:\n    image: cassandra:5.0\n',
      'db1/cassandra.yaml': 'cluster_name: orders\nlisten_address: localhost\n',
    })
    expect(listFindings(snapshot)).toEqual(['syntax/deployment-unreadable compose.yaml:3'])
    expect(snapshot.nodes).toEqual([])
  })

  test('causes no findings in foretell.yaml', () => {
    const config =
      'nodes:\n  db1: { cores: 4 }\nassertions:\n  - shop survives any 1 node\nsuppress:\n  - { rule: seeds/too-few, reason: small }\n'
    expect(listFindings(analyze({ ...brokenCompose, 'foretell.yaml': config }))).toEqual([syntaxError])
  })

  test('is the only change when it is broken, renamed or fixed', () => {
    const [intact, broken] = [analyze(composeWorkspace), analyze(brokenCompose)]
    const breaking = buildChangeReport(intact, broken, undefined)
    expect([breaking.changes, listFindings({ findings: breaking.added }), breaking.fixed]).toEqual([
      [],
      [syntaxError],
      [],
    ])
    const fixing = buildChangeReport(broken, intact, undefined)
    expect([fixing.changes, listFindings({ findings: fixing.fixed })]).toEqual([[], [syntaxError]])
    expect(fixing.added).toEqual(intact.findings)
    expect(fixing.coverage.notAnalyzed.map(({ file }) => file)).toContain('compose.yaml')
    expect(buildChangeReport(intact, analyze(moveTo('docker', brokenCompose)), undefined).changes).toEqual([])
  })

  test('is reported after a keystroke, and no longer after the next one', () => {
    const workspace = createWorkspace()
    const type = (files: Files) => {
      workspace.apply({ set: [{ path: 'compose.yaml', text: files['compose.yaml']! }] })
      expect(workspace.checkEdits()).toBeUndefined()
      return workspace
        .snapshot()
        .getFileFindings('compose.yaml')
        .filter(({ rule }) => rule.startsWith('syntax/'))
    }
    expect([composeWorkspace, brokenCompose, composeWorkspace].map(files => type(files).length)).toEqual([0, 1, 0])
  })

  test.each([
    [
      operatorWorkspace,
      'cassandra.yaml',
      'num_tokens: 16',
      'num_tokens: 16\n        concurrent_re',
      'concurrent_reads: ',
    ],
    [composeWorkspace, 'compose.yaml', 'DC: west', 'DC: "ea', 'east'],
    [composeWorkspace, 'compose.yaml', 'DC: west', 'DC: west\n      CASSANDRA_RA', 'CASSANDRA_RACK: '],
  ])('still has completion for a half-typed line (%#)', (files, path, ...[before, typed, expected]) => {
    const edited = edit(files, path, before, typed)
    const items = getCompletions(analyze(edited), path, edited[path]!.indexOf(typed) + typed.length)
    expect(items.map(({ insertText }) => insertText)).toContain(expected)
  })
})

test.each<[string, string]>([
  ['web/compose.yaml', 'services:\n  app:\n\timage: shop\n    environment: [CASSANDRA_HOST=db1]\n'],
  ['k8s/app.yaml', 'apiVersion: v1\nkind: Service\nmetadata:\n  name: web\n\tlabels: {}\n'],
  ['web/kustomization.yaml', 'resources:\n\t- app.yaml\n'],
  ['group_vars/webservers.yml', 'cassandra_host: "db1\n'],
  ['roles/nginx/tasks/main.yml', '- name: "install\n'],
  ['web.yml', '- hosts: web\n\troles: [nginx]\n'],
  ['tox.ini', '[tox]\nenvlist = py3\n[testenv:lint]\ndeps =\n  cassandra-driver\n'],
  ['etc/hosts', '10.0.0.1 cassandra1\n'],
  ['.github/workflows/ci.yml', 'jobs:\n\ttest:\n    image: cassandra:5.0\n'],
  ['group_vars/database.yml', '$ANSIBLE_VAULT;1.1;AES256\n3638\n'],
  [
    'chart/templates/db.yaml',
    'apiVersion: apps/v1\nkind: StatefulSet\n{{- if .Values.on }}\nimage: cassandra\n{{- end }}\n',
  ],
  ['ci/compose.yaml', 'services:\n{% for n in nodes %}\n  db{{ n }}:\n    image: cassandra:5.0\n{% endfor %}\n'],
  ['ci/db.yaml', 'apiVersion: apps/v1\nkind: StatefulSet\nmetadata: { name: ${NAME} }\nimage: cassandra\n'],
])('reports no syntax error for the unrelated file or template %s', (path, text) => {
  const snapshot = analyze({ ...ansibleWorkspace, ...manifestWorkspace, [path]: text })
  expect(listFindings(snapshot).filter(finding => finding.startsWith('syntax/'))).toEqual([])
  expect(listNodes(snapshot).sort()).toEqual(['db-east-0', 'db-west-0', 'db1', 'db2'])
})

test.each(Object.entries(workspaces))('%s: tabs after colons change nothing', (_, files) => {
  const saved = Object.entries(files).map(([path, text]): [string, string] => [
    path,
    /\.ya?ml$/.test(path) ? text.replace(/: /g, ':\t').replace(/:\n/g, ':\t\n') : text,
  ])
  const [expected, actual] = [analyze(files), analyze(Object.fromEntries(saved))]
  expect(expected.nodes.length).toBeGreaterThan(1)
  expect([listNodes(actual), listFindings(actual)]).toEqual([listNodes(expected), listFindings(expected)])
  expect(actual.coverage).toEqual(expected.coverage)
})

describe('limits', () => {
  const laughs = Array.from({ length: 25 }, (_, i) => `x-${i + 1}: &a${i + 1} [*a${i}, *a${i}]\n`).join('')
  const compose = composeWorkspace['compose.yaml']!
  test.each([
    ['compose.yaml', `x-0: &a0 [1]\n${laughs}${compose}`, '1,000,000 values'],
    ['compose.yaml', `x-0: ${'['.repeat(5000)}${']'.repeat(5000)}\n${compose}`, '100 levels'],
    ['foretell.yaml', `x-0: &a0 [1]\n${laughs}`, '1,000,000 values'],
    [
      'cassandra.yaml',
      `cluster_name: a\nnum_tokens: 4\nseed_provider:\n  x-0: &a0 [1]\n${laughs.replace(/^x/gm, '  x')}`,
      '1,000,000 values',
    ],
  ])('%s past a limit ends the run with status 2 (%#)', async (path, text, message) => {
    const { status, output } = await runCommand(['check', '--format', 'json'], [[path, text]])
    expect(output).toContain(message)
    expect(status).toBe(2)
  })

  test('thousands of aliases are within the limits', () => {
    const aliases = `x-list: &list [a, b]\nx-uses: [${'*list, '.repeat(6000)}]\n`
    expect(listNodes(analyze({ 'compose.yaml': aliases + compose }))).toEqual(['db1', 'db2'])
  })
})

test.each<[keyof typeof workspaces, string]>([
  ['compose', 'compose.yaml'],
  ['manifests', 'k8s/west.yaml'],
  ['operator', 'cassandra.yaml'],
  ['ansible', 'hosts.yml'],
  ['ansible', 'group_vars/all.yml'],
])('%s: a mutation of %s that no YAML parser accepts is never green', (name, path) => {
  const files = workspaces[name]
  const isRejected = (text: string) =>
    parseAllDocuments(text).some(({ errors }) => errors.length > 0) &&
    text.split(/^---$/m).some(document => parseYamlDocument({ path, text: document }).problems.length > 0)
  // Only SnakeYAML rejects a tab between the tokens of a line, or in brackets.
  const mutations = mutateYaml(files[path]!).filter(text => isRejected(text.replace(/(?<=\S ?|[[{][^\]}]*)\t/g, ' ')))
  fc.assert(
    fc.property(mutations, text => {
      const { findings, coverage } = analyze({ ...files, [path]: text })
      expect(findings.map(({ rule, span }) => [rule, span.file.path])).toEqual([['syntax/deployment-unreadable', path]])
      expect(coverage.notAnalyzed.map(({ file }) => file)).toEqual([path])
    }),
    { numRuns: shareOfRuns(40) },
  )
})
