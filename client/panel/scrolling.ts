/** Scrolls the page so that the control in use stays under the pointer, and so that what is new is in view. */

import type { RefObject } from 'preact'
import { useLayoutEffect, useRef } from 'preact/hooks'

export interface ScrollKeeper {
  keepControlInPlace(): void
  revealFailure(): void
}

export function createScrollKeeper(page: HTMLElement): ScrollKeeper {
  let held: { readonly control: Element; readonly top: number } | undefined
  const measure = (control: Element): number => control.getBoundingClientRect().top + scrollY

  // The toolbar and the verdict stick to the top, so their place on the page says nothing.
  const hold = ({ target }: Event): void => {
    const control = (target as Element).closest('button, input')
    held = control && !control.closest('.top') ? { control, top: measure(control) } : undefined
  }
  page.addEventListener('click', hold, true)
  window.addEventListener('resize', () => {
    held = undefined
  })

  return {
    keepControlInPlace() {
      if (!held?.control.isConnected) return
      const top = measure(held.control)
      const shift = Math.round(top - held.top)
      held = { ...held, top }
      if (shift === 0) return

      // A page that fits the window could not scroll, so it gets the missing room at its end.
      const wanted = Math.max(0, scrollY + shift)
      page.style.minHeight = wanted > 0 ? `calc(100vh + ${wanted}px)` : ''
      scrollTo(scrollX, wanted)
    },
    revealFailure() {
      held = undefined
      page.style.minHeight = ''
      page.querySelector('.map :is(.node.down, .tunnel-mark, .fault-mark)')?.scrollIntoView({ block: 'nearest' })
    },
  }
}

/**
 * Returns a function that brings a region into view once it has been drawn again. Until it `isComplete`, each further
 * drawing does so too.
 */
export function useReveal(region: RefObject<HTMLElement | null>, isComplete = true): () => void {
  const isDue = useRef(false)
  useLayoutEffect(() => {
    if (isDue.current) region.current?.scrollIntoView({ block: 'nearest' })
    if (isComplete) isDue.current = false
  })
  return () => {
    isDue.current = true
  }
}
