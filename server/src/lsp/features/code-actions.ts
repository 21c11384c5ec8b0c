/**
 * Code actions: quick fixes and suppressions for the findings in a range, links to their rules' documentation, and the
 * source actions that apply many fixes.
 */

import {
  type CodeAction,
  type CodeActionContext,
  CodeActionKind,
  CodeActionTriggerKind,
  type Diagnostic,
} from 'vscode-languageserver'
import { unique } from '../../core/collections/lists.ts'
import type { QuickFix } from '../../core/editor/editor-types.ts'
import { getSuppressionActions } from '../../core/editor/hide-findings.ts'
import { getQuickFixes, nameFindings } from '../../core/editor/quick-fix.ts'
import { getRemedyActions, type PlanAction } from '../../core/editor/remedy-actions.ts'
import { type FindingAtOccurrence, isErrorOrWarning, listAdviceHarms } from '../../core/findings/finding.ts'
import { collectSafeFixEdits } from '../../core/findings/safe-fixes.ts'
import { shareLine } from '../../core/source/line-index.ts'
import type { Span } from '../../core/source/span.ts'
import { ownsFile } from '../../core/workspace/first-start/undeployed-scope.ts'
import { isDrift } from '../../core/workspace/fix-harms/copied-errors.ts'
import { addToTitle } from '../../core/workspace/fix-harms/state-harms.ts'
import { countMendable } from '../../core/workspace/mending/choose-fixes.ts'
import { listMendableClusters, selectMendingScope } from '../../core/workspace/mending/mending-scope.ts'
import { listFindingsInRange } from '../diagnostics/diagnostics.ts'
import { toCodeAction, toFixEdit } from '../edits/compute-edit.ts'
import { toLspCommand, toLspRange } from '../protocol/to-lsp.ts'
import { pathToUri, type WorkspaceRoot } from '../protocol/uri-paths.ts'
import type { LspRequestContext } from '../session/session-state.ts'
import { findWayBack, haveSameResult, isAmong, listReverts } from './revert-fixes.ts'

export interface CodeActionSupport {
  /** The client has the commands of the extension, such as `foretell.explainRule`. */
  readonly canExplain: boolean
  readonly canCreateFiles: boolean
  readonly canRenameFiles?: boolean
}

const fixAllKind = `${CodeActionKind.SourceFixAll}.foretell`

export const mendCommand = 'foretell.fixUndeployed'
/** It is not below `source.fixAll`, which editors run on save. */
const mendActionKind = `${CodeActionKind.Source}.fixUndeployed.foretell`

/** With the plain `source.fixAll` here, an editor would also ask for the fixes of other extensions on each save. */
export const offeredActionKinds = [CodeActionKind.QuickFix, CodeActionKind.RefactorRewrite, fixAllKind, mendActionKind]

export const isRequestedKind = (kind: string, only: readonly unknown[] | undefined): boolean =>
  !only || only.some(other => other === '' || kind === other || kind.startsWith(`${other}.`))

/** Lists the code actions for a range. */
export function getCodeActions(
  request: LspRequestContext,
  range: Span,
  context: CodeActionContext,
  support: CodeActionSupport,
): CodeAction[] {
  const isRequested = (kind: string) => isRequestedKind(kind, context.only)

  const fixAll = isRequested(fixAllKind) && context.only ? createFixAllAction(request) : undefined
  return [
    ...(isRequested(CodeActionKind.QuickFix) ? listQuickFixActions(request, range, context, support) : []),
    ...(fixAll ? [fixAll] : []),
    ...(isRequested(mendActionKind) ? listMendActions(request, context) : []),
  ].filter(({ edit }) => Object.keys(edit?.changes ?? {}).every(request.isEditable))
}

function listQuickFixActions(
  request: LspRequestContext,
  range: Span,
  context: CodeActionContext,
  { canExplain, canCreateFiles, canRenameFiles }: CodeActionSupport,
): readonly CodeAction[] {
  // A finding on one value says more about the cursor than one on the whole statement.
  const getLength = ({ span }: FindingAtOccurrence) => span.end - span.start
  const findings = listFindingsAt(request, range).toSorted((a, b) => getLength(a) - getLength(b))
  const diagnostics = new Map(findings.map(finding => [finding.rule, [request.toDiagnostic(finding)]]))
  const choices = findings.filter(request.wouldUndoChoice)
  const others = findings.filter(finding => !choices.includes(finding))

  const isRefused = findings.some(({ effect }) => effect === 'refuses')
  const editPlans = canExplain && !isRefused ? offerEditPlan(request, range, context) : []
  const wayBack = findWayBack(request, range, findings)
  const first = isRefused ? [] : (wayBack ?? [])
  const fixes = listOffers(request, others, editPlans.length > 0).filter(fix => !isAmong(fix, first))
  const mending = [
    ...(canRenameFiles ? findings.flatMap(finding => toRename(finding, request)) : []),
    ...fixes.flatMap(fix => toFixAction(fix, diagnostics.get(fix.rule ?? '') ?? [], request) ?? []),
  ]

  // The steps come before any fix that takes the edit back, unless that mends a slip. On a drifted line for which the
  // comparison knows no way back, such as a keepalive, the value of the other hosts is one.
  const slips = others.filter(finding => isErrorOrWarning(finding) || (!wayBack && finding.choice && isDrift(finding)))
  const marks = context.diagnostics.length > 0 ? context.diagnostics : [...diagnostics.values()].flat()
  const toActions = (some: readonly QuickFix[], named: Diagnostic[]) =>
    some.flatMap(fix => toCodeAction(fix, named, request) ?? [])
  const leading =
    first.length > 0 || (editPlans.length > 0 && getQuickFixes(slips).length > 0)
      ? [...toActions(first, marks), ...(first.length > 0 ? mending.map(demote) : mending), ...editPlans]
      : [...editPlans.map(plan => ({ ...plan, isPreferred: true })), ...mending]

  const offered = [...first, ...fixes.filter(fix => 'edits' in fix)]
  const reverts = toActions(listReverts(request, range, wayBack ?? [], offered), context.diagnostics).map(demote)
  const undoing = getQuickFixes(choices).filter(fix => !isAmong(fix, first))
  const help = canExplain
    ? [...offerUndeployedAnswer(request, range, context), ...offerHelp([...diagnostics.keys()])]
    : []
  const suppressions = listSuppressions(request, findings, canCreateFiles)

  // Even without a plan, the first action never undoes a choice, or takes an edit back if that may do harm.
  const isRisky = wayBack?.length === 0 && leading.length === 0
  const last = [
    ...(isRisky ? reverts.map(({ diagnostics: _, ...action }) => action) : []),
    ...toActions(undoing, []).map(demote),
  ]
  return [
    ...leading,
    ...(isRisky ? [] : reverts),
    ...(help.length > 0 ? [...help, ...last, ...suppressions] : [...suppressions, ...last]),
  ]
}

const demote = ({ isPreferred: _, ...action }: CodeAction): CodeAction => action

/** The plan of an edit is offered anywhere on its line, so a finding about drift must be found there too. */
function listFindingsAt(
  { listFindings, findEditPlan }: LspRequestContext,
  range: Span,
): readonly FindingAtOccurrence[] {
  const findings = listFindings()
  const onLine = findings.filter(finding => isDrift(finding) && shareLine(finding.span, range))
  return unique([...listFindingsInRange(findings, range), ...(onLine.length > 0 && findEditPlan(range) ? onLine : [])])
}

/** VS Code lists the actions that name a diagnostic first, so this one and the suppressions name none. */
function offerHelp(rules: readonly string[]): readonly CodeAction[] {
  if (rules.length === 0) return []
  const title = `Explain ${nameFindings(rules)}`
  const command = { title, command: 'foretell.explainRule', arguments: [...rules] }
  return [{ title, kind: CodeActionKind.QuickFix, command }]
}

/** Lists the fixes and the remedies of the findings, in the order in which they are offered. */
function listOffers(
  { snapshot }: LspRequestContext,
  findings: readonly FindingAtOccurrence[],
  hasEditPlan: boolean,
): readonly (QuickFix | PlanAction)[] {
  // Any other plan would take the edited line for deployed.
  const remedies = getRemedyActions(snapshot, findings).filter(remedy => !hasEditPlan || 'edits' in remedy)
  // A remedy says what it gives up, so it replaces a fix that makes the same edits.
  const isRemedy = (fix: QuickFix) => remedies.some(remedy => 'edits' in remedy && haveSameResult(remedy, fix))
  const first = remedies.filter(remedy => 'plan' in remedy && remedy.isDeployed)
  const fixes = getQuickFixes(findings).filter(other => !isRemedy(other))

  // The plan of a finding stands beside its fixes.
  const order = unique([...fixes, ...remedies].map(({ rule }) => rule))
  const others = [...fixes, ...remedies].sort((a, b) => order.indexOf(a.rule) - order.indexOf(b.rule))
  return unique([...first, ...others])
}

function toFixAction(
  fix: QuickFix | PlanAction,
  diagnostics: Diagnostic[],
  request: LspRequestContext,
): CodeAction | undefined {
  if ('edits' in fix) return toCodeAction(fix, diagnostics, request)
  const command = toLspCommand(fix.title, request.bindCommand({ name: 'foretell.openPlan', arguments: [fix.plan] }))
  return { title: fix.title, kind: CodeActionKind.QuickFix, diagnostics, command }
}

function createFixAllAction({ listFindings, file, toUri }: LspRequestContext): CodeAction | undefined {
  const edits = collectSafeFixEdits(listFindings())
  const fix = { title: 'Apply all safe fixes (Foretell)', edits, safe: true }
  const converted = edits.length > 0 ? toFixEdit(fix, file.path, toUri) : undefined
  return converted && { ...converted, kind: fixAllKind }
}

/** A request on save is automatic, and gets none. The action has no edit either, only a command that asks first. */
function listMendActions(
  { snapshot }: LspRequestContext,
  { only, triggerKind }: CodeActionContext,
): readonly CodeAction[] {
  const isInvoked = only && triggerKind !== CodeActionTriggerKind.Automatic
  if (!isInvoked || countMendable(snapshot, snapshot.findings).count === 0) return []
  const title = 'Fix a cluster that has never run… (Foretell)'
  return [{ title, kind: mendActionKind, command: { title, command: mendCommand } }]
}

function offerEditPlan(
  { findEditPlan, bindCommand }: LspRequestContext,
  range: Span,
  { diagnostics }: CodeActionContext,
): readonly CodeAction[] {
  const plan = findEditPlan(range)
  if (!plan) return []

  const title = 'Plan: Show the steps for this edit…'
  const command = toLspCommand(title, bindCommand({ name: 'foretell.openPlan', arguments: [plan] }))
  return [{ title, kind: CodeActionKind.QuickFix, diagnostics, command }]
}

/** An error of the comparison holds only for a cluster that has run. */
function offerUndeployedAnswer(
  { listChanges, snapshot, file }: LspRequestContext,
  range: Span,
  { diagnostics }: CodeActionContext,
): readonly CodeAction[] {
  if (!listFindingsInRange(listChanges(), range).some(({ severity }) => severity === 'error')) return []
  const cluster = listMendableClusters(snapshot).find(({ name }) => {
    const scope = selectMendingScope(snapshot, name)
    return scope.ok && ownsFile(scope.value, file.path)
  })

  const title = 'This cluster has never run…'
  const command = cluster && { title, command: 'foretell.markUndeployed', arguments: [cluster.name] }
  return command ? [{ title, kind: CodeActionKind.QuickFix, diagnostics, command }] : []
}

function listSuppressions(
  { snapshot, file, toUri, getBase, root }: LspRequestContext,
  findings: readonly FindingAtOccurrence[],
  canCreateFiles: boolean,
): readonly CodeAction[] {
  const newConfig = canCreateFiles && root ? { path: `${root.prefix}foretell.yaml`, text: '' } : undefined
  const isInBase = getBase()?.parsed.has(file.path)
  return getSuppressionActions(snapshot, file.path, findings, { isInBase, newConfig }).flatMap(
    action =>
      (action.edits[0]!.span.file === newConfig
        ? toCreation(action, root!)
        : toCodeAction(action, [], { file, toUri })) ?? [],
  )
}

function toRename(
  finding: FindingAtOccurrence,
  { toUri, toDiagnostic, isEditable }: LspRequestContext,
): readonly CodeAction[] {
  const { span, newName } = finding
  const oldUri = toUri(span.file.path)
  if (!newName || !oldUri || !isEditable(oldUri)) return []
  const newUri = oldUri.slice(0, oldUri.lastIndexOf('/') + 1) + encodeURIComponent(newName)
  const action: CodeAction = {
    title: `Rename the file to ${newName}`,
    kind: CodeActionKind.QuickFix,
    diagnostics: [toDiagnostic(finding)],
    edit: { documentChanges: [{ kind: 'rename', oldUri, newUri }] },
  }
  return [addToTitle(action, listAdviceHarms(finding))]
}

function toCreation({ title, edits: [edit] }: QuickFix, root: WorkspaceRoot): CodeAction {
  const uri = pathToUri([root], edit!.span.file.path)!
  const edits = [{ range: toLspRange(edit!.span), newText: edit!.newText }]
  const documentChanges = [{ kind: 'create', uri } as const, { textDocument: { uri, version: null }, edits }]
  return { title, kind: CodeActionKind.QuickFix, edit: { documentChanges } }
}
