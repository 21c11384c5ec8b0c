/** A problem as a rule reports it. Most have only a span, the three texts, entities and fixes. */

import type { QueryErrorKind } from '../catalog/cql-query-errors.ts'
import type { Wording } from '../format/text.ts'
import type { Client } from '../model/client/client.ts'
import type { Workload, WorkloadUse } from '../model/client/workload.ts'
import type { Keyspace } from '../model/cluster/cluster.ts'
import type { Entity } from '../model/entity.ts'
import type { Node } from '../model/node/node.ts'
import type { ValidAssertion } from '../project-config/assertion.ts'
import type { Joined } from '../source/basis.ts'
import type { Span } from '../source/span.ts'
import type { TextEdit } from '../source/text-edit.ts'
import type { FindingEffect, FirstStartEffect, RuleApplicability, RuleCertainty } from './effect.ts'
import type { Fix, FixContext } from './fix.ts'
import type { StoredValueChange } from './fix-harm.ts'

export interface RelatedLocation {
  readonly span: Span
  readonly message: string
}

/** What a violation says, in layers. No layer may contain a secret. */
export interface ViolationText {
  /** What is wrong, in one plain sentence of about 12 words, without Markdown or a final period. */
  readonly headline: Wording
  /** The numbers, the effect and the conditions, in full sentences that do not repeat the headline. */
  readonly detail?: Wording | undefined
  /** The next action, in one line without a final period. It must be safe to follow without reading the detail. */
  readonly help: Wording
  /**
   * The help gets the conditions of the first fix, unless it advises something else. If it is `vaguer`, as in "Choose
   * another name", the title of a fix with a condition replaces it. One that is `replaced` gives way to any first
   * fix, whose value depends on the other nodes. A `harmless` one needs no condition.
   */
  readonly helpVersusFix?: 'vaguer' | 'replaced' | 'harmless' | undefined
  /** A sentence without a final period that ends the help, after any conditions, which do not limit it. */
  readonly helpNote?: string | undefined
}

/** What falls short in a violation about requests. `remedies` searches for changes that resolve it. */
export interface MissedGoal {
  readonly keyspace: Keyspace
  readonly assertion?: ValidAssertion
  readonly workload?: Workload | undefined
  readonly use?: WorkloadUse | undefined
}

export interface FormerFinding {
  readonly rule: string
  readonly entity: Entity
  /** Set if it is certain that the rule reported it, and where. Suppressions of that rule then cover it too. */
  readonly span?: Span | undefined
}

/** The one place to blame for several violations of a rule (`findings/views/shared-roots.ts`). */
export interface SharedRoot {
  readonly key: string
  readonly span: Span
  /** Speaks of all of them. Without it, the first stands for the others. */
  readonly wording?: { readonly headline: string; readonly help: string }
  /**
   * With these, findings of all rules share the root, and each adds its sentences to a list below `wording`. One
   * without any is shown there only as a consequence.
   */
  readonly items?: readonly string[]
}

/** The line of one node. */
export interface NodeLine {
  readonly node: Node
  readonly span: Span
}

/** What the gate needs beyond the effect (`findings/faults.ts`). */
export interface OutageFacts {
  /** The node will not start, although no program refuses its files, as when a port is taken. */
  readonly preventsStart?: boolean
  /** Overrides the rule's `warnsOfOutage`. */
  readonly warnsOfOutage?: boolean
  /**
   * Set where the effect does not show it, as when a running cluster may have been given by hand what the files lack
   * (`findings/first-start-effects.ts`).
   */
  readonly atFirstStart?: FirstStartEffect | undefined
  /** It cannot harm a node that has joined, which remembers its peers. Saved output then settles it. */
  readonly endsWithJoin?: boolean
  /** The clients that have the problem. `checkClients` sets this, and no rule does. */
  readonly clients?: readonly Client[]
}

/** Which violations a reader sees as one. */
export interface FoldingFacts {
  /**
   * Findings of a rule are merged into one finding with several occurrences if their messages differ only in node and
   * file names. Set this key if one cause produces different messages. Findings with the same key are merged.
   */
  readonly cause?: string | undefined
  readonly root?: SharedRoot
  /**
   * Set by `markChoice` on an info about a value that may be meant. Once a committed file has the same `values` for
   * `key`, an editor shows only a hint.
   */
  readonly choice?: { readonly key: string; readonly values: string }
  /** The nodes that share a difference, of which only the first is marked. A suppression on any of them covers it. */
  readonly sharedBy?: readonly NodeLine[]
  /**
   * A failed assertion that supersedes it does not show this place, so both are shown
   * (`findings/phases/assertion-causes.ts`).
   */
  readonly locatesCause?: true
  /** It is about a setting that the file lacks. `locateMissingSetting` sets this, and no rule does. */
  readonly isUnset?: true
}

/** What the advice is about, and what it would change. */
export interface AdviceFacts {
  readonly goal?: MissedGoal | undefined
  readonly query?: QueryMistake
  /** What the help would change, where the violation may have no fix to show it. The help gets the same condition. */
  readonly changesStored?: readonly StoredValueChange[]
  /** The name that the file should have. An editor offers to rename it. */
  readonly newName?: string
  /**
   * Edits that remove the violation but are no good advice, such as an RF that fits too few nodes. They are never
   * offered, and only tried, to find the consequences of a violation without a fix.
   */
  readonly trialEdits?: readonly TextEdit[] | undefined
}

/** How earlier releases reported it. */
export interface FormerFacts {
  /** Where an earlier release reported it. A suppression comment there, or a baseline by file, still hides it. */
  readonly formerSpan?: Span | undefined
  /** What an earlier release may have reported instead. A baseline entry for one of them still hides it. */
  readonly formerFindings?: readonly FormerFinding[]
}

/** A finding has these as its violation states them. */
export interface ViolationFacts extends OutageFacts, FoldingFacts, AdviceFacts, FormerFacts {}

/** A problem as a rule reports it. Combined with the rule's metadata, it becomes a finding. */
export interface Violation extends ViolationText, ViolationFacts {
  readonly span: Span
  /** Required if the rule has several effects. Defaults to the rule's only effect. */
  readonly effect?: FindingEffect
  /** Overrides the rule's certainty. */
  readonly certainty?: RuleCertainty
  /** Overrides the rule's applicability. */
  readonly appliesTo?: RuleApplicability
  readonly related?: readonly RelatedLocation[]
  /**
   * The entities at fault: the one that differs, or the two that conflict, but never the list of all nodes. Defaults to
   * the rule's subject.
   *
   * Together with the rule id, they identify the finding, even after lines move, the message changes or nodes are
   * added.
   */
  readonly entities?: readonly Entity[]
  /** Other affected entities. Suppressions by entity and supersessions also match these. */
  readonly relatedEntities?: readonly Entity[]
  /**
   * The requests, client, container or site that it relies on, unless `goal` names it. The severity and the
   * fixes follow from how sure that place is (`findings/phases/weigh-findings.ts`).
   */
  readonly restsOn?: Joined | undefined
  /** Creates the fixes on demand. */
  readonly fixes?: (context: FixContext) => readonly Fix[]
}

/** What a finding about a query is about, so that it can be compared with an error message. */
export interface QueryMistake {
  readonly kind: QueryErrorKind
  readonly keyspace: string | undefined
  readonly table: string
  readonly columns: readonly string[]
}
