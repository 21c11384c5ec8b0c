/**
 * Recognizes the data directories of containers. A database often makes its own unreadable for the user, and it holds
 * nothing that Foretell would analyze.
 */
import { GenerationalCache } from '../../cache/generational-cache.ts'
import { lazy } from '../../cache/memoize.ts'
import { createDeploymentSources } from '../../deployments/collect-deployments.ts'
import { listDataFolders } from '../../deployments/compose/data-folders.ts'
import { isInFolder, type SourceFile } from '../../source/source-file.ts'

/** Returns a test for the path of a folder, which reads the Compose files on first use. */
export function createContainerDataTest(files: readonly SourceFile[]): (folder: string) => boolean {
  const getFolders = lazy(() => {
    const readable = files.filter(({ readError }) => readError === undefined)
    try {
      return listDataFolders(createDeploymentSources(readable, new GenerationalCache()))
    } catch {
      // `collectDeployments` reports a Compose file that exceeds a limit.
      return []
    }
  })
  return folder => getFolders().some(data => isInFolder(folder, data))
}
