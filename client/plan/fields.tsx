/** The fields of a plan's page: one for each key or endpoint that only the user knows. */

import type { JSX } from 'preact'
import { pluralize } from '../../server/src/core/format/text-format.ts'
import type { MissingValue } from '../../server/src/lsp/plan-requests.ts'
import { Prose } from '../panel/parts/basics.tsx'
import type { FillResult } from './messages.ts'

const labels = { PrivateKey: 'Private key', PublicKey: 'Public key', Endpoint: 'Endpoint' } as const

const hints = {
  PrivateKey: 'It goes only into the file of its host. Do not commit it unencrypted.',
  PublicKey: 'Paste the key that `wg pubkey` prints on the host.',
  Endpoint: 'Enter the address that its peers connect to, without a port.',
} as const

interface FieldsProps {
  readonly fields: readonly MissingValue[]
  /** By placeholder. */
  readonly results: Readonly<Record<string, FillResult>>
  onEnter(field: MissingValue, value: string): void
}

export const Fields = ({ fields, results, onEnter }: FieldsProps): JSX.Element => (
  <div class="fields">
    <p>Enter each missing value here as soon as you know it. Foretell writes it in place of all its placeholders.</p>
    {fields.map((field, index) => {
      const result = results[field.placeholder] ?? {}
      const status = result.problem ? 'fails' : result.value && 'holds'
      return (
        <div key={field.placeholder} class={status}>
          <label for={`field-${index}`}>
            {labels[field.key]} of {field.host}
          </label>
          <input
            id={`field-${index}`}
            type={field.key === 'PrivateKey' ? ('password' as 'text') : 'text'}
            defaultValue={field.key === 'PrivateKey' ? '' : result.value}
            spellcheck={false}
            autocomplete="off"
            aria-invalid={status === 'fails'}
            aria-describedby={`field-${index}-status`}
            onChange={({ currentTarget: { value } }) => value.trim() !== '' && onEnter(field, value)}
          />
          <span id={`field-${index}-status`} role="status">
            {status && <span class="symbol">{status === 'fails' ? '✗ ' : '✓ '}</span>}
            <Prose text={describeResult(field, result)} />
          </span>
        </div>
      )
    })}
  </div>
)

function describeResult({ key }: MissingValue, { problem, value, files = 0 }: FillResult): string {
  if (problem !== undefined || value === undefined) return problem ?? hints[key]
  return files > 0
    ? `Foretell wrote it to ${pluralize(files, 'file')}, which you still have to save.`
    : 'The edits of this plan have it.'
}
