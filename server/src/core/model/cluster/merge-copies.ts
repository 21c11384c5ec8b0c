/**
 * Merges hosts whose folders were copied from one host and still have its address. Other files share addresses on
 * purpose: the alternatives for one host, the steps of a tutorial, and two clusters in separate networks.
 */

import { memoize } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import { knownValue } from '../../source/fact.ts'
import { baseName, dirName, type SourceFile } from '../../source/source-file.ts'
import { getNodeDatacenter, type Node } from '../node/node.ts'
import { findHostInFileName, getHostFolder } from '../node/node-draft.ts'
import { getNodeCassandraYamlPath, splitNameIntoWords } from '../node/node-layout.ts'
import { namesPlace } from '../node/path-labels.ts'
import { findAnnouncedAddress, findListenName } from './duplicate-endpoints.ts'
import type { NodeClusteringState } from './merge-by-seeds.ts'

/** Words in the names of folders that hold stages or alternatives, and not hosts. */
const stageWords: readonly string[] =
  'step lesson chapter part exercise phase scenario solution attempt variant before after template'.split(' ')

/** These count only alone, because `lab-db1` and `new-york-1` are hosts. */
const weakStageWords: readonly string[] =
  'ch ex lab module day week task demo test case run version v option new next blue green start final default'.split(
    ' ',
  )

/** Comparing all pairs would be quadratic. */
const maxOriginals = 8

export function mergeCopies(grouping: NodeClusteringState): void {
  const { nodes, groups, getPosition } = grouping
  const identifyAddress = (node: Node): string | undefined => {
    const isOwnFile = !node.deployed && !node.yamlIsShared && node.yaml
    const address = isOwnFile && (findAnnouncedAddress(node) ?? findListenName(node))?.value
    return address ? [address, knownValue(node.clusterName), getPosition(node).variant].join('\n') : undefined
  }

  for (const [address, all] of groupBy(nodes, identifyAddress)) {
    const sharing = address !== undefined && all.length > 1 ? all.filter(node => !isStage(node)) : []
    const hasSiblings = groupBy(sharing, node => locateHost(node).parent).size < sharing.length

    // Two files such as `tuned` and `plain` may be alternatives for one host, and so may any that differ in a setting.
    const hasFellows = (node: Node) => hasPeers(node) || groups.getGroup(node).nodes.length > 1
    const areCopies = (a: Node, b: Node): boolean => {
      const isCluster = [a, b].some(hasFellows) || formatLocation(a) !== formatLocation(b)
      if (areNumberedAlike(a, b) && (isCluster || hasOtherSeed(a))) return true
      return (isCluster || sharing.length > 2) && getCommonText(a.yaml!.file) === getCommonText(b.yaml!.file)
    }

    // `blue/db1` and `green/db1` are in two clusters. With `dc=porto`, `porto/db1` and `faro/db1` are in one.
    const areFellows = (a: Node, b: Node): boolean => {
      const [first, second] = [locateHost(a), locateHost(b)]
      if (first.parent === second.parent) return first.name !== second.name
      const parting = findParting(first.parent, second.parent)
      if (parting === undefined) return false
      const isSite = [a, b].some(node => namesPlace(parting, getNodeDatacenter(node)))
      return isSite || ((hasSiblings || first.name !== second.name) && countSharedAddresses(a, b, grouping) === 1)
    }

    const originals = [...groupBy(sharing, node => locateHost(node).parent).values()].map(([first]) => first!)
    for (const node of sharing)
      for (const original of originals.slice(0, maxOriginals))
        if ((areFellows(original, node) || areFellows(node, original)) && areCopies(original, node))
          groups.merge(original, node)
  }
}

/** The folders of a host that mirror its disk, as in `db1/root/opt/apache-cassandra-5.0/conf`. */
const diskFolderPattern = /^(?:root|rootfs|fs|overlay|opt|usr|local|var|lib|srv|(?:apache-)?cassandra-\d\.[\d.]{1,9})$/

/** Splits the place of a host's files into its name and the folder that it shares with its siblings. */
export const locateHost = memoize((node: Node): { readonly name: string; readonly parent: string } => {
  const path = getNodeCassandraYamlPath(node)
  const inFileName = findHostInFileName(path)
  if (inFileName !== undefined) return { name: inFileName, parent: dirName(path) }

  let folder = getHostFolder(path)
  while (diskFolderPattern.test(baseName(folder))) folder = getHostFolder(folder)
  return { name: baseName(folder), parent: dirName(folder) }
})

function isStageName(name: string): boolean {
  const words = splitNameIntoWords(name)
  const isNumberedTitle = /^\d{1,3}[-_]?[a-z]{3}/i.test(name)
  return isNumberedTitle || words.some(word => stageWords.includes(word)) || weakStageWords.includes(words.join())
}

const isStage = (node: Node): boolean => isStageName(locateHost(node).name)

/** Returns the one folder of the first path in which two paths differ, unless it is a stage. */
function findParting(a: string, b: string): string | undefined {
  const [first, second] = [a.split('/'), b.split('/')]
  const [only, other] = first.filter((folder, index) => folder !== second[index])
  return first.length === second.length && other === undefined && !isStageName(only!) ? only : undefined
}

function countSharedAddresses(a: Node, b: Node, { groups }: NodeClusteringState): number {
  const { endpoints } = groups.getGroup(b)
  return [...groups.getGroup(a).endpoints].filter(endpoint => endpoints.has(endpoint)).length
}

const hasPeers = ({ wireguard }: Node): boolean => wireguard.some(({ peers }) => peers.length > 0)

const hasOtherSeed = ({ seeds, knownAddresses, broadcastHostName }: Node): boolean =>
  (knownValue(seeds) ?? []).some(({ value: { host } }) => !knownAddresses.includes(host) && host !== broadcastHostName)

const formatLocation = ({ location }: Node): string => `${knownValue(location.datacenter)} ${knownValue(location.rack)}`

function areNumberedAlike(a: Node, b: Node): boolean {
  const [first, second] = [a, b].map(node => locateHost(node).name)
  return first !== second && first!.replace(/\d+/g, '#') === second!.replace(/\d+/g, '#')
}

/** The text without comments, and without the lines that people edit first in a copy. */
const getCommonText = memoize(({ text }: SourceFile): string =>
  text
    .split('\n')
    .map(line => line.trim())
    .filter(line => line !== '' && !/^(?:#|\w{1,20}_address:|initial_token:|(?:- )?seeds:)/.test(line))
    .join('\n'),
)
