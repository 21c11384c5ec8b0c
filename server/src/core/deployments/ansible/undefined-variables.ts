/**
 * Selects the undefined variables that are worth a finding. A variable can also come from the command line, so any sign
 * of another source leaves it listed as not analyzed only.
 */

import { memoize } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import { baseName, type SourceFile } from '../../source/source-file.ts'
import { createSpan, type Span } from '../../source/span.ts'
import { computeEditDistance, findClosestName } from '../../strings/closest-name.ts'
import { detectFileKindByName } from '../../syntax/file-kind.ts'
import { passesExtraVariables } from '../../syntax/start-commands.ts'
import type { UndefinedVariable } from '../deployment.ts'
import type { SkippedInput } from '../skipped-input.ts'
import type { AnsibleVariableStore } from './inventory/variable-store.ts'
import type { AnsibleFiles } from './plays/repository.ts'

/** The undefined variables that the playbooks of one inventory read. */
export interface UndefinedReads {
  readonly gaps: readonly SkippedInput[]
  readonly store: AnsibleVariableStore
}

export interface VariableSearch {
  readonly ansibleFiles: AnsibleFiles
  readonly workspaceFiles: readonly SourceFile[]
  /** The inventories, and the variable files of their groups and hosts. A run has seen all that apply to a host. */
  readonly evaluatedFiles: ReadonlySet<SourceFile>
}

/** Variables that vaults, fact modules, inventory plugins and job runners define, and the global functions of Jinja. */
const externalNamePattern =
  /^(?:ansible|vault|facter|ohai|getent|ec2|awx|tower|discovered|inventory|role|template)_|^(?:packages|services|item|q|query|now)$/

export function listUndefinedVariables(
  { gaps, store }: UndefinedReads,
  search: VariableSearch,
): readonly UndefinedVariable[] {
  const uses = groupBy(gaps, ({ span, undefinedVariable }) => {
    const { file, start } = resolveOrigin(span)
    return `${file.path} ${start} ${undefinedVariable!.name}`
  })
  return [...uses.values()].flatMap(reads => {
    const { span, undefinedVariable } = reads[0]!
    const { name } = undefinedVariable!
    if (externalNamePattern.test(name)) return []
    const isDefinedForOthers = [...store.inventory.hosts.values()].some(host =>
      store.getLayers(host).some(({ values }) => values.has(name)),
    )
    if (!isDefinedForOthers && mayBeDefinedElsewhere(name, search)) return []
    const hosts = unique(reads.map(read => read.undefinedVariable!.host))
    const similar = findSimilarVariable(name, hosts, store, search)
    return { name, span: resolveOrigin(span), hosts, isDefinedForOthers, similar }
  })
}

/** An occurrence of a name as a whole word, with the text around it on its line. */
interface Mention {
  readonly offset: number
  readonly before: string
  readonly after: string
}

const maxContextLength = 200

function listMentions({ text }: SourceFile, name: string): readonly Mention[] {
  const mentions: Mention[] = []
  for (let offset = text.indexOf(name); offset >= 0; offset = text.indexOf(name, offset + name.length)) {
    const end = offset + name.length
    if (/\w/.test(text.charAt(offset - 1) + text.charAt(end))) continue
    const before = text
      .slice(Math.max(0, offset - maxContextLength), offset)
      .split('\n')
      .at(-1)!
    mentions.push({ offset, before, after: text.slice(end, end + maxContextLength).split('\n', 1)[0]! })
  }
  return mentions
}

const isDefinition = ({ after }: Mention): boolean => /^["']? {0,3}(?::|=(?!=))/.test(after)

const passesVariables = memoize(({ text }: SourceFile): boolean => passesExtraVariables(text))

/** Checks for a definition that no run has seen, for a check that the variable was passed, and for extra variables. */
function mayBeDefinedElsewhere(
  name: string,
  { ansibleFiles, workspaceFiles, evaluatedFiles }: VariableSearch,
): boolean {
  const templates = new Set(ansibleFiles.templates)
  return workspaceFiles.some(file => {
    const mentions = listMentions(file, name)
    if (mentions.some(({ after }) => /^ {0,3}\| {0,3}mandatory/.test(after))) return true
    const hasExtraVariables = passesVariables(file)
    if (hasExtraVariables && /(?:-e|extra-vars)[ ="']{0,3}[@$]/.test(file.text)) return true
    const kind = detectFileKindByName(file.path)
    const isConfiguration = kind !== undefined && kind !== 'image-script' && !ansibleFiles.all.includes(file)
    if (evaluatedFiles.has(file) || templates.has(file) || isConfiguration) return false
    return mentions.some(mention => {
      const { before, after } = mention
      if (before.trimStart().startsWith('#') && !hasExtraVariables) return false
      const isChecked = /^ {1,3}is (?:not )?(?:un)?defined/.test(after)
      const isListed = /(?:register:|-) ["']?$/.test(before) && /^["']?\r?$/.test(after)
      return isChecked || isListed || (isDefinition(mention) && !after.includes(`{{ ${name} `))
    })
  })
}

/** Finds a variable that all hosts have, and that is probably a misspelling of `name` or the reverse. */
function findSimilarVariable(
  name: string,
  hosts: readonly string[],
  store: AnsibleVariableStore,
  { ansibleFiles, evaluatedFiles }: VariableSearch,
): UndefinedVariable['similar'] {
  const layers = hosts.map(host => store.getLayers(store.inventory.hosts.get(host)!))
  const common = layers[0]!
    .flatMap(({ values }) => [...values.keys()])
    .filter(other => findClosestName(name, [other]) && layers.every(sets => sets.some(set => set.values.has(other))))
  // Variables with a common prefix look similar. One that is in use has a purpose of its own.
  const isUsed = (other: string) =>
    [...ansibleFiles.all, ...ansibleFiles.templates].some(file => !listMentions(file, other).every(isDefinition))
  const similar = findClosestName(
    name,
    common.filter(other => (name.length > 3 && computeEditDistance(name, other) === 1) || !isUsed(other)),
  )
  if (similar === undefined) return undefined
  const listKeys = (file: SourceFile): readonly Span[] =>
    listMentions(file, similar).map(({ offset }) => createSpan(file, offset, offset + similar.length))
  return { name: similar, keys: isUsed(similar) ? [] : [...evaluatedFiles].flatMap(listKeys) }
}

/** Checks whether an inventory is only a pattern for the one that users write. */
export const isExampleInventory = (path: string): boolean => /example|sample|template|\.dist\b/i.test(baseName(path))
