/** The shape of a Jinja template: what is copied, what is filled in, what decides and repeats. */
import type { JinjaExpression } from './expression-tree.ts'

/** Offsets in the template's text. */
export interface TemplateRange {
  readonly start: number
  readonly end: number
}

export interface IfBranch {
  /** `{% if … %}` with the line break that Ansible takes out behind it. */
  readonly tag: TemplateRange
  /** `else` has none. */
  readonly test: JinjaExpression | undefined
  readonly body: readonly JinjaStatement[]
}

export type JinjaStatement = TemplateRange &
  (
    | { readonly kind: 'data' }
    /** `{{ … }}`; without an expression where that cannot be read. */
    | { readonly kind: 'output'; readonly expression: JinjaExpression | undefined }
    | { readonly kind: 'if'; readonly branches: readonly IfBranch[]; readonly close: TemplateRange }
    | {
        readonly kind: 'for'
        readonly names: readonly string[]
        readonly iterable: JinjaExpression
        readonly filter: JinjaExpression | undefined
        readonly body: readonly JinjaStatement[]
        readonly otherwise: readonly JinjaStatement[]
      }
    | { readonly kind: 'set'; readonly names: readonly string[]; readonly value: JinjaExpression }
    /** `{% set namespace.name = … %}` */
    | {
        readonly kind: 'set-attribute'
        readonly iterable: string
        readonly name: string
        readonly value: JinjaExpression
      }
    | { readonly kind: 'set-body'; readonly name: string; readonly body: readonly JinjaStatement[] }
    /** Anything else stays as it is. */
    | { readonly kind: 'other'; readonly assignedNames: readonly string[] }
  )
