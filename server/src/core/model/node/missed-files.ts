/** Decides whether a file that reaches no node may be a member's own. The gate does not pass beside one. */

import { knownValue } from '../../source/fact.ts'
import { type Aspect, type NotAnalyzed, nodeAspects, withAspects } from '../../source/not-analyzed.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import type { ParsedSnitchProperties } from '../../syntax/properties/properties.ts'
import { locationSourceBySnitch, type SnitchLocationSource } from './location.ts'
import type { Node } from './node.ts'
import { getNodeDraftPath } from './node-draft.ts'
import { areInOtherEnvironments, readPlace } from './path-labels.ts'
import { isShippedRackFile } from './rack-files.ts'
import { isBackupPath } from './unused-files.ts'

interface FileKind {
  readonly affects: readonly Aspect[]
  /** Checks for a node of which something is unknown without such a file. */
  readonly needs?: (node: Node) => boolean
  /** Checks for a node that is known well enough for an answer, but that would start with such a file. */
  readonly mayRead: (node: Node) => boolean
}

const uses = ({ snitch }: Node, source: SnitchLocationSource): boolean =>
  locationSourceBySnitch[knownValue(snitch) ?? ''] === source

const isUnplaced = ({ location }: Node): boolean => location.datacenter.kind !== 'known'

const fileKinds: Partial<Record<ParsedFile['kind'], FileKind>> = {
  'cassandra-yaml': {
    affects: nodeAspects,
    needs: ({ yaml, draft }) => !yaml && !!draft.ownPath,
    mayRead: ({ yaml }) => !yaml,
  },
  rackdc: {
    affects: ['locations'],
    needs: node => !node.rackdc && isUnplaced(node) && uses(node, 'rackdc'),
    mayRead: node => !node.rackdc && (!node.yaml || uses(node, 'rackdc')),
  },
  topology: {
    affects: ['locations'],
    needs: node => !node.topology && isUnplaced(node) && uses(node, 'topology'),
    mayRead: node => !node.topology && uses(node, 'topology'),
  },
  // A system property can change the ports and addresses of a node.
  'jvm-options': {
    affects: ['network', 'settings'],
    mayRead: ({ yaml, jvmOptions }) => !!yaml && jvmOptions.length === 0,
  },
  'cassandra-env': {
    affects: ['network', 'settings'],
    mayRead: ({ yaml, environmentScript }) => !!yaml && !environmentScript,
  },
}

const reason = 'It is unknown which nodes use it. Put it in or above their folders, or name it after its host.'

export function findMissedFileGap(parsed: ParsedFile, nodes: readonly Node[]): NotAnalyzed | undefined {
  const kind = fileKinds[parsed.kind]
  if (!kind || (parsed.kind === 'jvm-options' && !parsed.belongsToCassandra)) return undefined

  // A deployment's nodes get only what the deployment gives them.
  const { path } = parsed.file
  const members = nodes.filter(({ deployed }) => !deployed)
  const gap = withAspects({ file: path, reason }, kind.affects)
  if (kind.needs && members.some(kind.needs)) return gap

  if (isBackupPath(path) || (parsed.kind === 'rackdc' && changesNoPlace(parsed, members))) return undefined
  const isInReach = ({ draft }: Node): boolean => !areInOtherEnvironments(getNodeDraftPath(draft), path)
  return members.some(node => kind.mayRead(node) && isInReach(node)) ? { ...gap, kind: 'setup' } : undefined
}

/** Checks for the shipped file, or one that repeats the place of some member. */
function changesNoPlace(rackdc: ParsedSnitchProperties, members: readonly Node[]): boolean {
  const isThere = ({ location }: Node): boolean =>
    knownValue(location.datacenter) === readPlace(rackdc, 'dc') &&
    (location.rack.kind !== 'known' || location.rack.value === readPlace(rackdc, 'rack'))
  return isShippedRackFile(rackdc) || members.some(isThere)
}

/** A failure of one listed node may be that of the host whose files have no name. */
export function listUnidentifiedHosts(nodes: readonly Node[]): readonly NotAnalyzed[] {
  return nodes
    .filter(({ draft }) => draft.listed?.isNameGuessed)
    .map(({ name, draft }) => ({
      file: getNodeDraftPath(draft),
      reason: `It is unknown which of the nodes in foretell.yaml this is, so it is shown as ${name}. State its \`address\` under \`nodes.NAME\`.`,
      affects: ['locations'],
      kind: 'setup',
    }))
}
