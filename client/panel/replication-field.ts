/** Input field in which the user tries a replication other than the one in the files. */
import { createElement } from './create-element.ts'

export interface ReplicationInputField {
  readonly form: HTMLElement
  /** Keeps what the user is typing, unless the replication in effect has changed. */
  show(replication: string, example: string): void
}

/**
 * Creates the field. `apply` is called on Enter and when the field is cleared. An empty string stands for the
 * replication in the files.
 */
export function createReplicationInputField(apply: (replication: string) => void): ReplicationInputField {
  let appliedReplication = ''
  const input = createElement('input', {
    type: 'search',
    'data-id': 'replication',
    spellcheck: 'false',
    title: 'For example dc1:3,dc2:2 or 3 or SimpleStrategy:3. Press Enter to apply. Clear it to use your schema.',
    onkeydown: event => (event as KeyboardEvent).key === 'Enter' && apply(input.value.trim()),
    oninput: () => input.value === '' && appliedReplication !== '' && apply(''),
  })
  return {
    form: createElement('label', { class: 'replication' }, 'Try replication ', input),
    show(replication, example) {
      if (replication !== appliedReplication) input.value = replication
      appliedReplication = replication
      input.placeholder = `e.g. ${example}`
    },
  }
}
