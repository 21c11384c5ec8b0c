/**
 * `npm run conformance:clients`: loads random configurations with the real Java driver and Spring Boot, and compares
 * their effective settings with Foretell's. Needs Maven and Java 17. `SEED=2` selects other cases.
 */
import { execFileSync } from 'node:child_process'
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import type { ClientSetting } from '../../../server/src/core/model/client/client.ts'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'
import { installClientJars } from './client-jars.ts'
import { type ClientCase, generateCases } from './random-clients.ts'

const cache = resolve('.cache/clients')

function write(path: string, text: string): void {
  mkdirSync(dirname(path), { recursive: true })
  writeFileSync(path, text)
}

type Settings = Record<string, unknown>

function loadWithJava(cases: readonly ClientCase[]): readonly Settings[] {
  rmSync(join(cache, 'cases'), { recursive: true, force: true })
  const requests = cases.map(({ files, isSpring, variables }, index) => {
    const folder = join(cache, 'cases', String(index))
    for (const [path, text] of Object.entries(files)) write(join(folder, path), text)
    return { folder, isSpring, variables }
  })
  const options = ['-XX:TieredStopAtLevel=1', '--add-opens=java.base/java.util=ALL-UNNAMED', '-Dlogging.level.root=OFF']
  const program = resolve('test/conformance/clients/LoadClients.java')
  const output = execFileSync('java', [...options, '-cp', installClientJars(), program], {
    cwd: cache,
    input: JSON.stringify(requests),
    encoding: 'utf8',
    stdio: 'pipe',
    maxBuffer: 2 ** 28,
  })
  return output
    .trim()
    .split('\n')
    .map(line => JSON.parse(line))
}

/** Runs the application as a Compose service, so that its environment is known. */
function loadWithForetell({ files, variables, isSpring }: ClientCase): Settings | undefined {
  const compose = `services:\n  app:\n    build: ./app\n    environment: ${JSON.stringify(variables)}\n`
  const sources = Object.entries(files).map(([path, text]) => ({ path: `app/src/main/resources/${path}`, text }))
  const workspace = createWorkspace()
  workspace.apply({ set: [...sources, { path: 'compose.yaml', text: compose }] })
  const client = workspace.snapshot().clients.find(({ deployment }) => deployment)
  if (!client) return undefined
  const show = (setting: ClientSetting<unknown>) => {
    if (setting.kind === 'unknown') return `unknown: ${setting.reason}`
    return setting.kind === 'known' ? setting.value : null
  }
  const points = client.contactPoints.map(({ host, port }) => `${host}:${show(port)}`)
  // Foretell leaves out Spring Boot's default, which leads to no cluster.
  if (isSpring && points.length === 0) points.push('127.0.0.1:9042')
  const profiles = client.profiles.map(({ name = 'default', loadBalancing: policy, ...request }) => {
    const requestSettings = [request.consistency, request.serialConsistency, request.timeoutMillis]
    const failover = [policy.maxNodesPerRemoteDc, policy.allowsLocalLevels, policy.consistency]
    return [`profile ${name}`, [policy.localDatacenter, ...requestSettings, ...failover].map(show)]
  })
  return {
    contactPoints: client.hasUnknownContactPoints ? undefined : points,

    keyspace: show(client.keyspace),
    ...Object.fromEntries(profiles),
  }
}

const cases = generateCases(Number(process.env.SEED ?? 1), { hocon: 300, spring: 100 })
const expected = loadWithJava(cases)
let unknownCount = 0
const differences = cases.flatMap((testCase, index) => {
  const actual = loadWithForetell(testCase)
  // Only `+=` below a substituted object may leave the contact points unknown.
  const isUnknown = actual && !actual.contactPoints && testCase.files['application.conf']!.includes('+=')
  if (isUnknown) unknownCount++
  if (
    isDeepStrictEqual(
      isUnknown ? { ...actual, contactPoints: expected[index]!.contactPoints } : actual,
      expected[index],
    )
  )
    return []
  const lines = [
    `variables: ${JSON.stringify(testCase.variables)}`,
    `real:      ${JSON.stringify(expected[index])}`,
    `Foretell:  ${JSON.stringify(actual)}`,
  ]
  return [[join(cache, 'cases', String(index)), ...lines].join('\n  ')]
})
for (const difference of differences.slice(0, 10)) console.log(difference)
console.log(`${cases.length - differences.length} of ${cases.length} configurations have the same effective settings.`)
console.log(`In ${unknownCount} of them, Foretell reports the contact points as unknown.`)
if (differences.length > 0) process.exitCode = 1
