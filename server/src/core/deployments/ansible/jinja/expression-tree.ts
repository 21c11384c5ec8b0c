/** The shape of a Jinja expression, each part with the place where a template or a variable has it. */
import type { Span } from '../../../source/span.ts'
import type { Value } from './value.ts'

export interface Argument {
  /** Missing for one that is given by its position. */
  readonly name?: string
  readonly value: Expression
}

export type UnaryOperator = 'not' | '-' | '+'
export type BinaryOperator = 'and' | 'or' | '+' | '-' | '*' | '/' | '//' | '%' | '**' | '~'
export type Comparison = '==' | '!=' | '<' | '<=' | '>' | '>=' | 'in' | 'not in'

export type Expression = (
  | { readonly kind: 'constant'; readonly value: Value }
  | { readonly kind: 'name'; readonly name: string }
  | { readonly kind: 'list'; readonly items: readonly Expression[] }
  | { readonly kind: 'dictionary'; readonly entries: readonly (readonly [Expression, Expression])[] }
  | { readonly kind: 'attribute'; readonly of: Expression; readonly name: string }
  | { readonly kind: 'item'; readonly of: Expression; readonly key: Expression }
  | {
      readonly kind: 'slice'
      readonly of: Expression
      /** From, to, step. */
      readonly bounds: readonly (Expression | undefined)[]
    }
  | { readonly kind: 'call'; readonly of: Expression; readonly arguments: readonly Argument[] }
  | { readonly kind: 'filter'; readonly of: Expression; readonly name: string; readonly arguments: readonly Argument[] }
  | { readonly kind: 'test'; readonly of: Expression; readonly name: string; readonly arguments: readonly Argument[] }
  | { readonly kind: 'unary'; readonly operator: UnaryOperator; readonly of: Expression }
  | {
      readonly kind: 'binary'
      readonly operator: BinaryOperator
      readonly left: Expression
      readonly right: Expression
    }
  | {
      readonly kind: 'comparison'
      readonly first: Expression
      readonly others: readonly (readonly [Comparison, Expression])[]
    }
  | {
      readonly kind: 'condition'
      readonly test: Expression
      readonly then: Expression
      readonly otherwise: Expression | undefined
    }
) & { readonly span: Span }
