/** For which datacenters a node keeps no hints. */

import { memoize } from '../../cache/memo.ts'
import type { Located } from '../../source/span.ts'
import { findYamlEntry } from '../../syntax/yaml/yaml-tree.ts'
import type { Node } from './node.ts'

/** Entries of hinted_handoff_disabled_datacenters, placeholders left out. */
export const getHintDisabledDatacenters: (node: Node) => readonly Located<string>[] = memoize(node => {
  const value = findYamlEntry(node.yaml?.root, 'hinted_handoff_disabled_datacenters')?.value
  if (value?.kind !== 'sequence') return []
  return value.items.flatMap(item =>
    item?.kind === 'scalar' && !item.placeholder && item.text !== '' ? [{ value: item.text, span: item.span }] : [],
  )
})
