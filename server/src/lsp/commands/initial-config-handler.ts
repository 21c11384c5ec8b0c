/** Handler for `foretell/initialConfig`, which returns what `foretell init` prints for one workspace folder. */
import { generateInitialForetellYaml } from '../../core/reports/nodes/initial-foretell-yaml.ts'
import { dirName, isInFolder } from '../../core/source/source-file.ts'
import type { InitialConfigResponse } from '../protocol/custom-requests.ts'
import { uriToPath } from '../protocol/uri-paths.ts'
import { getCurrentSnapshot } from '../session/session.ts'
import type { LanguageServerSession } from '../session/session-state.ts'

export function handleInitialConfig(session: LanguageServerSession, folder: string): InitialConfigResponse {
  const configPath = uriToPath(session.roots, `${folder}${folder.endsWith('/') ? '' : '/'}foretell.yaml`)
  if (configPath === undefined) return { text: '' }
  const snapshot = getCurrentSnapshot(session)
  // A foretell.yaml applies only to its own folder, so it must not name the nodes of other workspace folders.
  const outside = [...snapshot.parsed.keys()].filter(path => !isInFolder(path, dirName(configPath)))
  return { text: generateInitialForetellYaml(snapshot.withTexts(new Map(outside.map(path => [path, undefined])))) }
}
