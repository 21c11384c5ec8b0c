/** Asks compose-go for the effective services of drawn projects, and compares them with what is read here. */
import { spawnSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { GenerationalCache } from '../../../server/src/core/cache/generational-cache.ts'
import { composeProjects, filesOfProject } from '../../../server/src/core/deployments/compose/compose-projects.ts'
import { scalarOf, servicesOf } from '../../../server/src/core/deployments/compose/compose-service.ts'
import { wordsOf } from '../../../server/src/core/deployments/compose/service-nodes.ts'
import { variablesOfService } from '../../../server/src/core/deployments/compose/service-variables.ts'
import { isInFolder, type SourceFile } from '../../../server/src/core/source/source-file.ts'
import { drawnProject } from './drawn-projects.ts'

const [folder = '', program = '', option, given = '500'] = process.argv.slice(2)
const count = option === '--count' ? Number(given) : 500

interface Service {
  readonly image?: string
  readonly environment?: Readonly<Record<string, string | null>>
  readonly command?: readonly string[] | null
  readonly entrypoint?: readonly string[] | null
  readonly scale?: number
  readonly deploy?: { readonly replicas?: number }
}
type Answer = { readonly services?: Readonly<Record<string, Service>>; readonly refused?: string }

function ours(files: readonly SourceFile[]): Readonly<Record<string, Service>> {
  const byPath = new Map(files.map(file => [file.path, file]))
  const below = (path: string) => [...byPath.keys()].filter(one => isInFolder(one, path))
  const sources = {
    byPath,
    below,
    cache: new GenerationalCache(),
  }
  const [project] = composeProjects(sources)
  if (!project) return {}
  const services = servicesOf(sources, filesOfProject(sources, project))
  return Object.fromEntries(
    services.map(service => {
      const { variables } = variablesOfService(sources, service, new Map())
      const environment = Object.fromEntries([...variables].map(([name, { value }]) => [name, value.text]))
      const [command, entrypoint] = (['command', 'entrypoint'] as const).map(key =>
        wordsOf(service, key)?.map(word => word.text),
      )
      const replicas = (scalarOf(service, 'deploy', 'replicas') ?? scalarOf(service, 'scale'))?.text
      return [
        service.name,
        { image: scalarOf(service, 'image')?.text, environment, command, entrypoint, scale: replicas },
      ]
    }),
  ) as never
}

/** A variable of the caller is no value there, and a placeholder here. */
function differences(real: Service, read: Service): readonly string[] {
  const wrong: string[] = []
  const compare = (field: string, want: unknown, got: unknown) => {
    const [a, b] = [JSON.stringify(want), JSON.stringify(got)]
    if (a !== b) wrong.push(`${field}: ${b}, not ${a}`)
  }
  compare('image', real.image, read.image)
  const names = new Set([...Object.keys(real.environment ?? {}), ...Object.keys(read.environment ?? {})])
  for (const name of names) {
    const value = read.environment?.[name]
    compare(name, real.environment?.[name] ?? undefined, value === `\${${name}}` ? undefined : value)
  }
  compare('command', real.command ?? undefined, read.command)
  compare('entrypoint', real.entrypoint ?? undefined, read.entrypoint)
  compare('replicas', String(real.deploy?.replicas ?? real.scale ?? 1), String(read.scale ?? 1))
  return wrong
}

const projects = Array.from({ length: count }, (_, seed) => drawnProject(seed + 1))
const folders = projects.map((files, at) => {
  const path = join(folder, String(at))
  mkdirSync(path, { recursive: true })
  spawnSync('rm', ['-f', join(path, 'compose.override.yaml')])
  for (const file of files) writeFileSync(join(path, file.path), file.text)
  return path
})
const { stdout } = spawnSync(program, folders, { env: {}, encoding: 'utf8', maxBuffer: 1 << 28 })
const answers: readonly Answer[] = stdout
  .trim()
  .split('\n')
  .map(line => JSON.parse(line))
let [asked, wrong] = [0, 0]
for (const [at, { services, refused }] of answers.entries()) {
  if (!services) {
    if (process.env.VERBOSE) console.log(`  ${folders[at]}: ${refused}`)
    continue
  }
  asked++
  const read = ours(projects[at]!)
  const found = Object.entries(services).flatMap(([name, service]) =>
    read[name] ? differences(service, read[name]).map(text => `${name} ${text}`) : [`${name} is missing`],
  )
  if (found.length > 0 && ++wrong <= 20) console.log(`  ${folders[at]}\n    ${found.join('\n    ')}`)
}
console.log(`  ${asked - wrong} of ${asked} projects are read as compose-go reads them; it refuses ${count - asked}`)
process.exit(wrong === 0 ? 0 : 1)
