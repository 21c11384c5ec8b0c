/** Every recognized file and entry of foretell.yaml is used, contradicts another source, or is unused for a reason. */
import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { buildNodesDocument } from '../../server/src/core/reports/nodes/nodes-document.ts'
import { buildNodesReport } from '../../server/src/core/reports/nodes/nodes-report.ts'
import type { Snapshot } from '../../server/src/core/workspace/snapshot.ts'
import { createWorkspace } from '../../server/src/core/workspace/workspace.ts'
import { readFolder } from '../support/read-corpus.ts'

const root = join(import.meta.dirname, '../..')
const listFolders = (parent: string): readonly string[] =>
  readdirSync(join(root, parent), { withFileTypes: true }).flatMap(entry =>
    entry.isDirectory() ? `${parent}/${entry.name}` : [],
  )
const workspaces = [
  ...listFolders('samples'),
  ...listFolders('test/scenarios/cases').flatMap(folder =>
    ['files', 'before', 'solved'].map(name => `${folder}/${name}`),
  ),
].filter(folder => existsSync(join(root, folder)))

/** Reads the keys from the text, so that an entry which the model loses is missed here. */
function listKeys(scope: Record<string, object | undefined> | null, prefix = ''): readonly string[] {
  const list = (name: string) => Object.keys(scope?.[name] ?? {})
  return [
    ...['datacenters', 'nodes', 'keyspaces'].flatMap(name => list(name).map(key => `${name}.${key}`)),
    ...['workloads', 'assertions'].flatMap(name => list(name).map(index => `${name}[${index}]`)),
    ...(scope?.authentication === undefined ? [] : ['authentication']),
    ...Object.entries(scope?.clusters ?? {}).flatMap(([name, own]) => listKeys(own, `clusters.${name}.`)),
  ].map(key => prefix + key)
}

const listRecognized = ({ parsed, configs }: Snapshot): readonly string[] => [
  ...[...parsed].flatMap(([path, { kind }]) =>
    ['unrecognised', 'image-script', 'foretell-yaml'].includes(kind) ? [] : path,
  ),
  // An invalid entry is an error of its own.
  ...configs.all.flatMap(({ file, problems }) =>
    file && problems.length === 0 ? listKeys(parse(file.text)).map(key => `${file.path} ${key}`) : [],
  ),
]

test.each(workspaces)('%s', folder => {
  const workspace = createWorkspace()
  workspace.apply({ set: readFolder(join(root, folder)) })
  const snapshot = workspace.snapshot()

  const names = snapshot.inputs.map(({ file, key }) => (key ? `${file} ${key}` : file))
  expect(names).toEqual([...new Set(names)])
  expect(names).toEqual(expect.arrayContaining([...listRecognized(snapshot)]))

  const report = buildNodesReport(snapshot, snapshot.clusters, [])
  const options = { verbose: true, wireguardFileCount: 0, hasSchemaWithoutNodes: false }
  const shown = JSON.stringify(buildNodesDocument(report, options))
  for (const input of snapshot.inputs) {
    expect(shown).toContain(input.key ?? input.file)
    if (input.state === 'unused') expect(shown).toContain(input.why)
    if (input.state === 'contradicts')
      expect(snapshot.findings.map(({ rule }) => rule)).toContain('assertions/contradicts-files')
  }
})
