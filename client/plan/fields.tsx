/** The fields of a plan's page: one for each public key or endpoint that only the user knows. */

import type { JSX } from 'preact'
import { useLayoutEffect, useRef } from 'preact/hooks'
import { pluralize } from '../../server/src/core/format/text-format.ts'
import type { PlanField, PlanView } from '../../server/src/lsp/protocol/plan-requests.ts'
import { Prose } from '../panel/parts/basics.tsx'
import type { FieldRefusal, ShownPlan } from './messages.ts'

const labels = { PublicKey: 'Public key', Endpoint: 'Endpoint' } as const

const symbols = { fails: '✗', uncertain: '!', holds: '✓' } as const

const hints = {
  PublicKey: 'Paste the key that `wg pubkey` prints on the host.',
  Endpoint: 'Enter the address that its peers connect to.',
} as const

interface FieldsProps extends Pick<PlanView, 'fields' | 'privateKeys' | 'unsaved'>, Pick<ShownPlan, 'refusals'> {
  onEnter(field: PlanField, value: string): void
}

export const Fields = ({ fields, privateKeys, unsaved, refusals, onEnter }: FieldsProps): JSX.Element => (
  <div class="fields">
    {fields.map((field, index) => (
      <Field
        key={`${field.host} ${field.key}`}
        id={`field-${index}`}
        field={field}
        twin={fields.find(other => other !== field && isSameEndpoint(field, other))?.host}
        isUnsaved={!!unsaved}
        refusal={refusals[field.placeholder]}
        onEnter={value => onEnter(field, value)}
      />
    ))}
    {privateKeys.map(({ host, path }) => (
      <p key={host}>
        The private key of {host} belongs on the <code>PrivateKey</code> line of {path}. Type it there, and never on
        this page.
      </p>
    ))}
  </div>
)

const isSameEndpoint = (a: PlanField, b: PlanField): boolean =>
  a.key === 'Endpoint' && a.value !== undefined && a.value === b.value

interface FieldProps {
  readonly id: string
  readonly field: PlanField
  /** Another host with the same endpoint, as halfway through the correction of a swap. */
  readonly twin: string | undefined
  readonly isUnsaved: boolean
  readonly refusal: FieldRefusal | undefined
  onEnter(value: string): void
}

function Field({ id, field: given, twin, isUnsaved, refusal, onEnter }: FieldProps): JSX.Element {
  const field = twin ? { ...given, warning: `This is also the endpoint of ${twin}.` } : given
  const { key, host, value, derived, isExample, problem, warning } = field
  const shown = derived?.key ?? (isExample ? '' : (value ?? ''))
  const isMissing = derived !== undefined && derived.key !== value
  const accepted = warning ? 'uncertain' : 'holds'
  const status = refusal || problem ? 'fails' : shown !== '' && !isMissing && accepted

  // What the user is typing stays until the files have another value. A refused value stays to be corrected.
  const input = useRef<HTMLInputElement>(null)
  useLayoutEffect(() => {
    input.current!.value = shown
  }, [shown])
  useLayoutEffect(() => {
    if (refusal?.mayBeSecret) input.current!.value = ''
    if (!refusal) input.current!.value = shown
  }, [refusal?.number])

  return (
    <div class={status || undefined}>
      <label for={id}>
        {labels[key]} of {host}
      </label>
      <input
        id={id}
        ref={input}
        type="text"
        readOnly={derived !== undefined}
        spellcheck={false}
        autocomplete="off"
        aria-invalid={status === 'fails'}
        aria-describedby={`${id}-status`}
        onChange={({ currentTarget }) => {
          const text = currentTarget.value.trim()
          // Emptying a field takes nothing out of the files.
          if (text === '') currentTarget.value = shown
          onEnter(text)
        }}
      />
      <span id={`${id}-status`} role="status">
        {status && <span class="symbol">{symbols[status]} </span>}
        <Prose text={refusal ? describeRefusal(field, refusal) : describeValue(field, isUnsaved)} />{' '}
        {isMissing && (
          <button type="button" class="primary" onClick={() => onEnter(derived.key)}>
            Write It to the Peers
          </button>
        )}
      </span>
    </div>
  )
}

const describeRefusal = ({ value, isExample }: PlanField, { problem }: FieldRefusal): string =>
  value === undefined || isExample ? problem : `${problem} The earlier value stays.`

function describeValue(field: PlanField, isUnsaved: boolean): string {
  const { key, value, files = 0, derived, isExample, problem, warning } = field
  if (derived) return `It follows from the private key in ${derived.path}.`
  if (isExample) return `${value} is an example. ${hints[key]}`
  if (problem) return `${problem} Correct it here, to replace it in ${pluralize(files, 'file')}.`
  if (value === undefined) return hints[key]

  const written = `It is in ${pluralize(files, 'file')}${isUnsaved ? ' once you save' : ''}.`
  return `${warning ? `${warning} ` : ''}${files > 0 ? written : 'The edits of this plan have it.'}`
}
