/** The smallest parts of the pages. Strings become text nodes, so a name from a file is never parsed as HTML. */

import type { ComponentChildren, JSX } from 'preact'

export const joinClasses = (...names: readonly (string | false | undefined)[]): string =>
  names.filter(Boolean).join(' ')

/** Shows a text whose names and commands in backticks are code. */
export function Prose({ text }: { readonly text: string }): JSX.Element {
  // A line must not break between a number and its percent sign.
  const parts = text.replaceAll(' %', '\u00a0%').split('`')
  const hasPairs = parts.length % 2 === 1
  return <>{hasPairs ? parts.map((part, index) => (index % 2 ? <code key={index}>{part}</code> : part)) : text}</>
}

interface ButtonProps {
  readonly look?: 'primary' | 'secondary' | 'link' | 'icon' | 'item'
  readonly label?: string | undefined
  readonly tip?: string | undefined
  /** It keeps the focus, which a disabled button would lose. */
  readonly isDisabled?: boolean
  readonly isExpanded?: boolean
  readonly onClick: () => void
  readonly children: ComponentChildren
}

export function Button(props: ButtonProps): JSX.Element {
  const { look = 'secondary', label, tip, isDisabled, isExpanded, onClick, children } = props
  return (
    <button
      type="button"
      class={`button ${look}`}
      aria-label={label}
      aria-disabled={isDisabled || undefined}
      aria-expanded={isExpanded}
      data-tip={tip}
      onClick={isDisabled ? undefined : onClick}
    >
      {children}
    </button>
  )
}
