/** What one inventory file says, before files are put together. */
import type { Span } from '../../../source/span.ts'
import type { JinjaValue } from '../jinja/value.ts'

export interface HostEntry {
  readonly group: string
  readonly names: readonly string[]
  readonly variables: ReadonlyMap<string, JinjaValue>
  /** The name or range as written. */
  readonly span: Span
}

/** In the order in which Ansible meets them. */
export type InventoryEntry =
  /** `[name:vars]` alone does not make a group that others named before. */
  | { readonly kind: 'group'; readonly name: string; readonly span: Span; readonly isVarsOnly?: boolean }
  | { readonly kind: 'child'; readonly group: string; readonly name: string }
  | { readonly kind: 'variables'; readonly group: string; readonly variables: ReadonlyMap<string, JinjaValue> }
  | ({ readonly kind: 'hosts' } & HostEntry)
