/** Syntax tree for Jinja templates: literal text, output expressions, conditions, loops and assignments. */
import type { JinjaExpression } from './expression-ast.ts'

/** A range of offsets in the template's text. */
export interface JinjaTemplateRange {
  readonly start: number
  readonly end: number
}

export interface JinjaIfBranch {
  /** The `{% if … %}` tag, including the newline after it that Ansible removes. */
  readonly tag: JinjaTemplateRange
  /** Undefined for `else`. */
  readonly test: JinjaExpression | undefined
  readonly body: readonly JinjaStatement[]
}

export type JinjaStatement = JinjaTemplateRange &
  (
    | { readonly kind: 'data' }
    /** `{{ … }}`. The expression is undefined if it cannot be parsed. */
    | { readonly kind: 'output'; readonly expression: JinjaExpression | undefined }
    | { readonly kind: 'if'; readonly branches: readonly JinjaIfBranch[]; readonly close: JinjaTemplateRange }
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
    /** Any other statement, which is left in the output unchanged. */
    | { readonly kind: 'other'; readonly assignedNames: readonly string[] }
  )
