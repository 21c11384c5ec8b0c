/** Tests which playbook runs an edit repeats. */
import { expect, test } from 'vitest'
import { GenerationalCache } from '../../../server/src/core/cache/generational-cache.ts'
import { runToCompletion } from '../../../server/src/core/control-flow/task.ts'
import { collectDeployments } from '../../../server/src/core/deployments/collect-deployments.ts'
import { ansibleSite, templatePath, toSourceFiles } from '../../support/ansible-site.ts'

/** Records the runs that it has finished. */
class RecordingCache extends GenerationalCache {
  readonly runs: string[] = []

  override getOrRun<Step, V>(
    key: string,
    inputs: readonly unknown[],
    start: () => Generator<Step, V>,
    isValid?: (value: V) => boolean,
  ): Generator<Step, V> {
    const { runs } = this
    function* record(): Generator<Step, V> {
      const value = yield* start()
      if (key.startsWith('run ')) runs.push(key.slice('run '.length))
      return value
    }
    return super.getOrRun(key, inputs, record, isValid)
  }
}

const files = toSourceFiles(ansibleSite)
const [onProd, onStaging] = ['prod', 'staging'].map(name => `cassandra.yml on inventories/${name}/hosts`)

function listRepeatedRuns(path: string, text: string | undefined): readonly string[] {
  const cache = new RecordingCache()
  runToCompletion(collectDeployments(files, cache))
  cache.endGeneration()
  cache.runs.length = 0

  const edited = [...files.filter(file => file.path !== path), ...(text === undefined ? [] : [{ path, text }])]
  runToCompletion(collectDeployments(edited, cache))
  return cache.runs
}

test.each([
  ['an unrelated role changes', 'roles/web/tasks/main.yml', '- ping:\n', ['probe (survey) of web.yml']],
  ['an unrelated role goes', 'roles/mail/tasks/main.yml', undefined, ['probe (survey) of mail.yml']],
  ['a role appears that nothing uses', 'roles/cache/tasks/main.yml', '- ping:\n', []],
  ['the variables of a group without nodes appear', 'inventories/prod/group_vars/web.yml', 'port: 80\n', []],
  ['the variables of one host appear', 'inventories/prod/host_vars/db2.yml', 'reads: 8\n', [onProd]],
  ['the variables of one inventory go', 'inventories/staging/group_vars/cassandra.yml', undefined, [onStaging]],
  ['the template changes', templatePath, 'cluster_name: a\n', ['probe (plays) of cassandra.yml', onProd, onStaging]],
])('if %s, only the runs that read or looked for it are repeated', (_, path, text, expected) => {
  expect(listRepeatedRuns(path, text)).toEqual(expected)
})

test('the runs that an abandoned build has finished are not repeated', () => {
  const cache = new RecordingCache()
  const abandoned = collectDeployments(files, cache)
  while (!cache.runs.includes(onProd!)) abandoned.next()
  cache.runs.length = 0

  runToCompletion(collectDeployments(files, cache))
  expect(cache.runs).toEqual([onStaging])
})
