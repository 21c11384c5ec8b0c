/**
 * Compares the YAML adapter with the parsers of Compose, Kubernetes and Ansible on mutated documents. It fails if the
 * adapter rejects a text that the tool accepts, or misses more than 2% of the tool's errors. An alias inside its own
 * anchor is always an error for the adapter, although PyYAML loads it.
 */
import { execFileSync } from 'node:child_process'
import { parseArgs } from 'node:util'
import fc from 'fast-check'
import {
  parseAnsibleYaml,
  parseComposeYaml,
  parseKubernetesYaml,
  splitYamlDocuments,
} from '../../../../server/src/core/syntax/yaml/tool-yaml.ts'
import { mutateYaml, variedYaml } from './mutations.ts'

const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: { count: { type: 'string', default: '5000' }, seed: { type: 'string', default: '1' } },
})
const [goProgram, python] = positionals[1]!.split('\n')
const samples = fc.sample(mutateYaml(variedYaml), { numRuns: +values.count, seed: +values.seed })
// A mapping with an empty key is valid YAML, but it is not valid input for any of the tools.
const texts = [...new Set(samples)].filter(text => !/&\S*:|^ *\?$/m.test(text))

const libyamlScript = `
import json, sys, yaml
for line in sys.stdin:
    try: yaml.load(json.loads(line), yaml.CSafeLoader); print('{"ansible": true}')
    except Exception: print('{"ansible": false}')
`

function ask(program: string, ...argv: string[]): readonly Record<string, boolean>[] {
  const input = texts.map(text => JSON.stringify(text)).join('\n')
  const lines = execFileSync(program, argv, { input, encoding: 'utf8' }).trim().split('\n')
  return lines.map(line => JSON.parse(line))
}

const goAnswers = ask(goProgram!)
const tools = [
  { name: 'compose', answers: goAnswers, parse: (text: string) => parseComposeYaml({ path: '', text }).problem },
  {
    name: 'kubernetes',
    answers: goAnswers,
    parse: (text: string) =>
      splitYamlDocuments(text).flatMap(range => parseKubernetesYaml({ path: '', text }, range).problem ?? [])[0],
  },
  {
    name: 'ansible',
    answers: ask(python!, '-c', libyamlScript),
    parse: (text: string) => parseAnsibleYaml({ path: '', text }).problem,
  },
]

function showEdit(text: string): string {
  const offset = [...text].findIndex((character, i) => character !== variedYaml[i])
  return JSON.stringify(text.slice(Math.max(0, offset - 15), offset + 15))
}

for (const { name, answers, parse } of tools) {
  const results = texts.map((text, i) => ({ text, isAccepted: answers[i]![name], problem: parse(text) }))
  const rejected = results.filter(({ isAccepted }) => !isAccepted)
  const missed = rejected.filter(({ problem }) => !problem)
  const falseErrors = results.filter(
    ({ isAccepted, problem }) => isAccepted && problem && problem.kind !== 'recursive-alias',
  )
  console.log(
    `${name}: ${texts.length} texts, ${rejected.length} rejected, ${missed.length} missed, ${falseErrors.length} false errors`,
  )
  for (const { text, problem } of [...falseErrors.slice(0, 30), ...missed.slice(0, 30)])
    console.log(`  ${problem?.kind ?? 'missed'} ${showEdit(text)}`)
  if (falseErrors.length > 0 || missed.length > rejected.length / 50) process.exitCode = 1
}
