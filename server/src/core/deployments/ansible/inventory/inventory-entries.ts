/** The entries of a single inventory file, before the files of an inventory are merged. */
import type { Span } from '../../../source/span.ts'
import type { JinjaValue } from '../jinja/value.ts'

export interface InventoryHostEntry {
  readonly group: string
  readonly names: readonly string[]
  readonly variables: ReadonlyMap<string, JinjaValue>
  /** The span of the host name or range. */
  readonly span: Span
}

/** One declaration in an inventory file. Entries are listed in the order in which Ansible processes them. */
export type InventoryEntry =
  /** `isVarsOnly` marks a `[name:vars]` header, which alone does not declare a group that was referenced earlier. */
  | { readonly kind: 'group'; readonly name: string; readonly span: Span; readonly isVarsOnly?: boolean }
  | { readonly kind: 'child'; readonly group: string; readonly name: string }
  | { readonly kind: 'variables'; readonly group: string; readonly variables: ReadonlyMap<string, JinjaValue> }
  | ({ readonly kind: 'hosts' } & InventoryHostEntry)
