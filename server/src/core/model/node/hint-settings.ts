/** Reads the datacenters for which a node stores no hints. */

import { memoize } from '../../cache/memoize.ts'
import type { Located } from '../../source/span.ts'
import { findYamlEntry } from '../../syntax/yaml/yaml-tree.ts'
import { findObservedSetting } from '../observed/observed-settings.ts'
import type { Node } from './node.ts'

/** Returns the entries of `hinted_handoff_disabled_datacenters`, excluding placeholders. */
export const getHintDisabledDatacenters: (node: Node) => readonly Located<string>[] = memoize(node => {
  const running = findObservedSetting(node.runningSettings ?? [], 'hinted_handoff_disabled_datacenters')
  if (running && Array.isArray(running.value)) return running.value.map(name => ({ value: name, span: running.span! }))
  const value = findYamlEntry(node.yaml?.root, 'hinted_handoff_disabled_datacenters')?.value
  if (value?.kind !== 'sequence') return []
  return value.items.flatMap(item =>
    item?.kind === 'scalar' && !item.placeholder && item.text !== '' ? [{ value: item.text, span: item.span }] : [],
  )
})
