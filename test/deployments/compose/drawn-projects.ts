/** Compose projects drawn by chance from what people write: the same ones for the same seed. */
import type { SourceFile } from '../../../server/src/core/source/source-file.ts'

type One = <T>(from: readonly T[]) => T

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
const names = ['A', 'B', 'C', 'CASSANDRA_DC']

function environment(one: One, indent: string): string {
  const set = names.filter(() => one([true, false]))
  if (set.length === 0) return ''
  const isList = one([true, false])
  const lines = set.map(name => {
    const value = one(values)
    if (!isList) return `${indent}  ${name}: ${value}\n`
    return one([0, 1, 2, 3]) === 0
      ? `${indent}  - ${name}\n`
      : `${indent}  - ${name}=${value.replace(/^["']|["']$/g, '').replaceAll(/[\\"]|: | #/g, '')}\n`
  })
  return `${indent}environment:\n${lines.join('')}`
}

function service(one: One, name: string, isWhole: boolean): string {
  const maybe = (text: string) => (one([0, 1, 2]) === 0 ? text : '')
  const merged = isWhole ? maybe('    <<: *usual\n') : ''
  return [
    `  ${name}:\n`,
    merged,
    merged === '' && isWhole ? `    image: cassandra:${one(['4.1', '$' + '{TAG}', '$' + '{ABSENT:-5.0}'])}\n` : '',
    environment(one, '    '),
    maybe('    env_file: one.env\n'),
    maybe(`    command: ${one(commands)}\n`),
    maybe(`    entrypoint: ${one(commands.slice(0, 4))}\n`),
    maybe(`    ${one(['scale: 2', 'deploy: {replicas: 3}', 'deploy: {replicas: "$' + '{SET_NUMBER}"}'])}\n`),
    isWhole ? maybe('    extends: {file: common.yml, service: base}\n') : '',
    maybe('    volumes: ["./one.env:/etc/cassandra/one:ro", data:/var/lib/cassandra]\n'),
    one([0, 1, 2, 3]) === 0 ? `    networks: {ring: {aliases: [${name}-alias]}}\n` : '',
  ].join('')
}

const variables = `SET=there
EMPTY=
TAG="4.0.14"
SET_NUMBER=4 # four
export QUOTED='$SET' 
`
const tail = 'volumes: {data: {}}\nnetworks: {ring: {}}\n'

export function drawnProject(seed: number): readonly SourceFile[] {
  let state = seed * 7919 + 17
  const one: One = from => {
    state = (Math.imul(state, 1103515245) + 12345) & 0x7fffffff
    return from[(state >> 8) % from.length]!
  }
  const usual = `x-usual: &usual\n  image: cassandra:3.11\n${environment(one, '  ')}`
  const services = ['n1', 'n2', 'n3'].map(name => service(one, name, true)).join('')
  const files = [
    { path: 'compose.yaml', text: `${usual}services:\n${services}${tail}` },
    {
      path: 'common.yml',
      text: `services:\n${service(one, 'base', false).replace('  base:\n', '  base:\n    image: cassandra:4.0\n')}${tail}`,
    },
    { path: '.env', text: variables },
    { path: 'one.env', text: `A=from file\nB="two $SET"\nexport C='three $SET'\n# D=no\nE=$A # note\nF: colon\nG\n` },
  ]
  if (one([true, false])) files.push({ path: 'compose.override.yaml', text: `services:\n${service(one, 'n1', false)}` })
  return files
}
