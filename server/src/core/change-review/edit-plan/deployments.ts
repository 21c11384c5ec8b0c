/**
 * Prints the state of each step against the user's files: "Deploy your files, but with `optional: true`". So nobody
 * has to set an edit aside, and a team can commit each stage.
 */

import type { RevisionChange } from '../../changes/change.ts'
import { type ChangeAction, isPlainRestart } from '../../changes/change-action.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { code, joinSentences } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import { getNodeFilePaths } from '../../model/node/node.ts'
import { getSetting } from '../../model/node/setting.ts'
import { describeManualEdits, type SettingLocations } from '../../plans/deployed/manual-edit-descriptions.ts'
import { formatSourceLocation, getNodePlatform, isContainer, isPod } from '../../plans/deployed/platform.ts'
import type { EditDescription } from '../../plans/output/edit-description.ts'
import { formatNames } from '../../plans/output/name-lists.ts'
import { describeEditsOfStep } from '../../plans/output/step-edits.ts'
import type { PlannedFileChange, PrintableStep } from '../../plans/plan.ts'
import { listRestartedNodes, restoresFiles } from '../../plans/safety/step-actions.ts'
import { formatNotAnalyzedLocation } from '../../reports/coverage-text.ts'
import type { NotAnalyzed } from '../../source/not-analyzed.ts'
import { isRendered, resolveOrigin } from '../../source/rendered-file.ts'
import { outlineYamlFile } from '../coverage/file-edits.ts'
import { isVariablesFile } from '../coverage/unrelated-edits.ts'
import {
  type Difference,
  type Edit,
  getPath,
  hasNoEffect,
  type TypedDifference,
  type Unit,
  wholeUnit,
} from '../steps/differences.ts'
import { listBegunFiles } from './begun-files.ts'
import { formatEdits } from './edit-names.ts'
import { getOwnAction, type OrderedStep } from './ordered-step.ts'

export interface DeploymentContext {
  readonly edit: Edit
  readonly steps: readonly OrderedStep[]
  /** The edits that were not analyzed. */
  readonly unread: readonly NotAnalyzed[]
  /** As the user knows it, such as `HEAD`. */
  readonly baseName: string
}

/** Gives each step the lines that say what to deploy, in place of the edits that the user has made already. */
export function addDeployments(context: DeploymentContext): readonly PrintableStep[] {
  const { edit, steps } = context
  const stepIndexes = new Map(steps.flatMap(({ applies }, index) => applies.map(other => [other, index] as const)))

  return steps.map((ordered, index) => {
    const { step, applies } = ordered
    const typedUnits = listTypedUnits(steps, index)
    const held = edit.differences.filter(other => !hasNoEffect(other) && (stepIndexes.get(other) ?? Infinity) > index)
    const describe = (kind: Unit['kind']) =>
      describeDeployment(
        typedUnits.filter(unit => unit.kind === kind),
        { ...context, index, held },
      )

    const lines = [
      // The step's own actions deploy a file that it has yet to finish.
      ...(listBegunFiles(step, edit.edited).length > 0 ? [] : describe('tunnel')),
      ...describe('node'),
      ...describeStatements(context, index),
      ...describeClients(ordered, held),
    ]
    const shownEdits = [
      ...lines.map((where): EditDescription => ({ where, changes: [], isManual: false, isDeployment: true })),
      ...describeOwnEdits(ordered, typedUnits, edit),
    ]
    const loadsFiles =
      typedUnits.some(({ kind }) => kind === 'node') || applies.some(({ unit }) => unit.kind === 'tunnel')
    const checks = loadsFiles ? listUnreadChecks(context) : []
    const actions = nameRestoredFiles(steps, index)
    const units = new Set(
      [...typedUnits, ...applies.map(({ unit }) => unit)].map(({ kind, name }) => `${kind} ${name}`),
    )
    const deployed = edit.differences.flatMap(({ unit, change }) =>
      units.has(`${unit.kind} ${unit.name}`) && !['procedure', 'none'].includes(change.action.kind) ? change : [],
    )
    return { ...step, shownEdits, deployed, actions, preconditions: [...step.preconditions, ...checks] }
  })
}

/** No revision need have the files of an earlier stage, and those of the base can cut a node off. */
function nameRestoredFiles(steps: readonly OrderedStep[], index: number): PrintableStep['actions'] {
  const { step, applies } = steps[index]!
  const deploysNodes = (other: OrderedStep) =>
    [...listChanges(other), ...other.applies].some(({ unit }) => unit.kind === 'node')
  const previous = steps.slice(0, index).findLastIndex(deploysNodes)
  if (previous < 0) return step.actions

  // That step may have deployed a plain setting early.
  const early = applies.filter(({ change: { action } }) => mayDeployEarly(action))
  const exception = early.length > 0 ? `, but without your edit of ${formatEdits(early)}` : ''
  const files = `the files as they were after step ${previous + 1}${exception}`
  return step.actions.map(action =>
    restoresFiles(action.undo) ? { ...action, undo: { ...action.undo, files } } : action,
  )
}

const mayDeployEarly = (action: ChangeAction): boolean => action.kind === 'command' || isPlainRestart(action)

const listChanges = ({ origin }: OrderedStep): readonly Difference[] => origin?.part.changes[origin.index] ?? []

/** Lists what a step deploys from the user's files. After the last of the user's edits, a procedure has its own. */
function listTypedUnits(steps: readonly OrderedStep[], index: number): readonly Unit[] {
  const ordered = steps[index]!
  const { part, index: own = 0 } = ordered.origin ?? {}
  const toCome = steps.slice(index).filter(({ origin }) => origin?.part === part)
  const applied = new Set(
    toCome.flatMap(({ applies }) =>
      applies.filter(other => other.change.kind !== 'stated').map(({ unitId }) => unitId),
    ),
  )
  const isTyped = ({ unitId }: Difference) => applied.has(unitId) || (part?.lastSteps.get(unitId) ?? -1) >= own
  return [
    ...new Map(
      [...listChanges(ordered), ...ordered.applies].filter(isTyped).map(({ unit, unitId }) => [unitId, unit]),
    ).values(),
  ]
}

interface StepContext extends DeploymentContext {
  readonly index: number
  /** The user's edits that this step does not apply yet. */
  readonly held: readonly TypedDifference[]
}

function describeDeployment(units: readonly Unit[], context: StepContext): readonly string[] {
  const { edit, steps, index } = context
  const { applies } = steps[index]!
  if (units.length === 0) return []

  // The files of a host that is gone are deployed nowhere.
  const isGone = ({ name, kind }: Unit) =>
    applies.some(
      ({ unit, topic, change }) => unit.kind === kind && unit.name === name && topic === wholeUnit && isRemoval(change),
    )
  const targets = units.filter(unit => !isGone(unit))

  // Pods share their manifest, and a container is removed from the file of all.
  const containers = units[0]!.kind === 'node' ? (edit.cluster?.before.nodes.filter(isContainer) ?? []) : []
  const isWhole = containers.some(node => targets.length === 0 || isPod(node))
  if (targets.length === 0 && !isWhole) return []

  const gapsByUnit = (targets.length > 0 ? targets : units).map(unit => ({
    unit,
    gaps: listGaps(unit, isWhole, context),
  }))
  const describeGap = createGapWording(
    gapsByUnit.flatMap(({ gaps }) => gaps),
    context,
  )
  const groups = groupBy(gapsByUnit, ({ gaps }) => joinValues(gaps.map(describeGap)))

  const noun = units[0]!.kind === 'tunnel' ? 'your WireGuard files' : 'your files'
  return [...groups].map(([exceptions, group]) => {
    const names = group.map(({ unit }) => getPresentName(unit, edit))
    const own = group.map(({ unit }) => unit)
    const place = groups.size === 1 && (isWhole || coversAll(own, edit)) ? '' : ` to ${formatNames(names)}`
    const restored = joinValues(listRestored(own, context))
    const ending = restored === '' ? '' : ` as they are, ${restored}`
    const state = exceptions === '' ? ending : `, but ${exceptions}`
    return joinSentences(`Deploy ${noun}${place}${state}.`, describeTiming(context))
  })
}

const joinValues = (texts: readonly string[]): string =>
  texts.length > 0 ? formatList(unique(texts), texts.length) : ''

const isRemoval = ({ kind, side }: RevisionChange): boolean =>
  kind === 'node-removed' || (kind === 'wireguard' && side === 'before')

function getPresentName({ name }: Unit, { cluster }: Edit): string {
  return cluster?.nodes.find(({ before }) => before.name === name)?.after.name ?? name
}

/** Files without a cluster have no names that the user would know. */
function coversAll(units: readonly Unit[], { cluster }: Edit): boolean {
  const names = new Set(units.map(({ name }) => name))
  if (!cluster || cluster.nodes.length === 0) return units[0]!.kind === 'node'
  return cluster.nodes.every(({ before }) => names.has(before.name))
}

/** A crash would start a node on an empty directory, and a playbook may restart it. */
function describeTiming({ edit, steps, index }: StepContext): string | undefined {
  const { step, origin, applies } = steps[index]!
  const usesAnsible = edit.cluster?.before.nodes.some(node => getNodePlatform(node) === 'ansible')
  const hasWork = applies.map(getOwnAction).some(action => action.kind === 'restart' && action.work !== undefined)
  if (hasWork || (usesAnsible && listRestartedNodes(step.actions).length > 0))
    return 'Do that for each node only after it stops.'

  const isFirst =
    steps.findIndex((_, other) =>
      listTypedUnits(steps, other).some(({ kind }) => kind === 'node' || kind === 'tunnel'),
    ) === index
  return usesAnsible && isFirst && !origin && steps.every(other => !other.origin?.part.matched.size)
    ? 'If the playbook restarts Cassandra or WireGuard, run it for one host at a time with `--limit`.'
    : undefined
}

/**
 * Lists where a unit differs from the user's files at a step: its stage, and the edits that must wait. With
 * `isWhole`, deploying it applies the edits of every other node too.
 */
function listGaps(unit: Unit, isWhole: boolean, { steps, index, held }: StepContext): readonly Difference[] {
  const { step, origin } = steps[index]!
  const isHere = (other: Difference) => other.unit.kind === unit.kind && other.unit.name === unit.name
  const adopted = steps
    .slice(0, index + 1)
    .flatMap(({ applies }) => applies.filter(other => !origin?.part.matched.has(other)))
  const staged = (origin?.part.gaps[origin.index] ?? []).filter(
    gap => isHere(gap) && !adopted.some(({ id }) => id === gap.id),
  )

  // A plain setting may be deployed early, unless a restart would then load it.
  const restarts = isWhole || listRestartedNodes(step.actions).includes(unit.name)
  const mayWait = ({ change: { action, kind } }: TypedDifference) =>
    !restarts && kind !== 'wireguard' && mayDeployEarly(action)
  const isPlanned = (other: TypedDifference) => origin?.part.matched.has(other) || origin?.part.unmatched.has(other)

  // A restart that goes node by node has begun with the first of them.
  const begun = new Set(steps.slice(0, index + 1).flatMap(({ applies }) => applies.map(({ topic }) => topic)))
  const isApplied = (other: TypedDifference) => {
    const isShared = isWhole && other.unit.kind === 'node' && !isHere(other)
    if (other.topic === wholeUnit) return isShared
    return (isHere(other) || (isShared && !begun.has(other.topic))) && !isPlanned(other)
  }
  return [
    ...staged.filter(({ topic }) => topic !== wholeUnit),
    ...held.filter(other => isApplied(other) && !mayWait(other)),
  ]
}

/** The last stage names each value that an earlier one has changed. */
function listRestored(units: readonly Unit[], context: StepContext): readonly string[] {
  const { steps, index } = context
  const ids = new Set(units.map(({ kind, name }) => `${kind} ${name}`))
  const earlier = steps.slice(0, index).flatMap(({ origin }, at) => {
    const deployed = listTypedUnits(steps, at).filter(({ kind, name }) => ids.has(`${kind} ${name}`))
    return origin?.part === steps[index]!.origin?.part
      ? deployed.flatMap(
          unit =>
            origin?.part.gaps[origin.index]?.filter(
              gap => gap.unit.name === unit.name && gap.unit.kind === unit.kind,
            ) ?? [],
        )
      : []
  })
  const previous = new Set(listChanges(steps[index]!).map(({ id }) => id))
  const changes = earlier.filter(({ id }) => previous.has(id)).map(({ change }) => change)
  return unique(
    changes
      .filter(({ kind, isPartial }) => kind === 'setting' && !isPartial?.after)
      .flatMap(({ kind, key, before, after }) => describeValue({ kind, key, before: after, after: before }) ?? []),
  )
}

/** A value that differs between the nodes, or that is secret, is given by its place in the base. */
function createGapWording(gaps: readonly Difference[], { edit, baseName }: StepContext): (gap: Difference) => string {
  const valuesByTopic = groupBy(gaps, ({ topic }) => topic)

  return ({ change: whole, tunnelEdit, topic, node, id }) => {
    const change = tunnelEdit?.change ?? whole
    const values = unique(valuesByTopic.get(topic)!.map(other => (other.tunnelEdit?.change ?? other.change).before))
    const known = values.length <= 2 ? describeValue(change) : undefined
    const typed = edit.differences.find(other => other.id === id)
    if (known !== undefined) return joinSentences(known, typed && nameVariable(typed))
    if (!typed) return `with a value for ${code(change.key)}`

    const old = edit.cluster?.nodes.find(({ after }) => after === node)?.before
    const fact = old && change.kind === 'setting' ? getSetting(old, change.key) : undefined
    if (fact?.kind === 'absent') return `without ${code(change.key)}`
    const place = fact?.span && valuesByTopic.get(topic)!.length === 1 ? ` (${formatSourceLocation(fact.span)})` : ''
    return `with ${code(change.key)} as in ${baseName}${place}`
  }
}

/** Names the variable of Ansible through which the user has edited a setting. */
function nameVariable({ change: { kind, key }, node }: TypedDifference): string | undefined {
  const fact = node && kind === 'setting' ? getSetting(node, key) : undefined
  const span = fact?.kind === 'known' ? fact.span : undefined
  if (!span || !isRendered(span.file) || !isVariablesFile(resolveOrigin(span).file.path)) return undefined

  const { file, start } = resolveOrigin(span)
  const variable = outlineYamlFile(file).parts[0]?.children?.parts.findLast(part => part.span.start <= start)
  return variable && `(variable ${code(variable.key)} in ${formatSourceLocation(span)})`
}

/** Describes the `before` side of a change. Returns undefined for a value that is secret, unknown or cut short. */
function describeValue(
  change: Pick<RevisionChange, 'kind' | 'key' | 'before' | 'after' | 'openBefore' | 'isPartial'>,
): string | undefined {
  const { kind, key, openBefore, before = openBefore, after, isPartial } = change
  if (kind === 'node-added') return `without node ${key}`
  if (kind === 'node-removed') return `with node ${key} still in them`
  if (before === undefined) return after === undefined ? undefined : `without ${code(key)}`
  if (isPartial?.before) return undefined
  if (kind === 'version') return `with Cassandra ${before}`
  if (before === 'set') return `with ${code(key)}`
  if (kind !== 'setting') return `with ${code(key)} at ${before}`

  const [section, nested] = key === 'seed_provider' ? ['seeds'] : key.split(/\.(.*)/)
  return nested === undefined
    ? `with ${code(`${section}: ${before}`)}`
    : `with ${code(`${nested}: ${before}`)} in ${code(section!)}`
}

/** The step prints its ALTER, so a script that has the same statement need not run. */
function describeStatements({ steps }: DeploymentContext, index: number): readonly string[] {
  const paths = unique(
    steps[index]!.applies.filter(({ unit, change }) => unit.kind === 'keyspace' && change.side === 'after').map(
      getPath,
    ),
  )
  return paths.length > 0 ? [`The ALTER below applies ${formatList(paths)}.`] : []
}

/** The release of new code has its own step. */
function describeClients({ origin, applies }: OrderedStep, held: readonly TypedDifference[]): readonly string[] {
  const clients = applies.filter(({ change }) => change.kind === 'client')
  if (!origin || clients.length === 0) return []
  const waits = held.some(({ change }) => change.kind === 'client' || change.action.kind === 'statement')
  return [
    `Deploy the application with your edit of ${formatEdits(clients)}${waits ? ', but with none of your other edits' : ''}.`,
  ]
}

const unitsByFileKind: Readonly<Record<string, Unit['kind']>> = { cql: 'keyspace', wireguard: 'tunnel' }

/** Describes the edits of a procedure that the user's files neither have nor are past. */
function describeOwnEdits(
  ordered: OrderedStep,
  typedUnits: readonly Unit[],
  { base, edited }: Edit,
): readonly EditDescription[] {
  const { origin } = ordered
  if (!origin) return []
  const { plan, gaps } = origin.part
  const step = plan.steps[origin.index]!

  const changes = listChanges(ordered)
  const isTyped = (unit: Unit) => typedUnits.some(({ kind, name }) => kind === unit.kind && name === unit.name)
  const listUnits = (kind: Unit['kind']) =>
    changes.flatMap(({ unit, change }) => (unit.kind === kind && change.kind !== 'stated' ? unit : []))
  const isCovered = (kind: Unit['kind']) => listUnits(kind).length > 0 && listUnits(kind).every(isTyped)

  const read = ({ parsed }: typeof base, path: string) => parsed.get(path)?.file.text
  const isNeeded = ({ path, text }: PlannedFileChange): boolean => {
    const kind = (step.after.snapshot.parsed.get(path) ?? base.parsed.get(path))?.kind
    if (text === read(edited, path)) return false
    // Nobody was asked to create the file whose only mark this step removes.
    if (origin.part.matched.size > 0 && !text?.trim() && read(edited, path) === undefined) return false
    // What only marks the progress is not needed for files that are past it.
    if (kind === 'foretell-yaml')
      return (
        typedUnits.length === 0 ||
        gaps.at(-1)!.some(gap => gap.change.kind === 'stated' && changes.some(({ id }) => id === gap.id))
      )

    const isClient = changes.some(other => other.change.kind === 'client' && getPath(other) === path)
    const unit = isClient ? 'file' : (unitsByFileKind[kind ?? ''] ?? 'node')
    return !isCovered(unit) && (read(base, path) === read(edited, path) || !listUnits(unit).some(isTyped))
  }

  const pendingEdits = step.pendingEdits.filter(({ node }) =>
    node
      ? !isTyped({ kind: 'node', name: node.name }) && !isCovered('node')
      : !isCovered('keyspace') && !isCovered('tunnel'),
  )
  const begun = listBegunFiles(step, edited)
  const files = step.files.flatMap(file => begun.find(({ path }) => path === file.path) ?? (isNeeded(file) ? file : []))
  const own = { ...step, files, pendingEdits }

  // A setting stays where the first step found it, such as in a variable.
  const getStart = (index: number) => plan.steps[index - 1]?.after ?? plan.start
  const locations: SettingLocations = new Map()
  if (pendingEdits.length > 0)
    for (const [index, earlier] of plan.steps.slice(0, origin.index).entries())
      describeManualEdits(earlier.pendingEdits, getStart(index).cluster, locations)
  return describeEditsOfStep(own, getStart(origin.index), locations)
}

/** A restart loads the whole file. */
function listUnreadChecks({ edit, unread }: DeploymentContext): PrintableStep['preconditions'] {
  const loaded = new Set(
    edit.differences.flatMap(difference => [
      getPath(difference),
      ...(difference.node ? getNodeFilePaths(difference.node) : []),
    ]),
  )
  const places = unread.filter(({ file }) => loaded.has(file)).map(formatNotAnalyzedLocation)
  return places.length > 0
    ? [{ description: `You have checked your edit of ${formatList(unique(places), 4)} yourself, or taken it out.` }]
    : []
}
