/** A button whose content opens above the page, so that nothing moves. */

import type { ComponentChildren, JSX } from 'preact'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import { listControls, useArrowKeys } from './arrow-keys.ts'
import { joinClasses } from './basics.tsx'

interface MenuProps {
  /** The name of the content for screen readers, and of the button if that only has an icon. */
  readonly name: string
  readonly label: ComponentChildren
  readonly isIconOnly?: boolean
  readonly class?: string
  /** The values that are set inside, as `findControl` looks for them. */
  readonly controls?: string
  readonly children: (close: () => void) => ComponentChildren
}

export function Menu({ name, label, isIconOnly, controls, children, ...rest }: MenuProps): JSX.Element {
  const [isOpen, setOpen] = useState(false)
  const wrapper = useRef<HTMLDivElement>(null)
  const close = (): void => {
    wrapper.current?.querySelector('button')?.focus()
    setOpen(false)
  }

  useLayoutEffect(() => {
    if (!isOpen) return undefined
    const closeIfOutside = ({ target }: Event): void => {
      if (!wrapper.current?.contains(target as Node)) setOpen(false)
    }
    const listening = new AbortController()
    const { signal } = listening
    document.addEventListener('pointerdown', closeIfOutside, { signal })
    document.addEventListener('focusin', closeIfOutside, { signal })
    document.addEventListener('keydown', ({ key }) => key === 'Escape' && close(), { signal })
    return () => listening.abort()
  }, [isOpen])

  return (
    <div class={joinClasses('menu', rest.class)} ref={wrapper}>
      <button
        type="button"
        aria-haspopup="dialog"
        aria-expanded={isOpen}
        aria-label={isIconOnly ? name : undefined}
        data-tip={isIconOnly && !isOpen ? name : undefined}
        data-control={controls}
        onClick={() => setOpen(!isOpen)}
      >
        {label}
      </button>
      {isOpen && <Popup name={name}>{children(close)}</Popup>}
    </div>
  )
}

const edge = 6

function Popup({ name, children }: { readonly name: string; readonly children: ComponentChildren }): JSX.Element {
  const popup = useArrowKeys()

  // It is placed once, so that its controls stay where they are while the answers change.
  useLayoutEffect(() => {
    const element = popup.current!
    const [box, button] = [element.getBoundingClientRect(), element.parentElement!.getBoundingClientRect()]
    const left = Math.max(edge, Math.min(box.left, document.documentElement.clientWidth - box.width - edge))
    const top = Math.max(edge, Math.min(button.bottom + 2, innerHeight - box.height - edge))
    Object.assign(element.style, { left: `${left}px`, top: `${top}px` })
    listControls(element)[0]?.focus({ preventScroll: true })
  }, [])

  return (
    <div class="popup" role="dialog" aria-label={name} ref={popup}>
      {children}
    </div>
  )
}
