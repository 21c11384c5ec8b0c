/**
 * Conformance runner for Compose: compares the services that compose-go resolves for random projects with those that
 * Foretell reads.
 */
import { spawnSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { GenerationalCache } from '../../../server/src/core/cache/generational-cache.ts'
import {
  findComposeProjects,
  loadComposeProjectFiles,
} from '../../../server/src/core/deployments/compose/compose-projects.ts'
import {
  collectComposeServices,
  getServiceScalar,
} from '../../../server/src/core/deployments/compose/compose-service.ts'
import { readComposeServiceCommand } from '../../../server/src/core/deployments/compose/service-nodes.ts'
import { readServiceVariables } from '../../../server/src/core/deployments/compose/service-variables.ts'
import { isInFolder, type SourceFile } from '../../../server/src/core/source/source-file.ts'
import { generateComposeProject } from './random-project.ts'

const [folder = '', program = '', option, countArgument = '500'] = process.argv.slice(2)
const count = option === '--count' ? Number(countArgument) : 500

interface Service {
  readonly image?: string
  readonly environment?: Readonly<Record<string, string | null>>
  readonly command?: readonly string[] | null
  readonly entrypoint?: readonly string[] | null
  readonly scale?: number
  readonly deploy?: { readonly replicas?: number }
}
type ComposeGoResult = { readonly services?: Readonly<Record<string, Service>>; readonly refused?: string }

function readServices(files: readonly SourceFile[]): Readonly<Record<string, Service>> {
  const byPath = new Map(files.map(file => [file.path, file]))
  const listFilesUnder = (path: string) => [...byPath.keys()].filter(filePath => isInFolder(filePath, path))
  const sources = {
    byPath,
    listPaths: listFilesUnder,
    cache: new GenerationalCache(),
  }
  const [project] = findComposeProjects(sources)
  if (!project) return {}
  const services = collectComposeServices(sources, loadComposeProjectFiles(sources, project))
  return Object.fromEntries(
    services.map(service => {
      const { variables } = readServiceVariables(sources, service, new Map())
      const environment = Object.fromEntries([...variables].map(([name, { value }]) => [name, value.text]))
      const [command, entrypoint] = (['command', 'entrypoint'] as const).map(key =>
        readComposeServiceCommand(service, key)?.map(word => word.text),
      )
      const replicas = (getServiceScalar(service, 'deploy', 'replicas') ?? getServiceScalar(service, 'scale'))?.text
      return [
        service.name,
        { image: getServiceScalar(service, 'image')?.text, environment, command, entrypoint, scale: replicas },
      ]
    }),
  ) as never
}

/**
 * Lists the fields that differ. A variable inherited from the caller's environment has no value in compose-go and is a
 * placeholder in Foretell.
 */
function diffServices(expected: Service, actual: Service): readonly string[] {
  const mismatches: string[] = []
  const compare = (field: string, want: unknown, got: unknown) => {
    const [a, b] = [JSON.stringify(want), JSON.stringify(got)]
    if (a !== b) mismatches.push(`${field}: ${b}, not ${a}`)
  }
  compare('image', expected.image, actual.image)
  const names = new Set([...Object.keys(expected.environment ?? {}), ...Object.keys(actual.environment ?? {})])
  for (const name of names) {
    const value = actual.environment?.[name]
    compare(name, expected.environment?.[name] ?? undefined, value === `\${${name}}` ? undefined : value)
  }
  compare('command', expected.command ?? undefined, actual.command)
  compare('entrypoint', expected.entrypoint ?? undefined, actual.entrypoint)
  compare('replicas', String(expected.deploy?.replicas ?? expected.scale ?? 1), String(actual.scale ?? 1))
  return mismatches
}

const projects = Array.from({ length: count }, (_, seed) => generateComposeProject(seed + 1))
const folders = projects.map((files, index) => {
  const path = join(folder, String(index))
  mkdirSync(path, { recursive: true })
  spawnSync('rm', ['-f', join(path, 'compose.override.yaml')])
  for (const file of files) writeFileSync(join(path, file.path), file.text)
  return path
})
const { stdout } = spawnSync(program, folders, { env: {}, encoding: 'utf8', maxBuffer: 1 << 28 })
const results: readonly ComposeGoResult[] = stdout
  .trim()
  .split('\n')
  .map(line => JSON.parse(line))
let [comparedCount, mismatchCount] = [0, 0]
for (const [index, { services, refused }] of results.entries()) {
  if (!services) {
    if (process.env.VERBOSE) console.log(`  ${folders[index]}: ${refused}`)
    continue
  }
  comparedCount++
  const actual = readServices(projects[index]!)
  const mismatches = Object.entries(services).flatMap(([name, service]) =>
    actual[name] ? diffServices(service, actual[name]).map(text => `${name} ${text}`) : [`${name} is missing`],
  )
  if (mismatches.length > 0 && ++mismatchCount <= 20)
    console.log(`  ${folders[index]}\n    ${mismatches.join('\n    ')}`)
}
console.log(
  `  ${comparedCount - mismatchCount} of ${comparedCount} projects are read as compose-go reads them; it refuses ${count - comparedCount}`,
)
process.exit(mismatchCount === 0 ? 0 : 1)
