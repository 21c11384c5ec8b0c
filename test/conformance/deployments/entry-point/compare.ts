/**
 * Compares Foretell's model of the entry point with the recorded results of the real script for random environments.
 */
import { readFileSync } from 'node:fs'
import type { CassandraContainer, Container } from '../../../../server/src/core/deployments/image/container.ts'
import { simulateContainerStart } from '../../../../server/src/core/deployments/image/start-container.ts'
import { mapWholeFile } from '../../../../server/src/core/source/mapped-text.ts'
import { createSpan } from '../../../../server/src/core/source/span.ts'
import { parseYamlDocument } from '../../../../server/src/core/syntax/yaml/yaml-document.ts'
import { findYamlEntry } from '../../../../server/src/core/syntax/yaml/yaml-tree.ts'
import { type EntryPointInput, entryPointInputs } from './environments.ts'
import { type EntryPointResult, recordedResultsPath, unpackResults } from './recorded-results.ts'

const declaration = createSpan({ path: 'compose.yaml', text: 'cassandra:4.1' }, 0, 13)

function simulateStartup({ yaml, rackdc, environment }: EntryPointInput): CassandraContainer {
  const mount = (name: string, text: string) => {
    const path = `/etc/cassandra/${name}`
    return { target: path, content: { path: name, text }, isReadOnly: false, span: declaration }
  }
  const variables = Object.entries(environment).map(([name, text]) => {
    const file = { path: name, text }
    return [name, { value: mapWholeFile(file), name: createSpan(file, 0, 0) }] as const
  })
  const container: Container = {
    path: 'compose.yaml/node',
    declaration,
    uniqueName: '203.0.113.99',
    image: { value: 'cassandra:4.1', span: declaration },
    variables: new Map(variables),
    mayHaveMoreVariables: false,
    mounts: [mount('cassandra.yaml', yaml), mount('cassandra-rackdc.properties', rackdc)],
  }
  const result = simulateContainerStart(container)
  if (result?.kind !== 'node') throw new Error('no node')
  return result
}

/** Describes the mismatch for one environment, or returns undefined if there is none. */
function describeMismatch(input: EntryPointInput, expected: EntryPointResult): string | undefined {
  const { cassandraYaml, rackdc, faults } = simulateStartup(input)
  const unreadableValues = faults.filter(fault => fault.kind === 'value-mangled' && fault.actualValue === undefined)
  const { root, problems } = parseYamlDocument({ path: 'cassandra.yaml', text: expected.yaml })
  const name = root?.kind === 'mapping' ? findYamlEntry(root, 'cluster_name')?.value : undefined
  const isReadable = problems.length === 0 && name?.kind === 'scalar'
  const environmentJson = JSON.stringify(input.environment)
  if (!expected.starts)
    return unreadableValues.length > 0 ? undefined : `the container stops, and nothing is said: ${environmentJson}`
  // If the real output is unreadable, Foretell renders the intended value instead.
  if (unreadableValues.length > 0)
    return isReadable && expected.rackdc === rackdc?.text ? `said without need: ${environmentJson}` : undefined
  const actual = cassandraYaml!.text.replaceAll('${address of the container}', '203.0.113.99')
  if (actual !== expected.yaml)
    return `cassandra.yaml: ${environmentJson}\n${formatFirstDifference(actual, expected.yaml)}`
  return rackdc!.text === expected.rackdc
    ? undefined
    : `rackdc: ${environmentJson}\n${formatFirstDifference(rackdc!.text, expected.rackdc)}`
}

function formatFirstDifference(actual: string, expected: string): string {
  const lines = expected.split('\n')
  const lineIndex = actual.split('\n').findIndex((line, index) => line !== lines[index])
  return `  ours ${JSON.stringify(actual.split('\n')[lineIndex])}\n  real ${JSON.stringify(lines[lineIndex])}`
}

/** Returns one message for each environment whose result differs from the recorded one. */
export function diffRecordedResults(): readonly string[] {
  const results = unpackResults(readFileSync(recordedResultsPath, 'utf8'))
  if (results.length !== entryPointInputs.length)
    return [`${results.length} answers to ${entryPointInputs.length} questions`]
  return entryPointInputs.flatMap((input, index) => describeMismatch(input, results[index]!) ?? [])
}
