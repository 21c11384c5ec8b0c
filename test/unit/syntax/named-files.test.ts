/** Tests that a file that a deployment file names reaches the readers, whatever its name and content. */
import { expect, test } from 'vitest'
import { loadWorkspace } from '../../../server/src/cli/input/load-workspace.ts'
import { listNamedPaths } from '../../../server/src/core/syntax/named-files.ts'
import { createNodeJsCliHost } from '../../../server/src/entry/node-host.ts'
import { silentIo } from '../../scenarios/cases/run-cli.ts'
import { createTempFolder } from '../entry/temp-folder.ts'
import { startLspSession } from '../lsp/lsp-session.ts'

const compose = `
include:
  - path: [parts/a.yml, "parts/b c.yml"]
services:
  db:
    image: cassandra:5.0
    extends: { file: ../base.yml, service: db }
    env_file:
      - \${SETTINGS:-config/db.vars} # shared
    volumes:
      - ./backup.tar:/backup.tar
      - \${PWD}/conf/first.yml:/etc/cassandra/cassandra.yaml:ro
      - type: bind
        source: conf/rack
        target: /etc/cassandra/cassandra-rackdc.properties
secrets:
  password:
    file: password.key
`

const kustomization = `
resources:
- set.json
patches:
  - path: size.json
configMapGenerator:
  - name: settings
    files: [cassandra.yaml=first.txt]
secretGenerator:
  - name: login
    envs: [password.key]
`

test.each([
  [
    'compose.yaml',
    compose,
    ['app/parts/a.yml', 'app/parts/b c.yml', 'base.yml', 'app/config/db.vars', 'app/conf/first.yml', 'app/conf/rack'],
  ],
  ['kustomization.yaml', kustomization, ['app/set.json', 'app/size.json', 'app/first.txt']],
  ['.env', 'COMPOSE_FILE=a.yml:b.yml\n', ['app/a.yml', 'app/b.yml']],
  ['ansible.cfg', '[defaults]\ninventory = east, ./west\n', ['app/east', 'app/west']],
  [
    'site.yml',
    '- hosts: db\n  vars_files: config/db.json\n  tasks:\n    - import_tasks: steps.yml\n',
    ['app/config/db.json', 'app/steps.yml'],
  ],
])('finds the files that %s names, but no secrets or data', (name, text, expected) => {
  const paths = listNamedPaths({ path: `app/${name}`, text })
  expect(paths).toEqual(expect.arrayContaining(expected))
  expect(paths.filter(path => /password|backup/.test(path))).toEqual([])
})

test('the command line reads named files inside the workspace, and no other unrelated files', () => {
  const { path } = createTempFolder({
    'outside.json': '[]',
    'app/kustomization.yaml': 'resources: [size.json, plain.yaml, ../outside.json, missing.json, size.json/below]\n',
    'app/size.json': '[]',
    'app/plain.yaml': 'kind: Namespace\n',
    'app/other.yaml': 'kind: Namespace\n',
  })
  const host = createNodeJsCliHost(`${path}/app`, silentIo)
  const { snapshot } = loadWorkspace({ paths: [], cassandra: undefined, config: undefined }, host)
  expect([...snapshot.parsed.keys()]).toEqual(['kustomization.yaml', 'plain.yaml', 'size.json'])
})

test('the language server reads a named file', async () => {
  const session = await startLspSession({
    'compose.yaml': 'services:\n  db:\n    image: cassandra:5.0\n    env_file: db.vars\n',
    'db.vars': 'CASSANDRA_NUM_TOKENS=many\n',
  })
  expect(session.published.get('db.vars')).toHaveLength(1)
  await session.end()
})
