/** Syntax tree for Jinja expressions. Each node has its span in the template or variable. */
import type { Span } from '../../../source/span.ts'
import type { JinjaValue } from './value.ts'

export interface JinjaArgument {
  /** Undefined for a positional argument. */
  readonly name?: string
  readonly value: JinjaExpression
}

export type JinjaUnaryOperator = 'not' | '-' | '+'
export type JinjaBinaryOperator = 'and' | 'or' | '+' | '-' | '*' | '/' | '//' | '%' | '**' | '~'
export type JinjaComparisonOperator = '==' | '!=' | '<' | '<=' | '>' | '>=' | 'in' | 'not in'

export type JinjaExpression = (
  | { readonly kind: 'constant'; readonly value: JinjaValue }
  | { readonly kind: 'name'; readonly name: string }
  | { readonly kind: 'list'; readonly items: readonly JinjaExpression[] }
  | { readonly kind: 'dictionary'; readonly entries: readonly (readonly [JinjaExpression, JinjaExpression])[] }
  | { readonly kind: 'attribute'; readonly target: JinjaExpression; readonly name: string }
  | { readonly kind: 'item'; readonly target: JinjaExpression; readonly key: JinjaExpression }
  | {
      readonly kind: 'slice'
      readonly target: JinjaExpression
      /** Start, stop and step. */
      readonly bounds: readonly (JinjaExpression | undefined)[]
    }
  | { readonly kind: 'call'; readonly target: JinjaExpression; readonly arguments: readonly JinjaArgument[] }
  | {
      readonly kind: 'filter'
      readonly target: JinjaExpression
      readonly name: string
      readonly arguments: readonly JinjaArgument[]
    }
  | {
      readonly kind: 'test'
      readonly target: JinjaExpression
      readonly name: string
      readonly arguments: readonly JinjaArgument[]
    }
  | { readonly kind: 'unary'; readonly operator: JinjaUnaryOperator; readonly target: JinjaExpression }
  | {
      readonly kind: 'binary'
      readonly operator: JinjaBinaryOperator
      readonly left: JinjaExpression
      readonly right: JinjaExpression
    }
  | {
      readonly kind: 'comparison'
      readonly first: JinjaExpression
      readonly rest: readonly (readonly [JinjaComparisonOperator, JinjaExpression])[]
    }
  | {
      readonly kind: 'condition'
      readonly test: JinjaExpression
      readonly then: JinjaExpression
      readonly otherwise: JinjaExpression | undefined
    }
) & { readonly span: Span }
