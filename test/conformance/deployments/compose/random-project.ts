/**
 * Generator of random Compose projects, built from constructs that real projects use. The same seed gives the same
 * project.
 */
import type { SourceFile } from '../../../../server/src/core/source/source-file.ts'
import { createPicker, type Picker } from '../../../unit/deployments/compare-nodes.ts'

const values = [
  'orders',
  '"Ring 9"',
  "'it''s'",
  '1.10',
  '0x10',
  '010',
  '1e3',
  '16',
  '1_000',
  '-5',
  '.5',
  'true',
  'True',
  'yes',
  'on',
  'null',
  '~',
  '""',
  '12:30',
  '$SET',
  '${SET}',
  '${SET:-other}',
  '${EMPTY:-other}',
  '${EMPTY-other}',
  '${ABSENT:-other}',
  '${ABSENT-}',
  '${SET:+there}',
  '${EMPTY:+there}',
  '${EMPTY+there}',
  'a${SET}b$${SET}',
  '"${ABSENT:-${SET}-2}"',
  '"a \\"b\\" \\\\ c"',
  '"a: b # c"',
  'a#b',
]
const commands = [
  'cassandra -f',
  'bash -c "sleep 5 && cassandra -f"',
  'sh -c \'echo "a b"; exec x\'',
  '["bash", "-c", "echo $$HOME"]',
  '[]',
  'echo a\\ b "c d"e \'f\'',
  'echo one && echo two',
  '>\n      bash -c "a\n      b"',
  '|\n      one two\n      three',
  '""',
]
const variableNames = ['A', 'B', 'C', 'CASSANDRA_DC']

function generateEnvironment(pick: Picker, indent: string): string {
  const chosenNames = variableNames.filter(() => pick([true, false]))
  if (chosenNames.length === 0) return ''
  const isList = pick([true, false])
  const lines = chosenNames.map(name => {
    const value = pick(values)
    if (!isList) return `${indent}  ${name}: ${value}\n`
    return pick([0, 1, 2, 3]) === 0
      ? `${indent}  - ${name}\n`
      : `${indent}  - ${name}=${value.replace(/^["']|["']$/g, '').replaceAll(/[\\"]|: | #/g, '')}\n`
  })
  return `${indent}environment:\n${lines.join('')}`
}

function generateService(pick: Picker, name: string, isComplete: boolean): string {
  const maybe = (text: string) => (pick([0, 1, 2]) === 0 ? text : '')
  const mergeKey = isComplete ? maybe('    <<: *usual\n') : ''
  return [
    `  ${name}:\n`,
    mergeKey,
    mergeKey === '' && isComplete
      ? `    image: cassandra:${pick(['4.1', '$' + '{TAG}', '$' + '{ABSENT:-5.0}'])}\n`
      : '',
    generateEnvironment(pick, '    '),
    maybe('    env_file: one.env\n'),
    maybe(`    command: ${pick(commands)}\n`),
    maybe(`    entrypoint: ${pick(commands.slice(0, 4))}\n`),
    maybe(`    ${pick(['scale: 2', 'deploy: {replicas: 3}', 'deploy: {replicas: "$' + '{SET_NUMBER}"}'])}\n`),
    isComplete ? maybe('    extends: {file: common.yml, service: base}\n') : '',
    maybe('    volumes: ["./one.env:/etc/cassandra/one:ro", data:/var/lib/cassandra]\n'),
    pick([0, 1, 2, 3]) === 0 ? `    networks: {ring: {aliases: [${name}-alias]}}\n` : '',
  ].join('')
}

const dotEnvText = `SET=there
EMPTY=
TAG="4.0.14"
SET_NUMBER=4 # four
export QUOTED='$SET' 
`
const topLevelSections = 'volumes: {data: {}}\nnetworks: {ring: {}}\n'

export function generateComposeProject(seed: number): readonly SourceFile[] {
  const pick = createPicker(seed)
  const sharedBlock = `x-usual: &usual\n  image: cassandra:3.11\n${generateEnvironment(pick, '  ')}`
  const services = ['n1', 'n2', 'n3'].map(name => generateService(pick, name, true)).join('')
  const files = [
    { path: 'compose.yaml', text: `${sharedBlock}services:\n${services}${topLevelSections}` },
    {
      path: 'common.yml',
      text: `services:\n${generateService(pick, 'base', false).replace('  base:\n', '  base:\n    image: cassandra:4.0\n')}${topLevelSections}`,
    },
    { path: '.env', text: dotEnvText },
    { path: 'one.env', text: `A=from file\nB="two $SET"\nexport C='three $SET'\n# D=no\nE=$A # note\nF: colon\nG\n` },
  ]
  if (pick([true, false]))
    files.push({ path: 'compose.override.yaml', text: `services:\n${generateService(pick, 'n1', false)}` })
  return files
}
