/** The types that define a fix. */

import type { MeshInterface } from '../model/mesh/mesh.ts'
import type { Node } from '../model/node/node.ts'
import type { TextEdit } from '../source/text-edit.ts'
import type { WireGuardPeer } from '../syntax/wireguard/syntax-tree.ts'
import type { FixHarm } from './fix-harm.ts'

/**
 * Why a person must choose a fix, even for a cluster that has never run. It is a `guess` if another reading of the
 * files fits too.
 */
export type FixCaution = 'deletes-data' | 'weakens-guarantee' | 'locks-out' | 'guess'

/**
 * Why a fix may be applied unread to a cluster that has never run. A `repair` makes a line do what it says, and
 * `tuning` completes the usual design of a cluster on several machines.
 */
export type FixGround = 'repair' | 'tuning'

/** The parts of a title that has conditions, for a front end that shows them apart. */
export interface FixCaveat {
  /** The title without them. */
  readonly action: string
  /** What deploying the fix does, such as `moves replicas`. */
  readonly effects: readonly string[]
  /** Each is worded to follow "only if". The help of the finding says what to do otherwise. */
  readonly conditions: readonly string[]
}

export interface Fix {
  /** An imperative phrase in the user's terms, such as `Set phi_convict_threshold to 12`. It has no condition. */
  readonly title: string
  /**
   * `--fix` applies only safe fixes. A safe fix never changes the behavior of a running cluster beyond what the finding
   * describes. A fix with `harms` is made unsafe, whatever its rule says.
   */
  readonly safe: boolean
  readonly edits: readonly TextEdit[]
  /** What deploying the edits can harm. `workspace/fix-harms` sets it, and no rule does. */
  readonly harms?: readonly FixHarm[]
  /** What the advice takes for granted, to follow "only if": `reads must see the latest write`. It joins the title. */
  readonly premise?: string | undefined
  /** Set together with the conditions of the title. */
  readonly caveat?: FixCaveat
  /** `--fix --not-deployed` skips a fix that has one. `workspace/fix-harms` adds those that it can tell. */
  readonly caution?: FixCaution | undefined
  /** It writes the value that the other files agree on, so it is no guess. */
  readonly isRestoring?: true
  /**
   * What it replaces cannot have been chosen, such as a copied host's address or a key that no version has. So
   * `--fix --not-deployed` does not protect the words and comments there.
   */
  readonly replacesLeftover?: true
  /** The fixes that it merges, if their titles differ. */
  readonly parts?: readonly Fix[]
}

/** The information that a fix can use in addition to its rule's subject. */
export interface FixContext extends FixRequest {
  /**
   * Returns all nodes of a node's cluster, as the same array for each of them. A fix that inserts a value prefers the
   * value of these nodes to the default.
   */
  readonly getClusterNodes: (node: Node) => readonly Node[]
  /** Finds the interface that a [Peer] section refers to, if its file is in the workspace. */
  readonly findRemoteInterface: (section: WireGuardPeer) => MeshInterface | undefined
  /** Called with the id of a rule whose fixes are missing because creating them threw. */
  readonly onFixError: (ruleId: string) => void
}

/**
 * Fixes can take long, because each is mapped to its template and tried on a copy of the workspace. A count needs the
 * `untried` ones, a report the `affordable` ones, `--fix` every `safe` one, and the light bulb `all`.
 */
export type FixNeed = 'untried' | 'affordable' | 'safe' | 'all'

export interface FixRequest {
  /** Defaults to `affordable`, which in a large deployment are those of the first findings of each rule. */
  readonly need?: FixNeed | undefined
}
