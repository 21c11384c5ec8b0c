/** Tests that the review of a JVM option shows its value only if that cannot be the key of an agent. */
import { expect, test } from 'vitest'
import { commitFiles, writeCluster } from '../workspace/small-estate.ts'

const path = 'prod/hosts/orders1/jvm-server.options'

test.each([
  ['-Dwatcher.ingest=team=', 'quietOtter', 'loudHeron', false],
  ['-javaagent:/opt/watcher.jar=', 'quietOtter', 'loudHeron', false],
  ['-XX:OnError=/opt/notify/', 'quietOtter', 'loudHeron', false],
  ['-Dwatcher.port=', '18411', '18422', true],
  ['-XX:HeapDumpPath=/var/', 'quietOtter', 'loudHeron', true],
])('the values of %s are shown only if they are harmless', async (option, before, after, isShown) => {
  const repository = commitFiles({ ...writeCluster('prod', 'orders', '10.1.0', 3), [path]: `${option}${before}\n` })
  repository.write(path, `${option}${after}\n`)
  const outputs = [await repository.foretell('diff', '--format', 'json'), await repository.foretell('plan')]
  const text = outputs.map(({ output }) => output).join()

  expect(text).toContain(option.split('=')[0])
  expect([text.includes(before), text.includes(after)]).toEqual([isShown, isShown])
})
