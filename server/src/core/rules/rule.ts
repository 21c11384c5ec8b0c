/** What a rule is: one object that holds the condition, its words, its remedy, its sources and its examples. */
import type { VersionSeries } from '../catalog/releases/release-lines.ts'
import type { ChangedCluster } from '../changes/comparison.ts'
import type { Pair } from '../changes/pair-up.ts'
import type { Cluster, Datacenter, Keyspace } from '../model/cluster/cluster.ts'
import type { FileSubject } from '../model/file-subject.ts'
import type { ProjectSubject } from '../model/foretell-subject.ts'
import type { Mesh } from '../model/mesh/mesh.ts'
import type { Node } from '../model/node/node.ts'
import type { Entity } from '../model/thing.ts'
import type { Span } from '../source/span.ts'
import type { TextEdit } from '../source/text-edit.ts'

/** The worst first. */
export const severities = ['error', 'warning', 'info', 'hint'] as const
export type Severity = (typeof severities)[number]

export type Effect =
  | 'refuses'
  | 'never-works'
  | 'loses-data'
  | 'breaks-promise'
  | 'breaks-later'
  | 'exposes'
  | 'costs'
  | 'informs'
  | 'tidies'

/** The severity follows from the effect; nothing else decides it. */
export const severityByEffect: { readonly [E in Effect]: Severity } = {
  refuses: 'error',
  'never-works': 'error',
  'loses-data': 'error',
  'breaks-promise': 'error',
  'breaks-later': 'warning',
  exposes: 'warning',
  costs: 'info',
  informs: 'info',
  tidies: 'hint',
}

/** `proven`: the real program does it. `advice`: a source says so; never an error. */
export type Certainty = 'proven' | 'advice'

/**
 * The clusters for which advice is worth giving. `multi-node` advice is about redundancy and is silent on any cluster
 * of one node. `production` advice is about hardening and tuning and is silent on a one-node development cluster.
 * Errors are always reported.
 */
export type Applicability = 'all' | 'multi-node' | 'production'

/**
 * What `check` is shown, and all it is shown. A rule reports only on its subject. `change` is a cluster before and
 * after an edit: asked where two revisions are compared, and about the one after.
 */
export interface RuleSubjects {
  readonly file: FileSubject
  readonly node: Node
  readonly datacenter: Datacenter
  readonly cluster: Cluster
  readonly keyspace: Keyspace
  readonly mesh: Mesh
  readonly foretell: ProjectSubject
  readonly change: ChangedCluster
}
export type RuleScope = keyof RuleSubjects

/** A kind of thing that two findings can share. */
export type SharedEntityKind = Exclude<Entity['kind'], 'missing' | 'location' | 'host' | 'address' | 'statement'>

/**
 * This rule's finding gives way to another one: both have one root cause, and the other one names it. Only findings
 * that are shown themselves make others yield.
 */
export interface Supersession {
  /** The other rule's id, or a group (`mesh/*`), or `*` for every other group. */
  readonly rule: string
  /** Both are about the same one of these; of two kinds, about the same one of each. */
  readonly sharing: SharedEntityKind | readonly [SharedEntityKind, SharedEntityKind]
  /** The other one is at least this severe. */
  readonly minSeverity?: Severity
  /** This one is at most this severe. */
  readonly maxOwnSeverity?: Severity
}

export interface RelatedLocation {
  readonly span: Span
  readonly message: string
}

export interface Fix {
  /** Imperative, in the operator's words: `Write 10s`. */
  readonly title: string
  /** Safe: applied by `--fix`, never changes what a running cluster does beyond what the finding says. */
  readonly safe: boolean
  readonly edits: readonly TextEdit[]
}

/** What a fix may look at beside its rule's subject. */
export interface FixContext {
  /**
   * All nodes of a node's cluster: one list for all of them. What the others have is meant for this one, too, before
   * any default: a fix that inserts a value asks them first.
   */
  readonly getClusterNodes: (node: Node) => readonly Node[]
  /** Is told the id of a rule whose fixes threw: they are missing. */
  readonly onFixError: (ruleId: string) => void
}

export interface Violation {
  readonly span: Span
  /** What, why it matters, what to do; in the operator's words. Never a secret. One or two sentences. */
  readonly message: string
  /** Needed where a rule has several effects; else the rule's only one. */
  readonly effect?: Effect
  /** Where it differs from the rule's own. */
  readonly certainty?: Certainty
  /** Overrides that of the rule. */
  readonly appliesTo?: Applicability
  readonly related?: readonly RelatedLocation[]
  /**
   * What is wrong: the odd one out, or the two that do not fit together; never the list of all nodes. With the rule it
   * is the finding's identity, which outlives moved lines, other words and added nodes. The rule's subject when left
   * out.
   */
  readonly entities?: readonly Entity[]
  /** What it touches besides: suppressions by entity and other rules that yield go by these, too. */
  readonly relatedEntities?: readonly Entity[]
  /**
   * Findings of a rule that say the same but for names of nodes and files are shown as one with several places. Where
   * one cause gives different words, this says which: those with the same cause are one.
   */
  readonly cause?: string
  /** Lazy: built when somebody asks. */
  readonly fixes?: (context: FixContext) => readonly Fix[]
}

export interface Rule<S extends RuleScope> {
  /** `group/pattern`, kebab-case; names what is wrong; never reused. */
  readonly id: string
  readonly scope: S
  readonly effects: readonly [Effect, ...Effect[]]
  readonly certainty: Certainty
  readonly versions: 'all' | readonly VersionSeries[]
  /** Defaults to `all`. */
  readonly appliesTo?: Applicability
  /** Reads as "allow …": `datacenter with a single seed`. */
  readonly title: string
  readonly rationale: string
  readonly remedy: string
  /**
   * Public sources: classes and members of Cassandra, documentation, measurements. At least one proves itself: what can
   * be looked up is looked up (test/rule-sources.ts).
   */
  readonly sources: readonly [string, ...string[]]
  /** A fixture (see CONTRIBUTING.md) with this rule's findings marked. It is a test and the documented example. */
  readonly invalid: string
  /** More marked fixtures, one for each effect that `bad` does not show. They are tested but not documented. */
  readonly moreInvalid?: readonly string[]
  /** A fixture on which this rule reports nothing. It is a test and the documented counterexample. */
  readonly valid: string
  /** Which findings explain one of this rule. */
  readonly supersededBy?: readonly Supersession[]
  check(subject: RuleSubjects[S]): Iterable<Violation>
  /** What a template proves of the nodes that are made from it, whatever is filled in: for rules that compare nodes. */
  checkTemplate?(template: Node): Iterable<Violation>
  /** What an edit of a template does to every node that is made from it: for rules about changes. */
  checkTemplateEdit?(edit: Pair<Node>): Iterable<Violation>
  /** What the same rule finds in a file alone, whatever its scope: where no node is recognised. */
  checkFile?(subject: FileSubject): Iterable<Violation>
}
export type AnyRule = { [S in RuleScope]: Rule<S> }[RuleScope]

/** Checks a rule's shape where it is written; returns it as it is. */
export function defineRule<S extends RuleScope>(definition: Rule<S>): Rule<S> {
  return definition
}
