/**
 * The findings of a file that hold whatever the rest of the workspace contains. An editor shows them while it reads the
 * rest.
 *
 * Other files can change a file's version, overwrite its values, or show that no node reads it. So the file is checked
 * against all versions at once, and only errors of the rules below are kept. A deployment may fill in a placeholder or
 * remove a line, but none is written to correct a typing error.
 */

import { allVersionSeries } from '../../catalog/versions/version-series.ts'
import type { FindingAtOccurrence } from '../../findings/finding.ts'
import { matchesRule } from '../../findings/phases/suppressions.ts'
import { unspecifiedVersion } from '../../model/node/draft-version.ts'
import type { Node } from '../../model/node/node.ts'
import { validateNodeSettings, validateSettingsForSeries } from '../../model/node/settings-validation.ts'
import { mayBeUnusedFile } from '../../model/node/unused-files.ts'
import { listUnknownKeys } from '../../rules/settings/key-suggestions.ts'
import { baseName, joinPath, listAncestorFolders, type SourceFile } from '../../source/source-file.ts'
import { mayDeclareNodes } from '../../syntax/deployment-candidates.ts'
import { detectFileKindByName, isIrrelevantFile } from '../../syntax/file-kind.ts'
import { mayBeImageScript } from '../../syntax/image-script.ts'
import { looksLikeCassandraYaml } from '../../syntax/yaml/cassandra-yaml-detection.ts'
import type { Snapshot } from '../snapshot.ts'
import { createWorkspace } from '../workspace.ts'
import type { WorkspaceOptions } from '../workspace-options.ts'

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
export const takeEarlySnapshot = (files: readonly SourceFile[]): Snapshot =>
  analyzeAlone(files, { versionOverride: unspecifiedVersion })

function analyzeAlone(files: readonly SourceFile[], options: WorkspaceOptions = {}): Snapshot {
  const workspace = createWorkspace({ ...options, skipsCauses: true })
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

  const node = snapshot.nodes.find(each => each.yaml === parsed && !mayBeUnusedFile(each))
  const typos = new Set(node && listMisspelledKeys(node))
  const isReadAsWritten = ({ span }: FindingAtOccurrence) => node && (!mayBeDeployed || typos.has(span.start))
  const findings = snapshot
    .getFileFindings(path)
    .filter(finding => syntaxRules.has(finding.rule) || (settingRules.has(finding.rule) && isReadAsWritten(finding)))

  return [...findings, ...(node ? listWrongUnits(snapshot, node, path) : [])].filter(
    ({ rule, severity }) => severity === 'error' && !suppress.some(entry => matchesRule(entry.rule, rule)),
  )
}

const listMisspelledKeys = (node: Node): readonly number[] =>
  listUnknownKeys(node).flatMap(({ error, suggestions }) => (suggestions.isCertain ? error.span.start : []))

/** Matches `5000`, `32MB` and `10 s`, but not `TIMEOUT` or `@size@`. */
const amountPattern = /^\d[\d.,]{0,20} ?[a-z/]{0,12}$/i

/**
 * Units came with 4.1, and older versions reject such a line for its key. So every version gives it an error, but only
 * the version that the files suggest can word it.
 */
function listWrongUnits(snapshot: Snapshot, node: Node, path: string): readonly FindingAtOccurrence[] {
  const isAlwaysRejected = (setting: string) =>
    allVersionSeries.every(series =>
      validateSettingsForSeries(node, series)?.loadErrors.some(error => error.path === setting),
    )
  const errors = (validateNodeSettings(node)?.loadErrors ?? []).filter(
    ({ kind, text = '', path: setting }) =>
      kind === 'wrong-unit' && amountPattern.test(text) && isAlwaysRejected(setting),
  )
  if (errors.length === 0) return []

  return analyzeAlone([...snapshot.parsed.values()].map(({ file }) => file))
    .getFileFindings(path)
    .filter(({ rule, span }) => rule === 'settings/wrong-unit' && errors.some(error => error.span.start === span.start))
}
