/**
 * Tests the F5 setup for VS Code: launch configurations refer to existing tasks, tasks refer to existing npm scripts,
 * and the watch task prints what its problem matcher expects.
 */
import { expect, test } from 'vitest'
import { readSource } from '../../support/source-files.ts'

/** Reads a VS Code JSON file, which may have comments on their own lines. */
const readJson = (path: string) => JSON.parse(readSource(path).replace(/^\s*\/\/.*$/gm, ''))

interface Task {
  readonly label: string
  readonly script: string
  readonly problemMatcher?: {
    readonly pattern: { readonly regexp: string }
    readonly background: { readonly beginsPattern: string; readonly endsPattern: string }
  }
}

const tasks: readonly Task[] = readJson('.vscode/tasks.json').tasks
const launches: readonly { readonly preLaunchTask?: string; readonly args: readonly string[] }[] =
  readJson('.vscode/launch.json').configurations

test('every preLaunchTask is a task, and every task is an npm script', () => {
  const labels = tasks.map(({ label }) => label)
  expect(launches.flatMap(({ preLaunchTask }) => preLaunchTask ?? []).filter(name => !labels.includes(name))).toEqual(
    [],
  )
  const { scripts } = readJson('package.json')
  expect(tasks.filter(({ script }) => !(script in scripts))).toEqual([])
})

test('F5 runs this checkout on the samples', () => {
  expect(launches[0]!.args).toEqual(['--extensionDevelopmentPath=${workspaceFolder}', '${workspaceFolder}/samples'])
})

test('the problem matcher recognizes the start, end and error lines of the watch task', () => {
  const { background, pattern } = tasks.find(({ label }) => label === 'watch')!.problemMatcher!
  const buildScript = readSource('tasks/build.mjs')
  for (const [expression, line] of [
    [background.beginsPattern, '[watch] build started'],
    [background.endsPattern, '[watch] build finished'],
  ] as const) {
    expect(line).toMatch(new RegExp(expression))
    expect(buildScript).toContain(`console.log('${line}')`)
  }
  const error = 'server/src/cli/arguments/usage.ts:137:7: error: Expected identifier but found "="'
  expect(new RegExp(pattern.regexp).exec(error)?.slice(1)).toEqual([
    'server/src/cli/arguments/usage.ts',
    '137',
    '7',
    'error',
    'Expected identifier but found "="',
  ])
})
