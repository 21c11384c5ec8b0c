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
import { unique } from '../core/collections/lists.ts'
import type { QuickFix } from '../core/editor/editor-types.ts'
import { getSuppressionActions } from '../core/editor/hide-findings.ts'
import { getQuickFixes, nameFindings } from '../core/editor/quick-fix.ts'
import { getRemedyActions } from '../core/editor/remedy-actions.ts'
import type { FindingAtOccurrence } from '../core/findings/finding.ts'
import { collectSafeFixEdits } from '../core/findings/safe-fixes.ts'
import type { Span } from '../core/source/span.ts'
import { getResultKey } from '../core/workspace/causes/try-fix.ts'
import { ownsFile } from '../core/workspace/first-start/undeployed-scope.ts'
import { addToTitle } from '../core/workspace/fix-harms/state-harms.ts'
import { countMendable } from '../core/workspace/mending/choose-fixes.ts'
import { listMendableClusters, selectMendingScope } from '../core/workspace/mending/mending-scope.ts'
import { hasFileText } from '../core/workspace/snapshot.ts'
import { listFindingsInRange } from './diagnostics.ts'
import type { LspRequestContext } from './session-state.ts'
import { toCodeAction, toLspCommand, toLspRange, toWorkspaceEdit } from './to-lsp.ts'
import { pathToUri, type WorkspaceRoot } from './uri-paths.ts'

export interface CodeActionSupport {
  /** The client has the commands of the extension, such as `foretell.explainRule`. */
  readonly canExplain: boolean
  readonly canCreateFiles: boolean
  readonly canRenameFiles?: boolean
}

const fixAllKind = `${CodeActionKind.SourceFixAll}.foretell`

export const mendCommand = 'foretell.fixUndeployed'
/** It is not below `source.fixAll`, which editors run on save. */
export const mendActionKind = `${CodeActionKind.Source}.fixUndeployed.foretell`

/** Lists the code actions for a range. */
export function getCodeActions(
  request: LspRequestContext,
  range: Span,
  context: CodeActionContext,
  { canExplain, canCreateFiles, canRenameFiles }: CodeActionSupport,
): CodeAction[] {
  const { listFindings, snapshot, toUri, toDiagnostic, isEditable } = request
  const isRequested = (kind: string) =>
    !context.only || context.only.some(only => only === '' || kind === only || kind.startsWith(`${only}.`))

  const findings = listFindings()
  // A finding on one value says more about the cursor than one on the whole statement.
  const getLength = ({ span }: FindingAtOccurrence) => span.end - span.start
  const findingsInRange = listFindingsInRange(findings, range).toSorted((a, b) => getLength(a) - getLength(b))

  const actions: CodeAction[] = []
  const addAction = (action: CodeAction | undefined) => {
    if (action) actions.push(action)
  }

  if (isRequested(CodeActionKind.QuickFix)) {
    const diagnosticByRule = new Map<string, Diagnostic>()
    for (const finding of findingsInRange) diagnosticByRule.set(finding.rule, toDiagnostic(finding))
    const getDiagnostics = (rule: string | undefined) => {
      const diagnostic = rule === undefined ? undefined : diagnosticByRule.get(rule)
      return diagnostic ? [diagnostic] : []
    }

    const editPlans = canExplain ? offerEditPlan(request, range, context) : []
    actions.push(...editPlans)
    if (canRenameFiles) actions.push(...findingsInRange.flatMap(finding => toRename(finding, request)))
    // Any other plan would take the edited line for deployed.
    const remedies = getRemedyActions(snapshot, findingsInRange).filter(
      remedy => editPlans.length === 0 || 'edits' in remedy,
    )
    // A remedy says what it gives up, so it replaces a fix that makes the same edits.
    const isRemedy = (fix: QuickFix) => remedies.some(remedy => 'edits' in remedy && haveSameResult(remedy, fix))
    const first = remedies.filter(remedy => 'plan' in remedy && remedy.isDeployed)
    const fixes = getQuickFixes(findingsInRange).filter(other => !isRemedy(other))
    // The plan of a finding stands beside its fixes.
    const order = unique([...fixes, ...remedies].map(({ rule }) => rule))
    const others = [...fixes, ...remedies].sort((a, b) => order.indexOf(a.rule) - order.indexOf(b.rule))

    for (const fix of unique([...first, ...others])) {
      const { title, rule } = fix
      if ('edits' in fix) addAction(toCodeAction(fix, getDiagnostics(rule), toUri))
      else {
        const command = toLspCommand(title, request.bindCommand({ name: 'foretell.openPlan', arguments: [fix.plan] }))
        actions.push({ title, kind: CodeActionKind.QuickFix, diagnostics: getDiagnostics(rule), command })
      }
    }

    const offered = others.filter(fix => 'edits' in fix)
    for (const fix of listReverts(request, range, offered)) addAction(toCodeAction(fix, context.diagnostics, toUri))

    if (canExplain) actions.push(...offerUndeployedAnswer(request, range, context))

    // VS Code lists the actions that name a diagnostic first, so these two name none.
    const rules = [...diagnosticByRule.keys()]
    if (canExplain && rules.length > 0) {
      const title = `Explain ${nameFindings(rules)}`
      const command = { title, command: 'foretell.explainRule', arguments: rules }
      actions.push({ title, kind: CodeActionKind.QuickFix, command })
    }
    actions.push(...listSuppressions(request, findingsInRange, canCreateFiles))
  }

  if (isRequested(fixAllKind) && context.only) addAction(createFixAllAction(findings, request))
  if (isRequested(mendActionKind)) actions.push(...listMendActions(request, context))

  return actions.filter(({ edit }) => Object.keys(edit?.changes ?? {}).every(isEditable))
}

function createFixAllAction(
  findings: readonly FindingAtOccurrence[],
  { toUri }: LspRequestContext,
): CodeAction | undefined {
  const edits = collectSafeFixEdits(findings)
  const edit = edits.length > 0 ? toWorkspaceEdit(edits, toUri) : undefined
  return edit && { title: 'Apply all safe fixes (Foretell)', kind: fixAllKind, edit }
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

/** The steps come before any fix that takes the edit back. */
function offerEditPlan(
  { findEditPlan, bindCommand }: LspRequestContext,
  range: Span,
  { diagnostics }: CodeActionContext,
): readonly CodeAction[] {
  const plan = findEditPlan(range)
  if (!plan) return []

  const title = 'Plan: Show the steps for this edit…'
  const command = toLspCommand(title, bindCommand({ name: 'foretell.openPlan', arguments: [plan] }))
  return [{ title, kind: CodeActionKind.QuickFix, isPreferred: true, diagnostics, command }]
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

/** Lists the fixes of the comparison, without those that give the same files as one that is offered already. */
function listReverts(
  { listChanges, snapshot }: LspRequestContext,
  range: Span,
  offered: readonly QuickFix[],
): readonly QuickFix[] {
  const reverts = listFindingsInRange(listChanges(), range)
    .flatMap(({ span, fixes }) => fixes().map((fix): QuickFix => ({ ...fix, span, preferred: false, purpose: 'fix' })))
    // A fix may reach into a file that was edited after the comparison.
    .filter(({ edits }) => edits.every(({ span }) => hasFileText(snapshot, span.file)))
  return reverts.filter((fix, i) => ![...offered, ...reverts.slice(0, i)].some(other => haveSameResult(fix, other)))
}

/** Only fixes that touch are applied, because a selection may have thousands. */
function haveSameResult(a: QuickFix, b: QuickFix): boolean {
  const first = a.edits[0]?.span
  const touches = b.edits.some(({ span }) => first && span.start <= first.end && first.start <= span.end)
  return touches && getResultKey(a) === getResultKey(b)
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
      (action.edits[0]!.span.file === newConfig ? toCreation(action, root!) : toCodeAction(action, [], toUri)) ?? [],
  )
}

function toRename(
  finding: FindingAtOccurrence,
  { toUri, toDiagnostic, isEditable }: LspRequestContext,
): readonly CodeAction[] {
  const { span, newName, listAdviceHarms } = finding
  const oldUri = toUri(span.file.path)
  if (!newName || !oldUri || !isEditable(oldUri)) return []
  const newUri = oldUri.slice(0, oldUri.lastIndexOf('/') + 1) + encodeURIComponent(newName)
  const action: CodeAction = {
    title: `Rename the file to ${newName}`,
    kind: CodeActionKind.QuickFix,
    diagnostics: [toDiagnostic(finding)],
    edit: { documentChanges: [{ kind: 'rename', oldUri, newUri }] },
  }
  return [addToTitle(action, listAdviceHarms?.() ?? [])]
}

function toCreation({ title, edits: [edit] }: QuickFix, root: WorkspaceRoot): CodeAction {
  const uri = pathToUri([root], edit!.span.file.path)!
  const edits = [{ range: toLspRange(edit!.span), newText: edit!.newText }]
  const documentChanges = [{ kind: 'create', uri } as const, { textDocument: { uri, version: null }, edits }]
  return { title, kind: CodeActionKind.QuickFix, edit: { documentChanges } }
}
