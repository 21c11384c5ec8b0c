/** What is said here of drawn environments, beside the real script's own answers. */
import { readFileSync } from 'node:fs'
import type { Container, StartedCassandra } from '../../../server/src/core/deployments/image/container.ts'
import { startContainer } from '../../../server/src/core/deployments/image/start-container.ts'
import { wholeFile } from '../../../server/src/core/source/placed-text.ts'
import { spanOf } from '../../../server/src/core/source/span.ts'
import { parseYamlDocument } from '../../../server/src/core/syntax/yaml/yaml-document.ts'
import { entryOf } from '../../../server/src/core/syntax/yaml/yaml-tree.ts'
import { type Answer, answersPath, unpacked } from './answers.ts'
import { type Question, questions } from './environments.ts'

const declaration = spanOf({ path: 'compose.yaml', text: 'cassandra:4.1' }, 0, 13)

function started({ yaml, rackdc, environment }: Question): StartedCassandra {
  const mount = (name: string, text: string) => {
    const path = `/etc/cassandra/${name}`
    return { target: path, holds: { path: name, text }, isReadOnly: false, span: declaration }
  }
  const variables = Object.entries(environment).map(([name, text]) => {
    const file = { path: name, text }
    return [name, { value: wholeFile(file), name: spanOf(file, 0, 0) }] as const
  })
  const container: Container = {
    path: 'compose.yaml/node',
    declaration,
    ownName: '203.0.113.99',
    image: { value: 'cassandra:4.1', span: declaration },
    variables: new Map(variables),
    variablesMayBeElsewhere: false,
    mounts: [mount('cassandra.yaml', yaml), mount('cassandra-rackdc.properties', rackdc)],
  }
  const answer = startContainer(container)
  if (answer?.kind !== 'node') throw new Error('no node')
  return answer
}

/** Differences of one environment, in a line. */
function difference(question: Question, real: Answer): string | undefined {
  const { cassandraYaml, rackdc, faults } = started(question)
  const lost = faults.filter(fault => fault.kind === 'value-mangled' && fault.arrives === undefined)
  const { root, problems } = parseYamlDocument({ path: 'cassandra.yaml', text: real.yaml })
  const name = root?.kind === 'mapping' ? entryOf(root, 'cluster_name')?.value : undefined
  const isReadable = problems.length === 0 && name?.kind === 'scalar'
  const shown = JSON.stringify(question.environment)
  if (!real.starts) return lost.length > 0 ? undefined : `the container stops, and nothing is said: ${shown}`
  // Where nothing can be read, the value is written as it was meant.
  if (lost.length > 0) return isReadable && real.rackdc === rackdc?.text ? `said without need: ${shown}` : undefined
  const ours = cassandraYaml!.text.replaceAll('${address of the container}', '203.0.113.99')
  if (ours !== real.yaml) return `cassandra.yaml: ${shown}\n${firstDifference(ours, real.yaml)}`
  return rackdc!.text === real.rackdc ? undefined : `rackdc: ${shown}\n${firstDifference(rackdc!.text, real.rackdc)}`
}

function firstDifference(ours: string, real: string): string {
  const lines = real.split('\n')
  const at = ours.split('\n').findIndex((line, index) => line !== lines[index])
  return `  ours ${JSON.stringify(ours.split('\n')[at])}\n  real ${JSON.stringify(lines[at])}`
}

/** One line for each environment that comes out otherwise. */
export function differencesFromKept(): readonly string[] {
  const answers = unpacked(readFileSync(answersPath, 'utf8'))
  if (answers.length !== questions.length) return [`${answers.length} answers to ${questions.length} questions`]
  return questions.flatMap((question, at) => difference(question, answers[at]!) ?? [])
}
