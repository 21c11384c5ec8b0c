/**
 * A text that keeps its values apart from its words. Findings are written with it, so that those of several nodes can
 * be compared without their node names, and no code has to search a finished sentence.
 *
 *     text`${nameNode(node)} [lists|list] ${seeds} as [a seed|seeds]`
 */

import { interleaveTemplate } from './message-template.ts'
import { formatPlanCommand, formatPlanOffer, type PlanLink, type PlanOffer } from './plan-link.ts'
import { capitalize, formatList } from './text-format.ts'

const parts: unique symbol = Symbol('parts')

/** Only `renderText` turns it into a string. */
export interface Text {
  readonly [parts]: readonly TextPart[]
}

/** A plain string is enough for a text that names no node, host or file. */
export type Wording = Text | string

type TextPart =
  | string
  | { readonly kind: 'values'; readonly values: readonly string[] }
  | { readonly kind: 'path'; readonly path: string }
  | { readonly kind: 'plan'; readonly link: PlanLink }
  | { readonly kind: 'offer'; readonly offer: PlanOffer }
  | { readonly kind: 'if-deployed'; readonly text: Wording; readonly otherwise: Wording }
  | { readonly kind: 'capitalized'; readonly text: Wording }

type Named = { readonly name: string }
type TextValue = Wording | number | Named | { readonly path: string } | readonly (string | Named)[] | false | undefined

/** Like `msg`. It also takes other texts, and files, which appear as their paths. */
export function text(strings: TemplateStringsArray, ...values: readonly TextValue[]): Text {
  return { [parts]: interleaveTemplate(strings, values, toParts).flat() }
}

function toParts(value: TextValue): readonly TextPart[] {
  if (value === undefined || value === false) return []
  if (typeof value === 'number') return [String(value)]
  if (typeof value === 'string') return [{ kind: 'values', values: [value] }]
  if (parts in value) return value[parts]
  if ('name' in value) return toParts(value.name)
  if ('path' in value) return [{ kind: 'path', path: value.path }]
  return [{ kind: 'values', values: value.map(item => (typeof item === 'string' ? item : item.name)) }]
}

/** Joins texts with spaces, skipping those that are falsy. */
export function joinTexts(...texts: readonly (Wording | false | undefined)[]): Text {
  return { [parts]: texts.filter(Boolean).flatMap((item, index) => [index > 0 ? ' ' : '', ...toParts(item)]) }
}

export function capitalizeText(wording: Wording): Text {
  return { [parts]: [{ kind: 'capitalized', text: wording }] }
}

/** The words of a help that only a cluster with data needs. One that has never run gets `otherwise`. */
export const ifDeployed = (wording: Wording, otherwise: Wording = ''): Text => ({
  [parts]: [{ kind: 'if-deployed', text: wording, otherwise }],
})

/** Returns the text for a cluster that has never run, if it differs. */
export function findUndeployedText(wording: Wording): Text | undefined {
  const isConditional = (part: TextPart) => typeof part !== 'string' && part.kind === 'if-deployed'
  if (typeof wording === 'string' || !wording[parts].some(isConditional)) return undefined
  return { [parts]: wording[parts].flatMap(part => (isConditional(part) ? toParts(part.otherwise) : part)) }
}

/** The command that prints a plan. The editor offers to open the plan that a help names in this way. */
export function namePlan(procedure: string, options: PlanLink['options'] = {}): Text {
  return namePlanLink({ procedure, options })
}

export const namePlanLink = (link: PlanLink): Text => ({ [parts]: [{ kind: 'plan', link }] })

/** A sentence of its own about the plans that carry out a help, without its period. */
export const offerPlans = (offer: PlanOffer): Text => ({ [parts]: [{ kind: 'offer', offer }] })

export type PlanPart = Extract<TextPart, { readonly kind: 'plan' | 'offer' }>

/** Lists the parts that give the command of a plan. An offer that must wait gives none, unless `withDelayed`. */
export function listPlanParts(wording: Wording, withDelayed = false): readonly PlanPart[] {
  if (typeof wording === 'string') return []
  return wording[parts].flatMap<PlanPart>(part => {
    if (typeof part === 'string') return []
    if (part.kind === 'if-deployed') return listPlanParts(part.text, withDelayed)
    return part.kind === 'plan' || (part.kind === 'offer' && (withDelayed || part.offer.delays.length === 0))
      ? part
      : []
  })
}

export const listPlanLinks = (part: PlanPart): readonly PlanLink[] =>
  part.kind === 'plan' ? [part.link] : part.offer.links

export const findPlanLink = (wording: Wording, withDelayed = false): PlanLink | undefined =>
  listPlanParts(wording, withDelayed).flatMap(listPlanLinks)[0]

export const renderPlanPart = (part: PlanPart): string => renderText({ [parts]: [part] })

const placeholder = '·'

/**
 * Renders a text. With `hiddenNames`, every value that is one of these names becomes a placeholder, and so does the
 * path of a file in a folder, because each host has its own. For a sketch, a plan is named without its command.
 */
export function renderText(wording: Wording, hiddenNames?: readonly string[], isSketch = false): string {
  if (typeof wording === 'string') return wording
  const hide = (value: string): string => (hiddenNames?.includes(value) ? placeholder : value)
  const renderPart = (part: TextPart): string => {
    if (typeof part === 'string') return part
    if (part.kind === 'values') return formatList(part.values.map(hide))
    if (part.kind === 'plan')
      return isSketch ? `the ${part.link.procedure} plan` : `\`${formatPlanCommand(part.link)}\``
    if (part.kind === 'offer') return formatPlanOffer(part.offer, isSketch)
    if (part.kind === 'if-deployed') return renderText(part.text, hiddenNames, isSketch)
    if (part.kind === 'capitalized') return capitalize(renderText(part.text, hiddenNames, isSketch))
    return hiddenNames && part.path.includes('/') ? placeholder : hide(part.path)
  }
  return wording[parts].map(renderPart).join('')
}
