/**
 * Reads the Helm values of an application as the container that they probably describe. No template is evaluated: each
 * key that is written like an environment variable is taken for one.
 */

import { memoize } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import { findMappedSpan } from '../../source/mapped-text.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import { baseName, dirName, joinPath, type SourceFile } from '../../source/source-file.ts'
import { createSpan } from '../../source/span.ts'
import { isHelmFileName } from '../../syntax/deployment-candidates.ts'
import { toMappedScalar } from '../../syntax/yaml/mapped-scalar.ts'
import { parseKubernetesYaml } from '../../syntax/yaml/tool-yaml.ts'
import { findYamlEntry, type YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import { type ApplicationContainer, connectionSettingPattern, type LaunchValue } from './application-container.ts'

interface ValuesVariable extends LaunchValue {
  /** Its top-level key, which names the service in the values of an umbrella chart. */
  readonly section: string
}

const variableNamePattern = /^[A-Z][A-Z\d_]{1,99}$/

/** Finds `NAME: value`, and the items `{ name: NAME, value: value }`. Anchors can repeat a node, which is read once. */
function listVariables(node: YamlNode | undefined, section: string, seen: Set<YamlNode>): readonly ValuesVariable[] {
  if (!node || node.kind === 'scalar' || seen.has(node)) return []
  seen.add(node)
  if (node.kind === 'sequence') return node.items.flatMap(item => listVariables(item, section, seen))
  const toVariable = (name: YamlNode | undefined, value: YamlNode | undefined): readonly ValuesVariable[] => {
    if (name?.kind !== 'scalar' || !variableNamePattern.test(name.text) || value?.kind !== 'scalar') return []
    if (value.text === '' || (value.style === 'plain' && /^(?:null|~)$/.test(value.text))) return []
    return [{ name: name.text, text: value.text, span: resolveOrigin(findMappedSpan(toMappedScalar(value))!), section }]
  }
  return [
    ...toVariable(findYamlEntry(node, 'name')?.value, findYamlEntry(node, 'value')?.value),
    ...node.entries.flatMap(({ key, value }) => [...toVariable(key, value), ...listVariables(value, section, seen)]),
  ]
}

/** The values of a subchart for Cassandra are for its nodes. */
const readValues = memoize((file: SourceFile): readonly ValuesVariable[] => {
  const { root, problem } = /[A-Z]{2}/.test(file.text)
    ? parseKubernetesYaml(file)
    : { root: undefined, problem: undefined }
  if (problem || root?.kind !== 'mapping' || findYamlEntry(root, 'apiVersion')) return []
  return root.entries.flatMap(({ key, ...entry }) =>
    key.text === 'cassandra' && entry.value?.kind === 'mapping' && !findYamlEntry(entry.value, 'env')
      ? []
      : listVariables({ ...root, entries: [{ key, ...entry }] }, key.text, new Set()),
  )
})

const genericFolderPattern =
  /^(?:deploy(?:ments?)?|charts?|helm|values|envs?|environments|k8s|kubernetes|services|apps)$/

/** Helm merges every other file over the `values.yaml` of its chart. */
function findDefaults({ path }: SourceFile, byPath: ReadonlyMap<string, SourceFile>): SourceFile | undefined {
  const folder = dirName(path)
  const folders = /^(?:values|envs?|environments)$/.test(baseName(folder)) ? [folder, dirName(folder)] : [folder]
  return baseName(path) === 'values.yaml'
    ? undefined
    : folders.flatMap(each => byPath.get(joinPath(each, 'values.yaml')) ?? [])[0]
}

/** Defaults are not deployed alone if another file completes their connection, or replaces a local one. */
function areOnlyDefaults(defaults: SourceFile, overrides: readonly SourceFile[]): boolean {
  const own = new Map(readValues(defaults).map(({ name, text }) => [name, text]))
  return overrides
    .flatMap(readValues)
    .some(
      ({ name }) =>
        connectionSettingPattern.test(name) &&
        /^(?:localhost|127\.0\.0\.1|datacenter1$)/.test(own.get(name) ?? 'localhost'),
    )
}

/** Lists one container for each values file, or one for each section if several set the same variable. */
export function listValuesContainers(files: readonly SourceFile[]): readonly ApplicationContainer[] {
  const byPath = new Map(files.filter(({ path }) => isHelmFileName(path)).map(file => [file.path, file]))
  const overrides = groupBy([...byPath.values()], file => findDefaults(file, byPath))
  return [...byPath.values()].flatMap(file => {
    if (readValues(file).length === 0 || areOnlyDefaults(file, overrides.get(file) ?? [])) return []
    const defaults = findDefaults(file, byPath)
    const variables = [...(defaults ? readValues(defaults) : []), ...readValues(file)]
    const isShared = [...groupBy(variables, ({ name }) => name).values()].some(group =>
      group.some(({ section }) => section !== group[0]!.section),
    )
    const folder =
      dirName(file.path)
        .split('/')
        .findLast(name => !genericFolderPattern.test(name)) ?? ''
    return [...groupBy(variables, ({ section }) => (isShared ? section : ''))].map(([section, group]) =>
      toContainer(file, group, section === '' ? [folder, ...baseName(file.path).split(/[._-]/)] : [section]),
    )
  })
}

const toContainer = (
  file: SourceFile,
  variables: readonly LaunchValue[],
  aliases: readonly string[],
): ApplicationContainer => ({
  platform: 'kubernetes',
  isFromValues: true,
  name: baseName(file.path),
  span: createSpan(file, 0, 0),
  scope: file.path,
  namespace: undefined,
  aliases: aliases.filter(alias => alias !== '' && !genericFolderPattern.test(alias)),
  image: '',
  build: undefined,
  network: 'shared',
  variables,
  systemProperties: [],
  programArguments: [],
  unreadSource: undefined,
  mountedFiles: new Map(),
  mountPaths: [],
})
