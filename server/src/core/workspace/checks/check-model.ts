/**
 * Runs all rules on a model and finalizes their findings. This is a task, because it takes a long time with many nodes.
 */

import type { GenerationalCache } from '../../cache/generational-cache.ts'
import { lazy } from '../../cache/memoize.ts'
import { mapInSteps, type Task } from '../../control-flow/task.ts'
import { listSyntaxErrors } from '../../deployments/deployment-paths.ts'
import { createEntityResolver, type EntityResolver } from '../../findings/entity-names.ts'
import { isFault } from '../../findings/faults.ts'
import type { Finding, RawFinding } from '../../findings/finding.ts'
import type { Model, VersionOverride } from '../../model/build-model.ts'
import { noFaults, type WorkspaceFaults } from '../../model/fault.ts'
import type { FileSubject } from '../../model/file-subject.ts'
import type { FileJoins } from '../../model/joins/file-joins.ts'
import { listStandIns } from '../../model/node/stand-in-nodes.ts'
import type { ProjectConfig } from '../../project-config/project-config.ts'
import type { WorkspaceContext } from '../../simulation/verdict/cluster-gaps.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { waitForMisplacements } from '../causes/misplacements.ts'
import { traceCauses } from '../causes/trace-causes.ts'
import { isAmongRaw } from '../causes/try-fix.ts'
import { addFirstStartErrors } from '../first-start/undeployed-findings.ts'
import { findUndeployedScope, type UndeployedScope } from '../first-start/undeployed-scope.ts'
import { createHarmContext, type HarmContext } from '../fix-harms/assess-fixes.ts'
import { stateAllHarms } from '../fix-harms/state-harms.ts'
import type { Snapshot } from '../snapshot.ts'
import type { WorkspaceOptions } from '../workspace-options.ts'
import { checkClusters } from './check-clusters.ts'
import {
  runFileRules,
  runMeshRules,
  runNodeRules,
  runNodeTemplateRules,
  runProjectConfigRules,
  runStandInRules,
} from './check-subjects.ts'
import { findConflictEffects } from './conflict-sides.ts'
import { createFileSubjects } from './file-subjects.ts'
import { type CheckResult, type FinalizeFindingsContext, finalizeFindings } from './finalize-findings.ts'
import { listDeploymentErrorFindings, listParserErrorFindings } from './internal-error-findings.ts'

export interface CheckedModel extends CheckResult {
  readonly names: EntityResolver
  readonly subjects: ReadonlyMap<ParsedFile, FileSubject>
  readonly joins: FileJoins
  readonly harms: HarmContext
  readonly undeployed: UndeployedScope | undefined
  readonly wasReported: Snapshot['wasReported']
  /** The ids of the findings that are left out, because they depend on a merge conflict. */
  readonly conflictEffects: ReadonlySet<string>
  /** The raw findings that an incremental check carries over. Most involve more than one file or node. */
  readonly crossNodeFindings: readonly RawFinding[]
}

interface CheckContext {
  readonly subjectCache: GenerationalCache
  readonly snapshot: Snapshot
  readonly getVersion: VersionOverride
}

/** Computes all findings of a model. Subjects that have not changed since the last run are not checked again. */
export function* checkModel(
  model: Model,
  files: readonly ParsedFile[],
  options: WorkspaceOptions,
  { subjectCache, snapshot, getVersion }: CheckContext,
): Task<CheckedModel> {
  const { withTextsInSteps, joins, findFile, parsed } = snapshot
  const isolated = options.isolated === true
  const undeployed = findUndeployedScope(snapshot, options.undeployed)

  const rawFindings: RawFinding[] = []
  // Push one by one: a malicious file can have more findings than a call accepts arguments.
  const add = (findings: readonly RawFinding[]) => {
    for (const finding of findings) rawFindings.push(finding)
  }

  yield 'checking files'
  add([...listParserErrorFindings(files), ...listDeploymentErrorFindings(model.deployments)])
  // A stand-in is a node made up for configuration files that no known node reads, so that node rules can check them.
  const standIns = listStandIns(model, files, getVersion, subjectCache)
  const subjects = yield* createFileSubjects(model, [...files, ...model.renderedFiles], options, subjectCache)
  yield* mapInSteps(subjects.values(), 'checking files', subject => add(runFileRules(subject)))
  yield* mapInSteps(model.nodes, 'checking nodes', node => add(runNodeRules(node)))
  yield* mapInSteps(model.templates, 'checking files', node =>
    add([runNodeRules(node), runNodeTemplateRules(node)].flat()),
  )

  // After an edit, an incremental check reruns only the rules above. It carries over the findings from here on.
  const localCount = rawFindings.length
  add(standIns.flatMap(runStandInRules))
  add(addFirstStartErrors(yield* checkClusters(model), undeployed))
  // An isolated check treats each file as if it were alone in an empty folder.
  if (!isolated) yield* mapInSteps(model.meshes, 'checking tunnels', mesh => add(runMeshRules(mesh)))

  yield 'checking the assertions'
  const names = createEntityResolver(model)
  const { configs, renderedFiles } = model
  const templates = [...model.templates, ...standIns.map(({ node }) => node)]
  // A harm is what a fix would break if it were applied.
  const harms = createHarmContext(
    { ...model, templates, withTextsInSteps, joins, findFile, parsed },
    names,
    rawFindings,
  )
  const context = {
    harms,
    files,
    configs,
    names,
    today: options.today,
    undeployed,
    isolated,
    sources: { nodes: model.nodes, parsed: snapshot.parsed, renderedFiles, withTextsInSteps },
    hasMissingNodes: (config: ProjectConfig) => hasMissingNodes(model, config),
    joins,
  }

  // foretell.yaml may name the nodes and keyspaces that are missing because of a syntax error.
  const projects = isolated ? [] : model.projects.filter(({ config }) => !hasMissingNodes(model, config))
  const workspace = createWorkspaceContext(snapshot, () => listEarlyFaults(rawFindings, context))
  add(projects.flatMap(project => runProjectConfigRules(project, workspace)))

  yield 'grouping the findings'
  const first = finalizeFindings(rawFindings, context)
  const conflictEffects = yield* findConflictEffects(first.findings, snapshot)
  // Whether a line on which a host differs from the others gets a finding depends on the other findings, so that
  // needs a second pass.
  const finalize = (lineFindings?: readonly RawFinding[]): CheckResult => {
    const all = lineFindings ? finalizeFindings(rawFindings, context, lineFindings) : first
    return { ...all, findings: all.findings.filter(({ id }) => !conflictEffects.has(id)) }
  }

  const wasReported = (finding: Finding) => isAmongRaw(finding, rawFindings, names)
  const result = yield* traceCauses({ snapshot, options, names, rawFindings, harms, wasReported, finalize })
  return {
    ...result,
    findings: stateAllHarms(waitForMisplacements(result.findings, names), options),
    harms,
    names,
    subjects,
    joins,
    undeployed,
    conflictEffects,
    wasReported,
    crossNodeFindings: rawFindings.slice(localCount),
  }
}

/** Assertions need the faults among the other findings, which the snapshot has only once the assertions are checked. */
function createWorkspaceContext(snapshot: Snapshot, listFaults: () => WorkspaceFaults): WorkspaceContext {
  const { clusters, deployments, findFile, unassignedKeyspaces, clients, joins } = snapshot
  const getFaults = lazy(listFaults)
  return {
    ...{ clusters, deployments, findFile, unassignedKeyspaces, clients, joins },
    get coverage() {
      return snapshot.coverage
    },
    get faults() {
      return getFaults()
    },
  }
}

function listEarlyFaults(findings: readonly RawFinding[], context: FinalizeFindingsContext): WorkspaceFaults {
  // The harms index the findings when they are first asked, and the findings are not complete yet.
  const harms = createHarmContext(context.harms.snapshot, context.names, findings)
  return findings.some(isFault) ? finalizeFindings(findings, { ...context, harms }).getFaults() : noFaults
}

function hasMissingNodes({ deployments, configs }: Model, config: ProjectConfig): boolean {
  return listSyntaxErrors(deployments).some(({ problem }) => configs.getConfig(problem.span.file.path) === config)
}
