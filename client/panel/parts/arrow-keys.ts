/**
 * Makes a region one tab stop, as in the WAI-ARIA patterns for grids and toolbars. Arrow keys move to the next control
 * in their direction, and Home and End to the first and last. Tab returns to the control that had the focus last.
 */

import type { RefObject } from 'preact'
import { useLayoutEffect, useRef } from 'preact/hooks'

const directions: Readonly<Record<string, readonly [number, number]>> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
}

/** Returns the reference for the region's element. A region inside it, such as a menu, keeps its own controls. */
export function useArrowKeys<E extends HTMLElement = HTMLDivElement>(): RefObject<E | null> {
  const region = useRef<E>(null)
  const enabled = useRef<E>(null)

  useLayoutEffect(() => {
    const element = region.current
    if (!element) return
    if (enabled.current !== element) enable(element)
    enabled.current = element
    setTabStop(element)
  })

  return region
}

export const listControls = (region: HTMLElement): readonly HTMLElement[] =>
  [...region.querySelectorAll<HTMLElement>('button, input, select, summary')].filter(
    control => control.closest('[data-region]') === region,
  )

function setTabStop(region: HTMLElement, focused?: HTMLElement): void {
  const controls = listControls(region)
  const stop = focused ?? controls.find(control => control.getAttribute('tabindex') === '0') ?? controls[0]
  for (const control of controls) {
    const index = control === stop ? '0' : '-1'
    if (control.getAttribute('tabindex') !== index) control.setAttribute('tabindex', index)
  }
}

function enable(region: HTMLElement): void {
  region.dataset.region = ''
  const isOwn = (target: EventTarget | null): target is HTMLElement =>
    listControls(region).includes(target as HTMLElement)

  region.addEventListener('focusin', ({ target }) => isOwn(target) && setTabStop(region, target))
  region.addEventListener('keydown', event => {
    const { target, key } = event
    if (event.altKey || event.metaKey || !isOwn(target) || needsKey(target, key)) return

    const controls = listControls(region)
    const jumps: Readonly<Record<string, HTMLElement | undefined>> = { Home: controls[0], End: controls.at(-1) }
    const next = jumps[key] ?? findNearestControl(target, controls, key)
    if (!next) return
    event.preventDefault()
    next.focus()
  })
}

/** Up and down select in a list. Left and right move a slider, and move through a text until its end. */
function needsKey(control: HTMLElement, key: string): boolean {
  const isVertical = key === 'ArrowUp' || key === 'ArrowDown'
  if (control instanceof HTMLSelectElement) return isVertical
  if (!(control instanceof HTMLInputElement) || isVertical || control.inputMode === 'numeric') return false

  if (control.type === 'range' || !directions[key]) return true
  return key === 'ArrowLeft' ? control.selectionEnd !== 0 : control.selectionStart !== control.value.length
}

/** Sideways distance counts more than forward distance. */
function findNearestControl(from: HTMLElement, controls: readonly HTMLElement[], key: string): HTMLElement | undefined {
  const direction = directions[key]
  if (!direction) return undefined
  const origin = from.getBoundingClientRect()
  const isHorizontal = direction[0] !== 0

  let nearest: { readonly control: HTMLElement; readonly distance: number } | undefined
  for (const control of controls) {
    const box = control.getBoundingClientRect()
    const dx = box.x + box.width / 2 - origin.x - origin.width / 2
    const dy = box.y + box.height / 2 - origin.y - origin.height / 2
    const extent = isHorizontal ? box.width + origin.width : box.height + origin.height
    const gap = dx * direction[0] + dy * direction[1] - extent / 2
    if (gap < -2 || control === from || box.width === 0 || !control.checkVisibility()) continue

    // Below a wide control, each of the narrow ones is straight ahead.
    const sideways = isHorizontal ? Math.abs(dy) : Math.max(0, Math.abs(dx) - Math.max(box.width, origin.width) / 2)
    const distance = gap + 3 * sideways
    if (!nearest || distance < nearest.distance) nearest = { control, distance }
  }
  return nearest?.control
}
