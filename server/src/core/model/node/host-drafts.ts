/**
 * Lists the hosts that have files of their own: a cassandra.yaml, a fragment of one, or a rack file. A cassandra.yaml
 * that such hosts share holds their settings, and is no further node.
 */

import { lazy, memoize } from '../../cache/memoize.ts'
import { getLatestSettingName } from '../../catalog/settings-catalog.ts'
import { latestStableSeries } from '../../catalog/versions/version-series.ts'
import { groupBy } from '../../collections/group-by.ts'
import { knownValue } from '../../source/fact.ts'
import { baseName, dirName, isInFolder, listAncestorFolders } from '../../source/source-file.ts'
import { markSettingsUnknown } from '../../syntax/image-settings.ts'
import { findHostSuffix, stripHostSuffix } from '../../syntax/node-file-detection.ts'
import type { ParsedCassandraYaml, ParsedFile } from '../../syntax/parsed-file.ts'
import type { ParsedSnitchProperties } from '../../syntax/properties/properties.ts'
import { findYamlEntry } from '../../syntax/yaml/yaml-tree.ts'
import { getRawSetting } from '../../validation/cassandra-yaml/settings/raw-setting.ts'
import type { Project } from '../joins/file-purpose.ts'
import type { NodeDraft } from './node-draft.ts'
import { createDraft, emptyNodeConfig, findHostInFileName, getHostFolder, getNodeDraftPath } from './node-draft.ts'
import type { NodeConfigRole } from './node-role.ts'
import {
  areInOtherEnvironments,
  chooseSharedFile,
  findFileLabel,
  getLabel,
  getScopeFolder,
  isCommon,
  namesEnvironment,
  namesPlace,
  numberedLocationPattern,
  readPlace,
} from './path-labels.ts'
import { nameAfterContent } from './unnamed-drafts.ts'

export interface HostContext extends Project {
  /** Lists the datacenters that maps, saved output and foretell.yaml name. */
  readonly listDatacenters: () => readonly string[]
}

/** `others` are the nodes of deployments, and those whose files foretell.yaml lists. */
export function listHostDrafts(
  files: readonly ParsedFile[],
  project: HostContext,
  others: readonly NodeDraft[],
): readonly NodeDraft[] {
  const ofYamls = createYamlDrafts(markFragments(files.filter(file => file.kind === 'cassandra-yaml')), project)
  const whole = ofYamls.filter(({ role }) => role !== 'fragment' && role !== 'test')
  // A fragment with its own address, or a rack file, may stand for a host. A single one is not enough.
  const hostFiles = [
    ...ofYamls.flatMap(({ yaml }) => (yaml!.isFragment && findOwnAddress(yaml!) ? yaml! : [])),
    ...files.filter((file): file is ParsedSnitchProperties => file.kind === 'rackdc'),
  ].filter(({ file, template }) => !template && project.getPurpose(file.path) !== 'fixture')
  const hosts = listHostsWithoutYaml(hostFiles, [...whole, ...others], project.listDatacenters)
  if (hosts.length < 2) return ofYamls

  // Each such host gets its settings from a shared cassandra.yaml, its base. Hosts whose bases have the same cluster
  // name form a family, and only a family of several becomes nodes.
  const bases = whole.filter(({ yaml, role }) => !yaml!.template && role !== 'alternative')
  const rackFolders = new Set(
    files.flatMap(({ kind, file: { path } }) => (kind === 'rackdc' && !findFileLabel(path) ? dirName(path) : [])),
  )
  const baseByHost = new Map(hosts.map(host => [host, findBase(host, listCandidates(host, bases, rackFolders))]))
  const families = groupBy(hosts, host => {
    const base = baseByHost.get(host)
    return base && (readSetting(base.yaml!, 'cluster_name') ?? '')
  })

  // Without any settings, rack files beside other nodes are more likely leftovers or spares.
  const isAlone = others.length === 0 && whole.every(({ role, yaml }) => role !== 'node' || !findOwnAddress(yaml!))
  const members = [...families]
    .map(([name, family]) => family.filter(host => name !== undefined || (isAlone && !host.hasNoHostName)))
    .flatMap(family => (family.length > 1 ? family : []))

  // Two equal candidates are no nodes either.
  const used = new Set(members.flatMap(host => baseByHost.get(host) ?? listCandidates(host, bases, rackFolders)))
  return [
    ...ofYamls.filter(draft => !used.has(draft)),
    ...members.map(host => addSettings(host, baseByHost.get(host), project)),
  ]
}

const readSetting = (yaml: ParsedCassandraYaml, name: string): string | undefined =>
  knownValue(getRawSetting(yaml, latestStableSeries, name))

/** Finds an address or host name that fits only one host. */
export const findOwnAddress = (yaml: ParsedCassandraYaml): string | undefined =>
  ['listen_address', 'broadcast_address']
    .map(name => readSetting(yaml, name))
    .find(address => address && !['localhost', '127.0.0.1', '0.0.0.0'].includes(address))

const toFragment = memoize(
  (yaml: ParsedCassandraYaml): ParsedCassandraYaml => ({
    ...yaml,
    isFragment: true,
    isExcerpt: false,
    keysMayBeElsewhere: true,
  }),
)

/** A host's file without a cluster name and seeds is a fragment, if a shared file has both. */
function markFragments(yamls: readonly ParsedCassandraYaml[]): readonly ParsedCassandraYaml[] {
  const countKeys = ({ root }: ParsedCassandraYaml): number =>
    ['cluster_name', 'seed_provider'].filter(key => findYamlEntry(root, key)).length
  const hasShared = lazy(() => yamls.some(yaml => countKeys(yaml) === 2 && !yaml.template && !findOwnAddress(yaml)))
  return yamls.map(yaml =>
    !yaml.isFragment && countKeys(yaml) === 0 && yaml.problems.length === 0 && findOwnAddress(yaml) && hasShared()
      ? toFragment(yaml)
      : yaml,
  )
}

function createYamlDrafts(all: readonly ParsedCassandraYaml[], { config, getPurpose }: Project): readonly NodeDraft[] {
  const getByPath = lazy(() => new Map(all.map(yaml => [yaml.file.path, yaml])))
  // `cassandra.yaml.monday` is a copy of the file beside it, unless it has another address.
  const yamls = all.filter(yaml => {
    const original = findHostSuffix(yaml.file.path) && getByPath().get(stripHostSuffix(yaml.file.path))
    return !original || ![undefined, findOwnAddress(original)].includes(findOwnAddress(yaml))
  })

  const byFolder = groupBy(
    yamls.filter(({ isFragment }) => !isFragment),
    ({ file }) => dirName(file.path),
  )

  return yamls.map(yaml => {
    const { path } = yaml.file
    const hostFolder = getHostFolder(path)
    const isAlone = !yaml.isFragment && byFolder.get(dirName(path))!.length === 1

    // ds-collector names the folder of a host `HOST_artifacts_DATE`.
    const folderName = baseName(hostFolder).replace(/_artifacts_\d[\d_]{7,40}$/, '')
    const name =
      (isAlone && /cassandra/i.test(baseName(path)) && !findHostSuffix(path) && folderName) ||
      findHostInFileName(path) ||
      ''

    const role = getPurpose(path) === 'fixture' ? 'test' : classifyYaml(yaml, isAlone)
    const hasNoHostName = (isAlone || name !== '') && isCommon(name)

    return createDraft({
      name,
      hostFolder,
      yaml,
      role,
      hasNoHostName,
      config: config.nodes.get(name) ?? emptyNodeConfig,
    })
  })
}

/** Determines the role of a file by itself. Whether it is the base of other files is decided later. */
function classifyYaml(yaml: ParsedCassandraYaml, isAlone: boolean): NodeConfigRole {
  if (yaml.isFragment) return 'fragment'
  if (yaml.template || yaml.provisioning) return 'template'
  return /_latest\.ya?ml$/i.test(yaml.file.path) && !isAlone ? 'alternative' : 'node'
}

type HostFile = ParsedCassandraYaml | ParsedSnitchProperties

/** Leaves out the files that lie beside or above other hosts, or that are named after one. */
function listHostsWithoutYaml(
  files: readonly HostFile[],
  known: readonly NodeDraft[],
  listDatacenters: () => readonly string[],
): readonly NodeDraft[] {
  const folders = new Set(
    known.flatMap(({ yaml, deployed }) => (yaml && !deployed ? listAncestorFolders(yaml.file.path) : [])),
  )
  const byName = groupBy(known, ({ name }) => name)

  const loose = files.filter(({ file: { path } }) => {
    if (findFileLabel(path) === undefined && (folders.has(dirName(path)) || folders.has(getScopeFolder(path))))
      return false
    const label = getLabel(path)
    const isTaken = byName.get(label)?.some(draft => !areInOtherEnvironments(getNodeDraftPath(draft), path))
    return label !== '' && !isTaken && !namesEnvironment(label)
  })

  const fragments = loose.filter(file => file.kind === 'cassandra-yaml')
  const ofFragments = fragments.map(fragment => createHost(fragment, { fragment }))
  if (fragments.length > 0) {
    const owners = ofFragments.map(draft => ({ ...draft, yaml: draft.fragment }))
    return [
      ...ofFragments,
      ...listHostsWithoutYaml(
        loose.filter(({ kind }) => kind === 'rackdc'),
        owners,
        listDatacenters,
      ),
    ]
  }

  const hosts = loose.flatMap(rackdc => (rackdc.kind === 'rackdc' ? createHost(rackdc, { rackdc }) : []))
  markPlaces(hosts, listDatacenters)
  return hosts
}

function createHost({ file: { path } }: HostFile, fields: Partial<NodeDraft>): NodeDraft {
  const [label, hostFolder] = [getLabel(path), getScopeFolder(path)]
  const name = /^\d+$/.test(findFileLabel(path) ?? '') ? `${baseName(hostFolder) || 'node'}-${label}` : label
  return createDraft({ name, hostFolder, ownPath: path, ...fields })
}

/**
 * Checks whether a draft is named after its datacenter, as `sites/riga` is. `listDatacenters` gives the names that
 * other sources have.
 */
export const isNamedAfterDatacenter = (
  { name, rackdc, config }: NodeDraft,
  listDatacenters: () => readonly string[],
): boolean =>
  !config.span &&
  (rackdc ? namesPlace(name, readPlace(rackdc, 'dc')) : listDatacenters().some(other => namesPlace(name, other)))

/** Marks the drafts that are named after their datacenter, and those without an address that are named after a rack. */
export function markPlaces(drafts: readonly NodeDraft[], listDatacenters: () => readonly string[]): void {
  const namesDatacenter = ({ name }: NodeDraft): boolean => listDatacenters().some(other => namesPlace(name, other))
  const isPlace = (draft: NodeDraft): boolean =>
    numberedLocationPattern.test(draft.name) ||
    namesPlace(draft.name, readPlace(draft.rackdc, 'dc'), readPlace(draft.rackdc, 'rack')) ||
    namesDatacenter(draft)
  const getParent = ({ name, hostFolder }: NodeDraft): string =>
    baseName(hostFolder) === name ? dirName(hostFolder) : hostFolder

  const unaddressed = drafts.filter(
    ({ yaml, fragment, config }) => !fragment && !config.span && !(yaml && findOwnAddress(yaml)),
  )

  // A file with an address is one host's, but the name of its datacenter is not that host's name.
  for (const draft of drafts)
    if (draft.yaml && findOwnAddress(draft.yaml) && isNamedAfterDatacenter(draft, listDatacenters))
      draft.hasNoHostName = true

  for (const siblings of groupBy(unaddressed, getParent).values()) {
    // Siblings decide together, so that a typo in `dc=` does not turn a datacenter into a host.
    const areAllPlaces = 2 * siblings.filter(isPlace).length >= siblings.length
    for (const draft of siblings) if (areAllPlaces || namesDatacenter(draft)) draft.hasNoHostName = true
  }
}

const findBase = (host: NodeDraft, bases: readonly NodeDraft[]): NodeDraft | undefined =>
  chooseSharedFile(bases, getNodeDraftPath, {
    path: host.ownPath!,
    datacenter: readPlace(host.rackdc, 'dc'),
  })

/** A file with an address is shared only with the hosts below it. The rules then report that address. */
function listCandidates(
  { ownPath, hasNoHostName, name, rackdc }: NodeDraft,
  bases: readonly NodeDraft[],
  rackFolders: ReadonlySet<string>,
): readonly NodeDraft[] {
  const maskNumbers = (text: string): string => text.replace(/\d+/g, '#')
  return bases.filter(base => {
    const { path } = base.yaml!.file
    if (findOwnAddress(base.yaml!)) return !hasNoHostName && !findFileLabel(path) && isInFolder(ownPath!, dirName(path))
    const label = getLabel(path)
    const isNear =
      isInFolder(ownPath!, getScopeFolder(path)) ||
      namesEnvironment(label) ||
      namesPlace(label, readPlace(rackdc, 'dc'))
    // Elsewhere, a file with a rack file of its own is a whole node.
    if (rackdc && !isNear && rackFolders.has(dirName(path))) return false
    return maskNumbers(base.name) !== maskNumbers(name) && !areInOtherEnvironments(path, ownPath!)
  })
}

/** It is unknown how a fragment is merged, so only its addresses count. */
function addSettings(host: NodeDraft, base: NodeDraft | undefined, { config }: Project): NodeDraft {
  const replaced = host.fragment?.root?.entries.map(({ key }) => getLatestSettingName(key.text))
  return {
    ...host,
    yaml: base?.yaml && (replaced ? markSettingsUnknown(base.yaml, replaced) : base.yaml),
    yamlIsShared: base !== undefined,
    formerName: base && (base.name || nameAfterContent(base)),
    config: config.nodes.get(host.name) ?? emptyNodeConfig,
  }
}
