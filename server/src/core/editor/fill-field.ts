/** Checks a value from a field of a plan, and writes it in place of the placeholder, or of the field's last value. */

import { groupBy } from '../collections/group-by.ts'
import { unique } from '../collections/lists.ts'
import { err, ok, type Result } from '../control-flow/result.ts'
import { runToCompletion } from '../control-flow/task.ts'
import { type Finding, isErrorOrWarning } from '../findings/finding.ts'
import { type FilledValues, fillValues } from '../format/fill-values.ts'
import { findEndpointOwner, parseEndpointHost } from '../model/mesh/entered-endpoint.ts'
import { shareLine } from '../source/line-index.ts'
import { getOriginPath, resolveOrigin } from '../source/rendered-file.ts'
import { getSpanKey, getSpanText, type Span } from '../source/span.ts'
import type { TextEdit } from '../source/text-edit.ts'
import { looksLikeKey } from '../strings/key-like.ts'
import { derivePublicKey, hasPrivateKeyForm } from '../syntax/wireguard/keys.ts'
import { isWireGuardKey } from '../syntax/wireguard/value-parsers.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import { findDerivedKey, isOpenValue, listInterfaces, listPeerValues, type PlanField } from './plan-fields.ts'
import { parsePublicKey } from './rename/placeholder.ts'

export interface EnteredValue {
  readonly field: PlanField
  readonly value: string
  /** The user has answered that the value is a public key. */
  readonly isPublic?: boolean | undefined
}

/** It never repeats the value. */
export interface Refusal {
  readonly problem: string
  /** The value is a private key, or may be one, so it must not stay on the screen. */
  readonly mayBeSecret?: true
  /** The value is accepted if the user answers that it is a public key. */
  readonly isQuestion?: true
}

interface PlanContext {
  /** Returns the files after the last step. */
  findPlannedFiles(): Snapshot | undefined
  /** The values that those still lack. */
  readonly values: FilledValues
  /** The page has a field for the endpoint of every host. */
  readonly hasAllEndpoints?: boolean
}

export interface FilledField {
  /** As a file has it. */
  readonly value: string
  /** There are none until a step has made the places of the value. */
  readonly edits: readonly TextEdit[]
  /** The number of files that have the value after the edits. */
  readonly files: number
  /** What `check` will report on its lines. */
  readonly warning?: string
}

export function fillField(files: Snapshot, entered: EnteredValue, plan: PlanContext): Result<FilledField, Refusal> {
  const { field } = entered
  const spans = listPlaces(files, field)
  const state = spans.length > 0 ? files : (findPlannedState(plan, field) ?? files)

  const input = { ...entered, value: entered.value.trim() }
  const checked = field.key === 'Endpoint' ? checkEndpoint(state, input, plan) : checkKey(files, state, input)
  if (!checked.ok) return checked

  const { value } = checked
  const isSwap = field.key === 'Endpoint' && maySwap(state, field, value, plan)
  const toEdits = (places: readonly Span[]) =>
    places.flatMap(span => (getSpanText(span) === value ? [] : { span, newText: value }))
  const { error, warning } = findNewFindings(state, field, isSwap ? [] : toEdits(listPlaces(state, field)))
  if (error) return refuse(`${error.headline}.`)

  const count = unique(spans.map(getOriginPath)).length
  return ok({ value, edits: toEdits(spans), files: count, ...(warning && { warning: `${warning.headline}.` }) })
}

function listPlaces(snapshot: Snapshot, field: PlanField): readonly Span[] {
  const spans = listPeerValues(snapshot).flatMap(({ key, host, span, isPlaceholder, problem }) => {
    const text = getSpanText(span)
    const isReplaced = isPlaceholder || problem !== undefined || text === field.value
    const isOwn = text === field.placeholder || (host === field.host && isReplaced)
    const origin = resolveOrigin(span)
    return key === field.key && isOwn && getSpanText(origin) === text ? origin : []
  })
  return [...groupBy(spans, getSpanKey).values()].map(([span]) => span!)
}

function findPlannedState({ findPlannedFiles, values }: PlanContext, field: PlanField): Snapshot | undefined {
  const others = Object.fromEntries(Object.entries(values).filter(([placeholder]) => placeholder !== field.placeholder))
  return findPlannedFiles()?.withFiles(file => {
    const text = fillValues(file.text, others)
    return text === file.text ? file : { ...file, text }
  })
}

const refuse = (problem: string) => err({ problem })

/** A private key may come with the rest of its line, or without its end. */
const refuseText = (text: string, problem: string) =>
  err<Refusal>({ problem, ...(looksLikeKey(text) && { mayBeSecret: true }) })

function checkEndpoint(state: Snapshot, entered: EnteredValue, plan: PlanContext): Result<string, Refusal> {
  const { field, value: input } = entered
  const ports = listPlaces(state, field).map(({ file, end }) => Number.parseInt(file.text.slice(end + 1, end + 7), 10))
  const withoutPort = input.slice(0, input.lastIndexOf(':'))
  const hasOwnPort =
    ports.some(port => input.endsWith(`:${port}`)) && (withoutPort.endsWith(']') || !withoutPort.includes(':'))

  const value = parseEndpointHost(hasOwnPort ? withoutPort : input)
  if (!value.ok) return refuseText(input, value.error)

  const problem = findEndpointOwner(listInterfaces(state), value.value, field.host, ports)
  return problem === undefined || maySwap(state, field, value.value, plan) ? value : refuse(problem)
}

/** Of two swapped endpoints, one must be corrected first. Both hosts then have it, until the other field follows. */
function maySwap(state: Snapshot, field: PlanField, value: string, { values, hasAllEndpoints }: PlanContext): boolean {
  const endpoints = listPeerValues(state).filter(({ key }) => key === 'Endpoint')
  const isCorrection = !endpoints.some(place => place.host === field.host && isOpenValue(place))
  const isTaken = endpoints.some(({ host, span }) => host !== field.host && getSpanText(span) === value)
  return isCorrection && isTaken && (hasAllEndpoints === true || Object.values(values).includes(value))
}

function checkKey(files: Snapshot, state: Snapshot, { field, value, isPublic }: EnteredValue): Result<string, Refusal> {
  const known = [
    ...listInterfaces(state).map(({ host, publicKey }) => ({ host: host.name, key: publicKey })),
    ...listPeerValues(state).map(({ host, span }) => ({ host, key: getSpanText(span) })),
  ]
  if (value === field.oldKey) return refuse(`This is the old key of ${field.host}. Enter the new one.`)
  const owner = known.find(({ host, key }) => key === value && host !== field.host)
  if (owner) return refuse(`This key belongs to ${owner.host}.`)

  const ofValue = isWireGuardKey(value) ? derivePublicKey(value) : undefined
  const derived = findDerivedKey(files, field)
  if (ofValue !== undefined && [field.oldKey, derived?.key, ...known.map(({ key }) => key)].includes(ofValue))
    return err({ problem: 'This is a private key. Enter the key that `wg pubkey` prints for it.', mayBeSecret: true })
  const parsed = parsePublicKey(value)
  if (!parsed.ok) return refuseText(value, parsed.error)

  if (derived)
    return derived.key === value
      ? parsed
      : refuseText(value, `This key does not match the private key in ${derived.path}.`)
  const isOpen = hasPrivateKeyForm(value) && !isPublic && value !== field.value
  return isOpen ? err({ problem: doubtfulKey, mayBeSecret: true, isQuestion: true }) : parsed
}

const doubtfulKey = 'This may be a private key, so it was not written. Enter the key that `wg pubkey` prints.'

/** Finds what `check` would newly report on the edited lines. An error that involves another open field can wait. */
function findNewFindings(
  state: Snapshot,
  field: PlanField,
  edits: readonly TextEdit[],
): { readonly error?: Finding | undefined; readonly warning?: Finding | undefined } {
  if (edits.length === 0) return {}
  const after = runToCompletion(state.withEdits(edits))

  const places = listPeerValues(after)
  const written = places.filter(({ span }) => getSpanText(span) === edits[0]!.newText)
  const open = places.filter(place => isOpenValue(place) && (place.host !== field.host || place.key !== field.key))
  const isOn = (some: typeof places, { span }: { readonly span: Span }) =>
    some.some(place => shareLine(resolveOrigin(place.span), span))

  const added = after.findings.filter(
    finding =>
      isErrorOrWarning(finding) && !state.wasReported(finding) && finding.occurrences.some(own => isOn(written, own)),
  )
  const error = added.find(
    ({ severity, occurrences }) =>
      severity === 'error' &&
      occurrences.some(own => isOn(written, own) && !own.related.some(other => isOn(open, other))),
  )
  return { error, warning: added[0] }
}
