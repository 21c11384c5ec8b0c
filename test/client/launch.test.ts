/**
 * F5 in VS Code: the launches name tasks that exist, the tasks scripts that exist, and the watch says what is awaited.
 */
import { expect, test } from 'vitest'
import { readSource } from '../source-files.ts'

/** JSON as VS Code writes it: with comments on lines of their own. */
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

test('what is started before a launch is a task, and every task a script', () => {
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

test('the watch prints what the editor waits for, and errors as it reads them', () => {
  const { background, pattern } = tasks.find(({ label }) => label === 'watch')!.problemMatcher!
  const buildScript = readSource('tasks/build.mjs')
  for (const [expression, line] of [
    [background.beginsPattern, '[watch] build started'],
    [background.endsPattern, '[watch] build finished'],
  ] as const) {
    expect(line).toMatch(new RegExp(expression))
    expect(buildScript).toContain(`console.log('${line}')`)
  }
  const error = 'server/src/cli/usage.ts:137:7: error: Expected identifier but found "="'
  expect(new RegExp(pattern.regexp).exec(error)?.slice(1)).toEqual([
    'server/src/cli/usage.ts',
    '137',
    '7',
    'error',
    'Expected identifier but found "="',
  ])
})
