/** Tests a rename that only changes case, in a folder on Windows. */
import { expect, onTestFinished, test } from 'vitest'
import { FileChangeType } from 'vscode-languageserver'
import { startLspSession } from '../lsp-session.ts'

const root = 'file:///c%3A/fleet'
const text = 'CREATE TABEL fleet.trips (id int PRIMARY KEY);'

test.each([
  ['db/trips.cql', 'db/Trips.cql', false],
  ['db/trips.cql', 'db/Trips.cql', true],
  ['db', 'DB', false],
  ['db', 'DB', true],
])('follows %s to %s (the creation is reported first: %s)', async (from, to, isReversed) => {
  let onDisk = `${root}/db/trips.cql`
  const session = await startLspSession(
    {},
    {
      rootUri: root,
      host: {
        listFiles: async (folder, scope = folder) =>
          onDisk.toLowerCase().startsWith(scope.toLowerCase()) ? [onDisk] : [],
        readFile: async () => ({ text }),
      },
    },
  )
  onTestFinished(session.end)
  onDisk = onDisk.replace(from, to)
  const changes = [
    { uri: `${root}/${from}`, type: FileChangeType.Deleted },
    { uri: `${root}/${to}`, type: FileChangeType.Created },
  ]
  for (const change of isReversed ? changes.toReversed() : changes)
    await session.client.sendNotification('workspace/didChangeWatchedFiles', { changes: [change] })

  // An event that changes nothing causes no analysis. This request waits until both are handled.
  await session.request('foretell/initialConfig', {})
  await session.runAndWait(() => session.client.sendNotification('workspace/didChangeConfiguration', { settings: {} }))
  const reported = [...session.published].flatMap(([uri, diagnostics]) => (diagnostics.length > 0 ? uri : []))
  expect(reported).toEqual([decodeURIComponent(onDisk)])
})
