/** The edits of a step that Foretell simulates but cannot write to a file, so that the operator has to make them. */
import type { Node } from '../../model/node/node.ts'
import type { SourceFile } from '../../source/source-file.ts'
import type { YamlChange } from '../output/yaml-changes.ts'

export type PendingEdit =
  | { readonly kind: 'setting'; readonly node: Node; readonly change: YamlChange }
  | { readonly kind: 'version'; readonly node: Node; readonly to: string }
  /** An edit of a rendered file other than cassandra.yaml. `before` is undefined for a new file. */
  | {
      readonly kind: 'text'
      readonly node: Node | undefined
      readonly path: string
      readonly before: SourceFile | undefined
      readonly text: string
    }
  /** `changes` lists how the node's cassandra.yaml differs from that of `reference`. */
  | {
      readonly kind: 'add'
      readonly node: Node
      readonly reference: Node
      readonly changes: readonly YamlChange[]
    }
  | { readonly kind: 'remove'; readonly node: Node }

export function selectPendingEdits<Kind extends PendingEdit['kind']>(
  edits: readonly PendingEdit[],
  kind: Kind,
): readonly Extract<PendingEdit, { kind: Kind }>[] {
  return edits.filter((edit): edit is Extract<PendingEdit, { kind: Kind }> => edit.kind === kind)
}
