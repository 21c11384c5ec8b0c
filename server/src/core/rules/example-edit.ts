/** Derives a rule's valid example from its invalid one. docs/writing-rules.md describes the notation of both. */

/** A comment with carets that marks a finding on the line above. */
export const markLine = /^(\s*)(#|--|\/\/|!)(\s*)(\^+)(\.\.\.)?\s*(?:💡\s*)?(?:error|warning|info|hint)\[([\w/-]+)\]/u

export interface ExampleEdit {
  /** Text that occurs exactly once in the invalid example, not counting its marks. */
  readonly replace: string
  readonly with: string
}

/** An edit of each file of an example that has the text, including those that `#- cluster` and `#- mesh` stand for. */
export interface FixedEdit extends ExampleEdit {
  /** The path of the only file to edit, or of a new one. */
  readonly in?: string
}

/** Returns the example without its marks, and with the edit. */
export function applyExampleEdit(invalid: string, edit: ExampleEdit): string {
  const unmarked = invalid.split('\n').filter(line => !markLine.test(line))
  const parts = unmarked.join('\n').split(edit.replace)
  if (parts.length !== 2)
    throw new Error(`"${edit.replace}" must occur once in the invalid example, but occurs ${parts.length - 1} times`)

  return parts.join(edit.with)
}
