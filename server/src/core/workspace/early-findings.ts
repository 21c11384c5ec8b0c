/**
 * The findings of a file that hold whatever the rest of the workspace contains. An editor shows them while it reads the
 * rest.
 *
 * Other files can change a file's version, overwrite its values, or show that no node reads it. So the file is checked
 * against all versions at once, and only errors of the rules below are kept.
 */

import type { FindingAtOccurrence } from '../findings/finding.ts'
import { matchesRule } from '../findings/phases/suppressions.ts'
import { unspecifiedVersion } from '../model/node/draft-version.ts'
import { mayBeUnusedFile } from '../model/node/unused-files.ts'
import { baseName, joinPath, listAncestorFolders, type SourceFile } from '../source/source-file.ts'
import { mayDeclareNodes } from '../syntax/deployment-candidates.ts'
import { detectFileKindByName, isIrrelevantFile } from '../syntax/file-kind.ts'
import { mayBeImageScript } from '../syntax/image-script.ts'
import { looksLikeCassandraYaml } from '../syntax/yaml/cassandra-yaml-detection.ts'
import type { Snapshot } from './snapshot.ts'
import { createWorkspace } from './workspace.ts'

/** These need only the text of the file. */
const syntaxRules: ReadonlySet<string> = new Set([
  'syntax/cql-unreadable',
  'syntax/foretell-unreadable',
  'syntax/yaml-unreadable',
  'wireguard/refused-line',
  'wireguard/refused-value',
])

/** These need only a cassandra.yaml, provided that Cassandra gets it as it is written. */
const settingRules: ReadonlySet<string> = new Set([
  'settings/null-value',
  'settings/out-of-range',
  'settings/unknown-key',
  'settings/wrong-type',
  'settings/wrong-unit',
])

/** Lists the paths at which a foretell.yaml can exclude a file or suppress its findings. */
export function listProjectConfigPaths(path: string): readonly string[] {
  return listAncestorFolders(path).map(folder => joinPath(folder, 'foretell.yaml'))
}

const ownNames: ReadonlySet<string> = new Set(['cassandra.yaml', 'cassandra-env.sh', 'foretell.yaml'])

/** Checks by its path whether a file may deploy or rewrite the files of nodes. */
export function isDeploymentCandidate(path: string): boolean {
  const name = baseName(path)
  return (mayDeclareNodes(path) || mayBeImageScript(name)) && !ownNames.has(name)
}

/** Checks by its text too. */
export function mayDeployFiles(file: SourceFile): boolean {
  if (!isDeploymentCandidate(file.path) || isIrrelevantFile(file)) return false
  return detectFileKindByName(file.path) !== 'cassandra-yaml' || !looksLikeCassandraYaml(file)
}

/** Returns the snapshot of a few files without their workspace. Only its syntax and its early findings are reliable. */
export function takeEarlySnapshot(files: readonly SourceFile[]): Snapshot {
  const workspace = createWorkspace({ versionOverride: unspecifiedVersion, skipsCauses: true })
  workspace.apply({ set: files })
  return workspace.snapshot()
}

/**
 * The snapshot must have the file and those at `listProjectConfigPaths`. `mayBeDeployed` is true unless
 * `mayDeployFiles` is known to be false for every file of the workspace.
 */
export function listEarlyFindings(
  snapshot: Snapshot,
  path: string,
  mayBeDeployed: boolean,
): readonly FindingAtOccurrence[] {
  const parsed = snapshot.parsed.get(path)
  const { files, suppress } = snapshot.configs.getConfig(path)
  // A link may be a duplicate. Baselines and suppressions name nodes, whose names depend on the other nodes.
  if (!parsed || parsed.file.link || files.some(({ purpose }) => purpose === 'baseline')) return []
  const isReadAsWritten = !mayBeDeployed && snapshot.nodes.some(node => node.yaml === parsed && !mayBeUnusedFile(node))
  return snapshot
    .getFileFindings(path)
    .filter(({ rule }) => syntaxRules.has(rule) || (isReadAsWritten && settingRules.has(rule)))
    .filter(({ rule, severity }) => severity === 'error' && !suppress.some(entry => matchesRule(entry.rule, rule)))
}
