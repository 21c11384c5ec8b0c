/**
 * The files of systemd-networkd and netplan. Several of them configure one interface, so each is first parsed without
 * interfaces, and `assembleNetworkConfigs` then combines those of a folder.
 */

import { GenerationalCache } from '../../cache/generational-cache.ts'
import { memoize } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import { type NotAnalyzed, notAnalyzedAt } from '../../source/not-analyzed.ts'
import { containsControlStructure, hasTemplateSuffix } from '../../source/placeholder.ts'
import { baseName, dirName, type SourceFile } from '../../source/source-file.ts'
import { createSpan } from '../../source/span.ts'
import { compareAscending } from '../../strings/compare-strings.ts'
import { findMergeConflict } from '../merge-conflict.ts'
import type { ParsedFile, ParsedNetworkConfig } from '../parsed-file.ts'
import type { ParsedWireGuard } from '../wireguard/syntax-tree.ts'
import { detectNetworkTool, hasWireGuardMode, hasWireGuardSection, parseNetworkdPath } from './detection.ts'
import { finishManagedInterface, type ManagedInterfaceDraft } from './managed-interface.ts'
import { readNetdev } from './netdev.ts'
import { readNetplanTunnel } from './netplan.ts'
import { findText, isWireGuardTunnel, listNetplanTunnels, parseNetplanYaml } from './netplan-tree.ts'
import { applyNetworkFile, matchesInterface } from './network-file.ts'
import { parseUnitFile, type UnitFile } from './unit-file.ts'

export function parseNetworkConfig(file: SourceFile): ParsedNetworkConfig {
  const isNetplan = detectNetworkTool(file) === 'netplan'
  const yamlProblem = isNetplan ? parseNetplanYaml(file).problem : undefined
  const template =
    hasTemplateSuffix(file.path) || containsControlStructure(file.text) || (!!yamlProblem && file.text.includes('{{'))
  const problem = findMergeConflict(file) ?? (template ? undefined : yamlProblem)
  return { kind: 'network-config', file, template, interfaces: [], notAnalyzed: [], problems: problem ? [problem] : [] }
}

/** Lists a file, followed by the interfaces of which it is the main file. */
export function withManagedInterfaces(parsed: ParsedFile): readonly ParsedFile[] {
  return parsed.kind === 'network-config' ? [parsed, ...parsed.interfaces] : [parsed]
}

/**
 * Adds the interfaces to their main files. A file that has nothing to do with WireGuard becomes unrecognized. With
 * `isolated`, each file is read alone, and the absence of the others is expected.
 */
export function assembleNetworkConfigs(files: readonly ParsedFile[], isolated = false): readonly ParsedFile[] {
  const configs = files.filter(parsed => parsed.kind === 'network-config')
  if (configs.length === 0) return files
  const getFolder = ({ file: { path } }: ParsedFile) =>
    isolated ? path : dirName(parseNetworkdPath(path)?.unit ?? path)
  const assembled = new Map<ParsedFile, ParsedFile>()
  for (const group of groupBy(configs, getFolder).values()) {
    const results = getCache(group[0]!).getOrCompute(String(isolated), group, () => assembleFolder(group, isolated))
    for (const [index, parsed] of group.entries()) assembled.set(parsed, results[index]!)
  }
  return files.map(parsed => assembled.get(parsed) ?? parsed)
}

/** Keeps the identity of the results for a folder whose files have not changed. */
const getCache = memoize((_firstFile: ParsedFile) => new GenerationalCache())

function assembleFolder(configs: readonly ParsedNetworkConfig[], isolated: boolean): readonly ParsedFile[] {
  const files = configs.filter(isReadable).map(({ file }) => file)
  const netplanFiles = files.filter(file => detectNetworkTool(file) === 'netplan')
  const drafts = [...readNetworkdFolder(files, isolated), ...readNetplanFolder(netplanFiles)]
  if (files.length < configs.length)
    for (const draft of drafts) {
      draft.linesMayBeElsewhere = draft.hasUnknownRoutes = true
      if (draft.ignoredAddress) draft.iface.addressesUnknown = true
    }
  const byName = groupBy(drafts, ({ name }) => name)
  const interfaces = drafts.map(draft => finishManagedInterface(draft, byName.get(draft.name)!.length > 1))
  const byMainFile = groupBy(interfaces, ({ file }) => file)
  const usedFiles = new Set(drafts.flatMap(draft => draft.files))
  return configs.map((config): ParsedFile => {
    const { file } = config
    const own: readonly ParsedWireGuard[] = byMainFile.get(file) ?? []
    const template = config.template || own.some(iface => iface.template)
    const notAnalyzed = own.flatMap(({ managed }) => managed!.notAnalyzed)
    if (usedFiles.has(file)) return { ...config, interfaces: own, template, notAnalyzed }
    // Of all devices, only WireGuard interfaces have a reason to be encrypted.
    if (!isReadable(config) && (drafts.length > 0 || 'encryption' in config || mentionsWireGuard(file))) return config
    if (!mentionsWireGuard(file)) return { kind: 'unrecognised', file, problems: [] }
    return { ...config, template: false, notAnalyzed: isolated ? [] : [describeUnusedFile(config, netplanFiles)] }
  })
}

const isReadable = ({ problems, encryption, file }: ParsedFile): boolean =>
  problems.length === 0 && !encryption && file.readError === undefined

function mentionsWireGuard(file: SourceFile): boolean {
  return detectNetworkTool(file) === 'netplan' ? hasWireGuardMode(file.text) : hasWireGuardSection(file.text)
}

function describeUnusedFile({ file, template }: ParsedNetworkConfig, netplanFiles: readonly SourceFile[]): NotAnalyzed {
  const describe = (reason: string) => notAnalyzedAt(createSpan(file, 0, 0), reason, ['network'])
  if (template) return describe('It is a template for a WireGuard interface, and the values for it were not found.')
  if (file.path.endsWith('.conf')) return describe('It is a drop-in, and its .netdev file was not found.')
  if (!netplanFiles.includes(file)) return describe('It has WireGuard sections, but no `Kind=wireguard` in [NetDev].')
  return describe(
    listNetplanTunnels(file).some(isWireGuardTunnel)
      ? 'It sets up WireGuard with the NetworkManager renderer of netplan, which Foretell does not model.'
      : 'It has a WireGuard tunnel outside `network.tunnels`, where netplan expects it.',
  )
}

/** Lists each main file of a kind with its drop-ins, in the order in which systemd-networkd reads them. */
function listUnits(files: readonly SourceFile[], kind: 'netdev' | 'network'): readonly (readonly UnitFile[])[] {
  const entries = files
    .flatMap(file => {
      const path = parseNetworkdPath(file.path)
      return path?.kind === kind ? [{ file, ...path }] : []
    })
    .sort((a, b) => compareAscending(a.unit, b.unit) || compareAscending(a.file.path, b.file.path))
  return [...groupBy(entries, ({ unit }) => unit).values()].flatMap(group => {
    const main = group.find(({ isDropIn }) => !isDropIn)
    return main ? [[main, ...group.filter(({ isDropIn }) => isDropIn)].map(({ file }) => parseUnitFile(file))] : []
  })
}

function readNetworkdFolder(files: readonly SourceFile[], isolated: boolean): readonly ManagedInterfaceDraft[] {
  const drafts = listUnits(files, 'netdev').flatMap(units => readNetdev(units) ?? [])
  const networks = listUnits(files, 'network')
  const getStem = ({ path }: SourceFile) => baseName(path).split(/\.net(?:dev|work)/, 1)[0]
  const byName = groupBy(drafts, ({ name }) => name)
  for (const draft of drafts) {
    // Interfaces with one name belong to different hosts, and only the file names say which .network file is whose.
    const hasNamesakes = byName.get(draft.name)!.length > 1
    const isPaired = (units: readonly UnitFile[]) => getStem(units[0]!.file) === getStem(draft.files[0]!)
    const network = networks.find(units => (!hasNamesakes || isPaired(units)) && matchesInterface(units, draft.name))
    if (network && (isPaired(network) || matchesInterface(network, draft.name) === true)) {
      applyNetworkFile(draft, network)
      continue
    }
    draft.iface.addressesUnknown = draft.hasUnknownRoutes = true
    const reason =
      'No .network file in its folder is known to match this interface, so its addresses and routes are unknown.'
    if (!isolated) draft.notAnalyzed.push(notAnalyzedAt(draft.iface.headers[0]!, reason, ['network']))
  }
  return drafts
}

function readNetplanFolder(files: readonly SourceFile[]): readonly ManagedInterfaceDraft[] {
  const findRenderer = (file: SourceFile) => {
    const { root } = parseNetplanYaml(file)
    return findText(root, 'network', 'tunnels', 'renderer') ?? findText(root, 'network', 'renderer')
  }
  const defaultRenderer = files.map(findRenderer).findLast(Boolean)
  const tunnelsById = groupBy(files.flatMap(listNetplanTunnels), ({ id }) => id.text)
  return [...tunnelsById.values()].flatMap(definitions => {
    const mains = definitions.filter(isWireGuardTunnel)
    // Outside /etc/netplan, several complete definitions of a tunnel are those of different hosts.
    const isOneHost = mains.length === 1 || /(?:^|\/)etc\/netplan$/.test(dirName(definitions[0]!.id.span.file.path))
    return (isOneHost ? mains.slice(0, 1) : mains).flatMap(main => {
      const own = isOneHost ? definitions : [main]
      const inherited = isOneHost ? defaultRenderer : findRenderer(main.id.span.file)
      const renderer = own.map(({ body }) => findText(body, 'renderer')).findLast(Boolean) ?? inherited
      return renderer === 'NetworkManager' ? [] : readNetplanTunnel(main, own)
    })
  })
}
