/** Checks a value from a field of a plan, and writes it in place of the placeholder, or of the field's last value. */

import { groupBy } from '../collections/group-by.ts'
import { err, ok, type Result } from '../control-flow/result.ts'
import { runToCompletion } from '../control-flow/task.ts'
import { type Finding, isErrorOrWarning } from '../findings/finding.ts'
import { type FilledValues, fillValues } from '../format/fill-values.ts'
import { formatIpAddress } from '../ip/ip-network.ts'
import { shareLine } from '../source/line-index.ts'
import { resolveOrigin } from '../source/rendered-file.ts'
import { getSpanKey, getSpanText, type Span } from '../source/span.ts'
import type { TextEdit } from '../source/text-edit.ts'
import { derivePublicKey, hasPrivateKeyForm } from '../syntax/wireguard/keys.ts'
import { isWireGuardKey } from '../syntax/wireguard/value-parsers.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import { findDerivedKey, listInterfaces, listPeerValues, type PlanField } from './plan-fields.ts'
import { parseHost, parsePublicKey } from './rename/placeholder.ts'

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
}

/** Returns the value as a file has it, and the edits that write it. There are none until a step has made its places. */
export function fillField(
  files: Snapshot,
  entered: EnteredValue,
  plan: PlanContext,
): Result<{ readonly value: string; readonly edits: readonly TextEdit[] }, Refusal> {
  const { field } = entered
  const spans = listPlaces(files, field)
  const state = spans.length > 0 ? files : (findPlannedState(plan, field) ?? files)

  const input = { ...entered, value: entered.value.trim() }
  const checked = field.key === 'Endpoint' ? checkEndpoint(state, input) : checkKey(files, state, input)
  if (!checked.ok) return checked

  const { value } = checked
  const toEdits = (places: readonly Span[]) =>
    places.flatMap(span => (getSpanText(span) === value ? [] : { span, newText: value }))
  const finding = findNewFault(state, toEdits(listPlaces(state, field)))
  return finding ? err({ problem: `${finding.headline}.` }) : ok({ value, edits: toEdits(spans) })
}

function listPlaces(snapshot: Snapshot, field: PlanField): readonly Span[] {
  const spans = listPeerValues(snapshot).flatMap(({ key, host, span, isPlaceholder }) => {
    const text = getSpanText(span)
    const isOwn = text === field.placeholder || (host === field.host && (isPlaceholder || text === field.value))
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

function checkEndpoint(state: Snapshot, { field, value: input }: EnteredValue): Result<string, Refusal> {
  if (isWireGuardKey(input))
    return err({ problem: 'This is a key. Enter an IP address or a host name.', mayBeSecret: true })
  const value = parseHost(input)
  if (!value.ok) return refuse(value.error)

  const inside = listInterfaces(state).find(({ addresses }) =>
    addresses.some(({ address }) => formatIpAddress(address) === input),
  )
  if (inside) return refuse(`This is the tunnel address of ${inside.host.name}. Enter an address outside the tunnel.`)

  // The rules skip a section that still has a placeholder. Hosts behind one router differ in their ports.
  const addPort = ({ file, end }: Span) => /^:\w*/.exec(file.text.slice(end, end + 40))?.[0]
  const ports = new Set(listPlaces(state, field).map(addPort))
  const owner = listPeerValues(state).find(
    ({ host, span }) =>
      host !== field.host && getSpanText(span).toLowerCase() === value.value.toLowerCase() && ports.has(addPort(span)),
  )
  return owner ? refuse(`This is the endpoint of ${owner.host}.`) : value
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
  if (!parsed.ok) return err({ problem: parsed.error, ...(ofValue !== undefined && { mayBeSecret: true }) })

  if (derived)
    return derived.key === value ? parsed : refuse(`This key does not match the private key in ${derived.path}.`)
  const isOpen = hasPrivateKeyForm(value) && !isPublic && value !== field.value
  return isOpen ? err({ problem: doubtfulKey, mayBeSecret: true, isQuestion: true }) : parsed
}

const doubtfulKey = 'This may be a private key, so it was not written. Enter the key that `wg pubkey` prints.'

/** Finds what `check` would report about the tunnels of the edited lines. Advice is no reason to refuse a value. */
function findNewFault(state: Snapshot, edits: readonly TextEdit[]): Finding | undefined {
  if (edits.length === 0) return undefined
  const after = runToCompletion(state.withEdits(edits))

  const written = listPeerValues(after).filter(({ span }) => getSpanText(span) === edits[0]!.newText)
  const isOnValue = ({ span }: Finding['occurrences'][number]) =>
    written.some(place => shareLine(resolveOrigin(place.span), span))
  return after.findings.find(
    finding =>
      isErrorOrWarning(finding) &&
      finding.certainty === 'proven' &&
      finding.rule.startsWith('mesh/') &&
      !state.wasReported(finding) &&
      finding.occurrences.some(isOnValue),
  )
}
