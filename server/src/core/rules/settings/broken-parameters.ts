/**
 * Finds the line that breaks the `parameters` of a class setting such as seed_provider. Cassandra rejects the whole
 * setting, which starts several lines higher.
 */

import { findYamlEntry } from '../../syntax/yaml/yaml-tree.ts'
import type { SettingLoadError } from '../../validation/cassandra-yaml/load/loaded-value.ts'
import { findSpaceSlip } from '../../validation/slips/line-slips.ts'
import type { Violation } from '../rule.ts'
import { replaceSpan } from '../shared/line-edits.ts'

export function describeBrokenParameters({ node, path, span, type }: SettingLoadError): Partial<Violation> | undefined {
  const [item, ...otherItems] = type === 'ParameterizedClass' && node?.kind === 'sequence' ? node.items : []
  if (item?.kind !== 'mapping') return undefined
  const entry = findYamlEntry(item, 'parameters')
  const parameters = entry?.value
  const first = parameters?.kind === 'sequence' ? parameters.items[0] : undefined
  if (!entry || first?.kind === 'mapping') return undefined
  const broken = first ?? parameters ?? otherItems[0] ?? entry.key
  const form = path === 'seed_provider' ? '- seeds: "ADDRESS,ADDRESS"' : '- name: value'
  const common = { span: broken.span, formerSpan: span, help: `Write \`${form}\`, indented under \`parameters:\`` }
  const refuse = (reason: string) => ({ ...common, headline: `Cassandra will not start because ${reason}` })
  if (findSpaceSlip(broken.span)) return refuse(`a space is missing in the parameters of ${path}`)
  if (parameters?.kind !== 'mapping') return refuse(`the parameters of ${path} are not a list of names and values`)
  const edits = [replaceSpan({ ...broken.span, end: broken.span.start }, '- ')]
  const canFix = parameters.entries.length === 1 && !parameters.flow
  return {
    ...refuse(`a dash is missing before the parameters of ${path}`),
    fixes: () => (canFix ? [{ title: 'Insert the missing dash', safe: false, edits }] : []),
  }
}
