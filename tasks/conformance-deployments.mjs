/**
 * `npm run conformance -- deployments`: asks the programs that read declarations of clusters, as far as packages give them,
 * and compares. Each form has its questions in test/conformance/deployments/FORM/ask.ts; `-- ansible --count 100` asks one of them.
 */
import { spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { build } from 'esbuild'

const root = fileURLToPath(new URL('..', import.meta.url))
const cache = join(root, '.cache/deployments')
const [form, ...words] = process.argv.slice(2)

/** By form, what it asks: made once, in .cache. */
const programs = {
  ansible() {
    const python = join(cache, 'ansible/bin/python')
    if (!existsSync(python)) {
      run('python3', ['-m', 'venv', join(cache, 'ansible')])
      run(python, ['-m', 'pip', 'install', '--quiet', 'ansible-core==2.19.14'])
    }
    return python
  },
  compose: () => buildGoProgram('compose', ['github.com/compose-spec/compose-go/v2 v2.16.2']),
  kustomize: () => buildGoProgram('kustomize', ['sigs.k8s.io/kustomize/api v0.20.1']),
  yaml() {
    const program = buildGoProgram('yaml', ['go.yaml.in/yaml/v4 v4.0.0-rc.4', 'sigs.k8s.io/yaml v1.6.0'])
    return `${program}\n${programs.ansible()}`
  },
}

/** Builds test/conformance/deployments/NAME/main.go, unless that was done for the same source and modules. */
function buildGoProgram(name, modules) {
  const folder = join(cache, `${name}-go`)
  const source = readFileSync(join(root, 'test/conformance/deployments', name, 'main.go'), 'utf8')
  const hash = createHash('sha256').update(source).update(modules.join()).digest('hex').slice(0, 12)
  const program = join(folder, `ask-${name}-${hash}`)
  if (!existsSync(program)) {
    mkdirSync(folder, { recursive: true })
    writeFileSync(join(folder, 'main.go'), source)
    writeFileSync(join(folder, 'go.mod'), `module asked\n\n${modules.map(module => `require ${module}\n`).join('')}`)
    run('go', ['-C', folder, 'mod', 'tidy'])
    run('go', ['-C', folder, 'build', '-o', program, '.'])
  }
  return program
}

function run(command, given) {
  const { status, error } = spawnSync(command, given, { stdio: 'inherit', cwd: root })
  if (status !== 0) throw new Error(`${command} failed${error ? `: ${error.message}` : ''}`)
}

mkdirSync(cache, { recursive: true })
const forms = readdirSync(join(root, 'test/conformance/deployments')).filter(
  name =>
    (form === undefined || name === form) && existsSync(join(root, 'test/conformance/deployments', name, 'ask.ts')),
)
if (forms.length === 0) throw new Error(`There is no conformance runner for ${form}.`)
for (const name of forms) {
  const outfile = join(cache, `${name}.mjs`)
  await build({
    entryPoints: [join(root, 'test/conformance/deployments', name, 'ask.ts')],
    bundle: true,
    platform: 'node',
    format: 'esm',
    outfile,
    logLevel: 'error',
    banner: { js: "import { createRequire } from 'node:module'; const require = createRequire(import.meta.url);" },
  })
  console.log(name)
  const program = programs[name]?.() ?? ''
  const { status } = spawnSync(process.execPath, [outfile, join(cache, `${name}-asked`), program, ...words], {
    stdio: 'inherit',
    cwd: root,
  })
  if (status !== 0) process.exitCode = 1
}
