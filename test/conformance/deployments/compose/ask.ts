/**
 * Conformance runner for Compose. For random projects with unusual scalars and commands, it compares the services that
 * compose-go resolves with those that Foretell reads. For random projects of many files, it compares the nodes.
 */
import { join } from 'node:path'
import { GenerationalCache } from '../../../../server/src/core/cache/generational-cache.ts'
import {
  findComposeProjects,
  loadComposeProjectFiles,
} from '../../../../server/src/core/deployments/compose/compose-projects.ts'
import {
  collectComposeServices,
  getServiceScalar,
} from '../../../../server/src/core/deployments/compose/compose-service.ts'
import { readComposeServiceCommand } from '../../../../server/src/core/deployments/compose/service-nodes.ts'
import { readServiceVariables } from '../../../../server/src/core/deployments/compose/service-variables.ts'
import { isInFolder, type SourceFile } from '../../../../server/src/core/source/source-file.ts'
import { compareNodes, runOnProjects } from '../../../unit/deployments/compare-nodes.ts'
import { reportValueCounts } from '../conformance-summary.ts'
import { generateComposeProject } from './random-project.ts'
import { generateComposeStack } from './random-stack.ts'

const [folder = '', program = '', option, countArgument] = process.argv.slice(2)
const count = option === '--count' ? Number(countArgument) : 400

interface Service {
  readonly image?: string
  readonly environment?: Readonly<Record<string, string | null>>
  readonly command?: readonly string[] | null
  readonly entrypoint?: readonly string[] | null
  readonly scale?: number
  readonly deploy?: { readonly replicas?: number }
}
type ComposeGoResult = {
  readonly services?: Readonly<Record<string, Service>>
  readonly output?: string
  readonly refused?: string
}

const counts = { total: 0, wrong: 0, unknown: 0 }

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
    counts.total++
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

function compareServices(files: readonly SourceFile[], expected: Readonly<Record<string, Service>>): readonly string[] {
  const actual = readServices(files)
  const wrong = Object.entries(expected).flatMap(([name, service]) =>
    actual[name] ? diffServices(service, actual[name]).map(text => `${name} ${text}`) : [`${name} is missing`],
  )
  counts.wrong += wrong.length
  return wrong
}

/** The output has absolute paths, and still needs the files that it mounts. */
function compareWithOutput(files: readonly SourceFile[], output: string, root: string): readonly string[] {
  const mounted = files.filter(({ path }) => path.includes('conf/'))
  return compareNodes(files, [{ path: 'compose.yaml', text: output.replaceAll(root, '.') }, ...mounted], counts)
}

let [comparedCount, failedCount] = [0, 0]
for (const [name, generate] of Object.entries({ services: generateComposeProject, stacks: generateComposeStack })) {
  const projects = Array.from({ length: count }, (_, index) => generate(index + 1))
  for (const { folder: root, files, result } of runOnProjects<ComposeGoResult>(program, join(folder, name), projects)) {
    const { services, output = '', refused } = result
    if (!services) {
      if (process.env.VERBOSE) console.log(`  ${root}: ${refused}`)
      continue
    }
    comparedCount++
    const wrong = name === 'services' ? compareServices(files, services) : compareWithOutput(files, output, root)
    if (wrong.length > 0 && ++failedCount <= 20) console.log(`  ${root}\n    ${wrong.slice(0, 3).join('\n    ')}`)
  }
}
console.log(`  Compose rejects ${2 * count - comparedCount} of ${2 * count} projects`)
process.exit(reportValueCounts('Compose', comparedCount, counts) ? 0 : 1)
