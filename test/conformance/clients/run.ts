/**
 * `npm run conformance -- clients`: loads random configurations with the real Java driver and Spring Boot 2, 3 and 4, and
 * compares their effective settings with Foretell's. Needs Maven and Java 17. `SEED=2` selects other cases.
 * It then runs `code-drivers.ts`.
 */

import { execFileSync } from 'node:child_process'
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import type { ClientSetting } from '../../../server/src/core/model/client/client.ts'
import {
  springPropertyNames,
  suggestDriverOption,
} from '../../../server/src/core/model/client-config/ignored-settings.ts'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'
import { bootVersions, getAutoConfigurationClass, installClientJars } from './client-jars.ts'
import { checkCodeDrivers } from './code-drivers.ts'
import { type ClientCase, generateCases, type Prefixes } from './random-clients.ts'

const cache = resolve('.cache/clients')

function write(path: string, text: string): void {
  mkdirSync(dirname(path), { recursive: true })
  writeFileSync(path, text)
}

type Settings = Record<string, unknown>

function loadWithJava(cases: readonly ClientCase[], version: string): readonly Settings[] {
  rmSync(join(cache, 'cases', version), { recursive: true, force: true })
  const requests = cases.map(({ files, isSpring, variables }, index) => {
    const folder = join(cache, 'cases', version, String(index))
    for (const [path, text] of Object.entries(files)) write(join(folder, path), text)
    return { folder, isSpring, variables }
  })
  const options = ['-XX:TieredStopAtLevel=1', '--add-opens=java.base/java.util=ALL-UNNAMED', '-Dlogging.level.root=OFF']
  const program = resolve('test/conformance/clients/LoadClients.java')
  const output = execFileSync(
    'java',
    [...options, '-cp', installClientJars(version), program, getAutoConfigurationClass(version)],
    {
      cwd: cache,
      input: JSON.stringify(requests),
      encoding: 'utf8',
      stdio: 'pipe',
      maxBuffer: 2 ** 28,
    },
  )
  return output
    .trim()
    .split('\n')
    .map(line => JSON.parse(line))
}

/** Runs the application as a Compose service, so that its environment is known. */
function loadWithForetell({ files, variables, isSpring }: ClientCase, version: string): Settings | undefined {
  const compose = `services:\n  app:\n    build: ./app\n    environment: ${JSON.stringify(variables)}\n`
  const sources = Object.entries(files).map(([path, text]) => ({ path: `app/src/main/resources/${path}`, text }))
  const workspace = createWorkspace()
  const build = { path: 'app/build.gradle', text: `plugins { id 'org.springframework.boot' version '${version}' }` }
  workspace.apply({ set: [...sources, build, { path: 'compose.yaml', text: compose }] })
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

/** Checks that Foretell knows exactly the properties of Spring Boot, and accepts every option of the driver. */
function compareNames({ properties, options }: Settings, prefix: string): readonly string[] {
  const real = (properties as string[])
    .flatMap(name => (name.startsWith(`${prefix}.`) ? name.slice(prefix.length + 1) : []))
    .filter(name => !/^(?:ssl|repositories)\b/.test(name))
  const wrong = [
    ...real.filter(name => !springPropertyNames.includes(name)),
    ...springPropertyNames.filter(name => !real.includes(name)),
    ...(options as string[]).filter(name => suggestDriverOption(name) !== undefined),
  ]
  return wrong.map(name => `Foretell is wrong about the name ${name}.`)
}

function compareCase(testCase: ClientCase, expected: Settings, version: string): string | undefined {
  const actual = loadWithForetell(testCase, version)
  // Only `+=` below a substituted object may leave the contact points unknown.
  const isUnknown = actual && !actual.contactPoints && testCase.files['application.conf']!.includes('+=')
  if (isUnknown) unknownCount++
  if (isDeepStrictEqual(isUnknown ? { ...actual, contactPoints: expected.contactPoints } : actual, expected))
    return undefined
  return [
    `variables: ${JSON.stringify(testCase.variables)}`,
    `real:      ${JSON.stringify(expected)}`,
    `Foretell:  ${JSON.stringify(actual)}`,
  ].join('\n  ')
}

let unknownCount = 0
for (const [position, version] of bootVersions.entries()) {
  const prefixes: Prefixes =
    position === 0 ? ['spring.data.cassandra', 'spring.cassandra'] : ['spring.cassandra', 'spring.data.cassandra']
  const cases = generateCases(3 * Number(process.env.SEED ?? 1) + position, { hocon: 80, spring: 40 }, prefixes)
  const [names, ...expected] = loadWithJava(cases, version)
  const differences = cases.flatMap((testCase, index) => {
    const difference = compareCase(testCase, expected[index]!, version)
    return difference === undefined ? [] : `${join(cache, 'cases', version, String(index))}\n  ${difference}`
  })
  const problems = [...compareNames(names!, prefixes[0]), ...differences]
  for (const problem of problems.slice(0, 10)) console.log(problem)
  const count = `${cases.length - differences.length} of ${cases.length}`
  console.log(`With Spring Boot ${version}, ${count} configurations have the same effective settings.`)
  if (problems.length > 0) process.exitCode = 1
}
console.log(`In ${unknownCount} of them, Foretell reports the contact points as unknown.`)
await checkCodeDrivers()
