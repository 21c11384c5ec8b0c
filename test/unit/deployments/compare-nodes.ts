/**
 * Compares the nodes that Foretell reads from a project's sources with those that it reads from the real tool's output,
 * in which nothing is left to merge, patch or interpolate.
 */
import { spawnSync } from 'node:child_process'
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { GenerationalCache } from '../../../server/src/core/cache/generational-cache.ts'
import { runToCompletion } from '../../../server/src/core/control-flow/task.ts'
import { collectDeployments } from '../../../server/src/core/deployments/collect-deployments.ts'
import type { DeployedNode } from '../../../server/src/core/deployments/deployment.ts'
import { containsPlaceholder } from '../../../server/src/core/source/placeholder.ts'
import type { SourceFile } from '../../../server/src/core/source/source-file.ts'
import type { ValueCounts } from '../../conformance/deployments/conformance-summary.ts'

export type Picker = <T>(items: readonly T[]) => T

/** The same seed gives the same choices. */
export function createPicker(seed: number): Picker {
  let state = seed * 7919 + 17
  return items => {
    state = (Math.imul(state, 1103515245) + 12345) & 0x7fffffff
    return items[(state >> 8) % items.length]!
  }
}

/** Writes each project to a folder, and runs a program that prints a line of JSON for the `entry` of each. */
export function runOnProjects<Result>(
  program: string,
  folder: string,
  projects: readonly (readonly SourceFile[])[],
  entry = '',
): readonly { readonly folder: string; readonly files: readonly SourceFile[]; readonly result: Result }[] {
  rmSync(folder, { recursive: true, force: true })
  const written = projects.map((files, index) => {
    const root = join(folder, String(index))
    for (const { path, text } of files) {
      mkdirSync(dirname(join(root, path)), { recursive: true })
      writeFileSync(join(root, path), text)
    }
    return { folder: root, files }
  })
  const entries = written.map(project => join(project.folder, entry))
  const { stdout, stderr, status } = spawnSync(program, entries, { env: {}, encoding: 'utf8', maxBuffer: 1 << 28 })
  if (status !== 0) throw new Error(`${program} failed: ${stderr?.slice(-2000)}`)
  const lines = stdout.trim().split('\n')
  return written.map((project, index) => ({ ...project, result: JSON.parse(lines[index]!) }))
}

const unknown = '(unknown)'

function readLine(file: SourceFile | undefined, name: string): string {
  const value = new RegExp(`^(?: +- | +|export )?${name}[:=] *(.*)$`, 'm').exec(file?.text ?? '')?.[1]
  if (value === undefined) return file?.text.includes('{% include') ? unknown : '(not set)'
  return containsPlaceholder(value) ? unknown : value.trim()
}

function listValues({ version, cassandraYaml, rackdc, environmentScript, addresses, container }: DeployedNode) {
  const settings = ['cluster_name', 'num_tokens', 'endpoint_snitch', 'seeds', 'concurrent_reads']
  return new Map([
    ['version', version?.value ?? unknown],
    ...settings.map(name => [name, readLine(cassandraYaml, name)] as const),
    ...['dc', 'rack'].map(name => [name, readLine(rackdc, name)] as const),
    ['heap', readLine(environmentScript, 'MAX_HEAP_SIZE')],
    ['addresses', `${addresses ?? ''}`],
    ['volumes', `${container?.volumes.map(({ kind, target }) => `${kind} ${target}`).sort()}`],
  ])
}

function readNodes(files: readonly SourceFile[]) {
  const deployments = runToCompletion(collectDeployments(files, new GenerationalCache()))
  for (const { readError } of deployments) if (readError) throw readError.error
  return {
    nodes: deployments.flatMap(({ nodes }) => nodes),
    isComplete: deployments.every(({ notAnalyzed = [] }) => notAnalyzed.length === 0),
  }
}

/** Adds the values of a project to `counts`, and returns the wrong ones. */
export function compareNodes(
  sources: readonly SourceFile[],
  output: readonly SourceFile[],
  counts: ValueCounts,
): readonly string[] {
  const [actual, expected] = [readNodes(sources), readNodes(output)]
  const remaining = [...actual.nodes]
  const wrong: string[] = []
  for (const node of expected.nodes) {
    const index = remaining.findIndex(({ name }) => name === node.name)
    const values = index < 0 ? undefined : listValues(remaining.splice(index, 1)[0]!)
    for (const [name, want] of listValues(node)) {
      const got = values?.get(name) ?? unknown
      // The value only exists at run time, so neither side may know it.
      if (want === unknown && got === unknown) continue
      counts.total++
      // An unknown value is acceptable only if the result says that it is incomplete.
      if (got === unknown && !actual.isComplete) counts.unknown++
      else if (got !== want) wrong.push(`${node.name} ${name}: ${got}, not ${want}`)
    }
  }
  wrong.push(...remaining.map(({ name }) => `${name} does not exist`))
  counts.wrong += wrong.length
  return wrong
}
