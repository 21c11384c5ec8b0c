/**
 * A text that keeps its values apart from its words. Findings are written with it, so that those of several nodes can
 * be compared without their node names, each surface can word a command, and no code has to search a finished sentence.
 *
 *     text`${nameNode(node)} [lists|list] ${seeds} as [a seed|seeds]`
 */

import { interleaveTemplate } from './message-template.ts'
import { formatPlanCommand, formatPlanOffer, type PlanLink, type PlanOffer } from './plan-link.ts'
import { capitalize, formatList } from './text-format.ts'

const parts: unique symbol = Symbol('parts')

/** Only `renderText` and `renderOn` turn it into a string. */
export interface Text {
  readonly [parts]: readonly TextPart[]
}

/** A plain string is enough for a text that names no node, host, file or command. */
export type Wording = Text | string

/** Where a text is read. `editor` is the extension. Programs and other editors get the words of the terminal. */
export type Surface = 'terminal' | 'editor'

/** Words with which the editor can open a plan or the page of a rule. */
export type EditorLink = { readonly title: string } & ({ readonly plan: PlanLink } | { readonly rule: string })

type TextPart =
  | string
  | { readonly kind: 'values'; readonly values: readonly string[] }
  | { readonly kind: 'path'; readonly path: string }
  | { readonly kind: 'plan'; readonly link: PlanLink }
  | { readonly kind: 'offer'; readonly offer: PlanOffer }
  | { readonly kind: 'command'; readonly inTerminal: Wording; readonly inEditor: Wording | EditorLink }
  | { readonly kind: 'if-deployed'; readonly text: Wording; readonly otherwise: Wording }
  | { readonly kind: 'cased'; readonly text: Wording; readonly apply: (words: string) => string }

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
  return joinTextsWith(' ', texts.filter(Boolean))
}

export const joinTextsWith = (separator: string, texts: readonly TextValue[]): Text => ({
  [parts]: texts.flatMap((item, index) => [index > 0 ? separator : '', ...toParts(item)]),
})

/** Like `joinParagraphs`, `bulletList` and `numberedList`, for the page of a rule that names a command. */
export const joinTextParagraphs = (...paragraphs: readonly Wording[]): Text => joinTextsWith('\n\n', paragraphs)
export const bulletTexts = (...items: readonly Wording[]): Text =>
  joinTextsWith(
    '\n',
    items.map(item => text`- ${item}`),
  )
export const numberTexts = (...steps: readonly Wording[]): Text =>
  joinTextsWith(
    '\n',
    steps.map((step, index) => text`${index + 1}. ${step}`),
  )

export const capitalizeText = (wording: Wording): Text => ({
  [parts]: [{ kind: 'cased', text: wording, apply: capitalize }],
})

export const uncapitalizeText = (wording: Wording): Text => ({
  [parts]: [{ kind: 'cased', text: wording, apply: words => words.charAt(0).toLowerCase() + words.slice(1) }],
})

/** A command, or the words around one. `commands.ts` has the common cases. */
export const bySurface = (inTerminal: Wording, inEditor: Wording | EditorLink): Text => ({
  [parts]: [{ kind: 'command', inTerminal, inEditor }],
})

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

/** Returns the first plan whose command a text gives. An offer that must wait gives none, unless `withDelayed`. */
export function findPlanLink(wording: Wording, withDelayed = false): PlanLink | undefined {
  if (typeof wording === 'string') return undefined
  return wording[parts].flatMap(part => {
    if (typeof part === 'string') return []
    if (part.kind === 'if-deployed') return findPlanLink(part.text, withDelayed) ?? []
    if (part.kind === 'plan') return part.link
    return part.kind === 'offer' && (withDelayed || part.offer.delays.length === 0) ? part.offer.links : []
  })[0]
}

export const linkPlan = (plan: PlanLink): EditorLink => ({ title: `the ${plan.procedure} plan`, plan })

/** No plan can run on the files of a sketch, so a text about one names its plans without a command or a link. */
export function adaptToSketch(wording: Wording): Wording {
  if (typeof wording === 'string') return wording
  const adaptPart = (part: TextPart): TextPart => {
    if (typeof part === 'string') return part
    if (part.kind === 'plan') return linkPlan(part.link).title
    if (part.kind === 'offer') return formatPlanOffer(part.offer, true)
    if (part.kind === 'command') return { ...part, inTerminal: adaptToSketch(part.inTerminal) }
    return 'text' in part ? { ...part, text: adaptToSketch(part.text) } : part
  }
  return { [parts]: wording[parts].map(adaptPart) }
}

const placeholder = '·'

/**
 * Renders a text for the terminal. With `hiddenNames`, every value that is one of these names becomes a placeholder,
 * and so does the path of a file in a folder, because each host has its own.
 */
export function renderText(wording: Wording, hiddenNames?: readonly string[]): string {
  if (typeof wording === 'string') return wording
  const hide = (value: string): string => (hiddenNames?.includes(value) ? placeholder : value)
  const renderPart = (part: TextPart): string => {
    if (typeof part === 'string') return part
    if (part.kind === 'values') return formatList(part.values.map(hide))
    if (part.kind === 'plan') return `\`${formatPlanCommand(part.link)}\``
    if (part.kind === 'offer') return formatPlanOffer(part.offer)
    if (part.kind === 'command') return renderText(part.inTerminal, hiddenNames)
    if (part.kind === 'if-deployed') return renderText(part.text, hiddenNames)
    if (part.kind === 'cased') return part.apply(renderText(part.text, hiddenNames))
    return hiddenNames && part.path.includes('/') ? placeholder : hide(part.path)
  }
  return wording[parts].map(renderPart).join('')
}

export function renderOn(surface: Surface, wording: Wording): string {
  return surface === 'editor' ? renderInEditor(wording, String, ({ title }) => title) : renderText(wording)
}

/** Renders a text for the extension. `renderWords` gets all that is between two links, so a code span stays whole. */
export function renderInEditor(
  wording: Wording,
  renderWords: (words: string) => string,
  renderLink: (link: EditorLink) => string,
): string {
  let [rendered, words] = ['', '']
  for (const piece of listEditorPieces(wording)) {
    if (typeof piece === 'string') words += piece
    else [rendered, words] = [rendered + renderWords(words) + renderLink(piece), '']
  }
  return rendered + renderWords(words)
}

function listEditorPieces(wording: Wording | EditorLink): readonly (string | EditorLink)[] {
  if (typeof wording === 'string' || 'title' in wording) return [wording]
  return wording[parts].flatMap(part => {
    if (typeof part === 'string') return part
    if (part.kind === 'command') return listEditorPieces(part.inEditor)
    if (part.kind === 'plan') return linkPlan(part.link)
    if (part.kind === 'if-deployed') return listEditorPieces(part.text)
    if (part.kind === 'offer' && part.offer.delays.length === 0)
      return part.offer.links.flatMap((link, i) => [i === 0 ? 'For the steps, open ' : ', and then ', linkPlan(link)])
    if (part.kind !== 'cased') return renderText({ [parts]: [part] })

    const [first = '', ...rest] = listEditorPieces(part.text).filter(Boolean)
    return [typeof first === 'string' ? part.apply(first) : { ...first, title: part.apply(first.title) }, ...rest]
  })
}

/** Checks whether the surfaces may word a text differently. */
export function hasCommand(wording: Wording): boolean {
  if (typeof wording === 'string') return false
  return wording[parts].some(
    part =>
      typeof part !== 'string' &&
      ('text' in part ? hasCommand(part.text) : part.kind !== 'values' && part.kind !== 'path'),
  )
}

/** For a text that is kept: without a command, a string says the same in less memory. */
export const simplifyText = (wording: Wording): Wording => (hasCommand(wording) ? wording : renderText(wording))
