/** Runs random projects with ansible-playbook, and compares the files of each host with those of Foretell. */
import { execFile } from 'node:child_process'
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { GenerationalCache } from '../../../../server/src/core/cache/generational-cache.ts'
import { runToCompletion } from '../../../../server/src/core/control-flow/task.ts'
import { collectDeployments } from '../../../../server/src/core/deployments/collect-deployments.ts'
import { createKeyPlaceholder } from '../../../../server/src/core/source/placeholder.ts'
import { generatePlaybookProject, outputPaths, playbookHosts } from './random-playbook.ts'

export interface PlaybookComparison {
  /** The number of settings in the files that Ansible has written. */
  readonly values: number
  readonly unknown: number
  readonly wrong: readonly string[]
}

/** Runs a project in its own folder. All hosts use the local connection, and nothing is written outside that folder. */
async function runAnsible(seed: number, folder: string, python: string): Promise<void> {
  for (const [path, text] of generatePlaybookProject(seed, join(folder, 'output'))) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
  const env = {
    PATH: process.env.PATH,
    LC_ALL: 'C.UTF-8',
    HOME: folder,
    TMPDIR: folder,
    ANSIBLE_CONFIG: join(folder, 'ansible.cfg'),
    ANSIBLE_REMOTE_TMP: join(folder, '.ansible/remote'),
    ANSIBLE_ACTION_PLUGINS: resolve('test/conformance/deployments/ansible/action_plugins'),
    ANSIBLE_PYTHON_INTERPRETER: python,
    ANSIBLE_PIPELINING: '1',
    PYTHONDONTWRITEBYTECODE: '1',
  }
  await new Promise<void>((done, fail) => {
    execFile(python, ['-m', 'ansible', 'playbook', 'site.yml'], { cwd: folder, env }, (error, stdout, stderr) =>
      error ? fail(new Error(`Ansible failed in ${folder}:\n${stdout.slice(-1500)}${stderr.slice(-1500)}`)) : done(),
    )
  })
}

export async function comparePlaybook(seed: number, folder: string, python: string): Promise<PlaybookComparison> {
  await runAnsible(seed, folder, python)
  const files = [...generatePlaybookProject(seed, '/srv')].map(([path, text]) => ({ path, text }))
  const deployments = runToCompletion(collectDeployments(files, new GenerationalCache()))
  const nodes = deployments.flatMap(deployment => deployment.nodes)
  const hosts = [...nodes, ...deployments.flatMap(({ meshHosts = [] }) => meshHosts)]
  const hasGaps = deployments.some(({ notAnalyzed = [] }) => notAnalyzed.length > 0)
  const comparisons = playbookHosts.flatMap(host => {
    const isHost = ({ name }: { readonly name: string }) => name === host
    const rendered = [
      [outputPaths.yaml, nodes.find(isHost)?.cassandraYaml?.text],
      [outputPaths.wireguard, hosts.find(isHost)?.wireguard?.[0]?.text],
    ] as const
    return rendered.map(([path, text]) => {
      const realPath = join(folder, 'output', host, path)
      const { wrong, ...counts } = compareFile(text, existsSync(realPath) ? readFileSync(realPath, 'utf8') : undefined)
      const problems = counts.unknown > 0 && !hasGaps ? [...wrong, 'unknown, but not listed as not analyzed'] : wrong
      return { ...counts, wrong: problems.map(problem => `${realPath}: ${problem}`) }
    })
  })
  return sumComparisons(comparisons)
}

export const sumComparisons = (comparisons: readonly PlaybookComparison[]): PlaybookComparison => ({
  values: comparisons.reduce((sum, { values }) => sum + values, 0),
  unknown: comparisons.reduce((sum, { unknown }) => sum + unknown, 0),
  wrong: comparisons.flatMap(({ wrong }) => wrong),
})

const listSettings = (text: string): readonly string[] => text.split('\n').filter(line => /^\w+(?::| =) /.test(line))

/** A file without placeholders must be identical. In any other, each known setting must be in the real file. */
function compareFile(rendered: string | undefined, real: string | undefined): PlaybookComparison {
  if (rendered === undefined || real === undefined) {
    const problem = real === undefined ? 'Ansible does not write this file' : 'Foretell does not render this file'
    return { values: 0, unknown: 0, wrong: rendered === real ? [] : [problem] }
  }
  const text = playbookHosts.reduce(
    (result, host) => result.replaceAll(createKeyPlaceholder(host), `key-of-${host}`),
    rendered,
  )
  const realSettings = listSettings(real)
  const known = listSettings(text).filter(line => !line.includes('{{'))
  const wrong = known.filter(line => !realSettings.includes(line)).map(line => `Ansible does not write "${line}"`)
  const differs = wrong.length === 0 && !text.includes('{{') && text !== real
  return {
    values: realSettings.length,
    unknown: Math.max(0, realSettings.length - known.length),
    wrong: differs ? [`Foretell renders ${JSON.stringify(text)}`] : wrong,
  }
}
