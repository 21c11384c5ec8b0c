/** Finds the variables that a project sets for a role from Ansible Galaxy, and that its stand-in does not read. */

import { memoize } from '../../../cache/memoize.ts'
import type { SourceFile } from '../../../source/source-file.ts'
import type { SkippedInput } from '../../skipped-input.ts'
import type { AnsibleVariableSet } from '../inventory/variables-file.ts'
import { getVariableStore, type TaskScope, type TaskTarget } from '../plays/playbook-run.ts'
import type { RepositoryFiles } from '../plays/repository.ts'
import type { KnownRole } from './known-roles.ts'

export interface KnownRoleVariables {
  readonly gaps: readonly SkippedInput[]
  /** The hosts on which the role writes files that the stand-in does not describe. */
  readonly blockedHosts: ReadonlySet<string>
}

export function checkKnownRoleVariables(
  role: KnownRole,
  scope: TaskScope,
  targets: readonly TaskTarget[],
): KnownRoleVariables {
  const { prefix, inertPattern, unsupported = [], hasOtherDefaults } = role.definition
  const { ask } = scope.run.repository
  const gaps = new Map<string, SkippedInput>()
  if (hasOtherDefaults) {
    const reason = `The role \`${role.name}\` is not in the workspace, so only the main settings that it writes are checked.`
    gaps.set('', { span: role.span, reason })
  }
  const blockedHosts = new Set<string>()
  for (const { host } of role.tasks.length === 0 ? [] : targets)
    for (const [name, value] of listVariableSets(host, scope).flatMap(({ values }) => [...values])) {
      if (!name.startsWith(prefix) || role.modeledNames.has(name)) continue
      const span = value.span ?? role.span
      const problem = `The role \`${role.name}\` is not in the workspace, and Foretell does not know the effect of its variable \`${name}\`.`
      if (unsupported.includes(name) && !(value.kind === 'truth' && !value.value)) {
        blockedHosts.add(host)
        gaps.set(name, { span, reason: `${problem} The files of the hosts that set it are not analyzed.` })
      } else if (!gaps.has(name) && !inertPattern?.test(name.slice(prefix.length)) && !ask(isOwnVariable, name))
        gaps.set(name, { span, reason: `${problem} To analyze it, install the role into the \`roles\` folder.` })
    }
  return { gaps: [...gaps.values()], blockedHosts }
}

/** A variable that the project's own files read is probably not meant for the role. */
const isOwnVariable = ({ all, templates }: RepositoryFiles, name: string): boolean =>
  [...all, ...templates].some(file => listExpressionWords(file).has(name))

function listVariableSets(
  host: string,
  { run, variables, roleVariables, playState, playbookFolder }: TaskScope,
): readonly AnsibleVariableSet[] {
  return [
    ...variables.parameters,
    ...run.facts.getCurrent().list(host),
    ...variables.overrides,
    ...roleVariables.own,
    ...(playState.variables.get(host) ?? []),
    ...getVariableStore(run, playbookFolder).getLayers(run.inventory.hosts.get(host)!),
  ]
}

/** Lists the words of a file that are not the key of a definition. */
const listExpressionWords = memoize(
  ({ text }: SourceFile): ReadonlySet<string> => new Set(text.match(/\w+[:=]?/g)?.filter(word => /\w$/.test(word))),
)
