/** One tooltip for all elements with a `data-tip`. Unlike a `title`, it also opens on focus. */

const hoverDelay = 400
const gap = 6

export function enableTooltips(page: HTMLElement): void {
  const tooltip = Object.assign(document.createElement('div'), { className: 'tooltip', role: 'tooltip', hidden: true })
  document.body.append(tooltip)
  let timer: number | undefined

  const hide = (): void => {
    window.clearTimeout(timer)
    tooltip.hidden = true
  }
  const showFor = (target: EventTarget | null, delay: number): void => {
    hide()
    const owner = (target as Element).closest('[data-tip]')
    if (owner) timer = window.setTimeout(() => owner.isConnected && show(tooltip, owner), delay)
  }

  page.addEventListener('pointerover', ({ target }) => showFor(target, hoverDelay))
  page.addEventListener('focusin', ({ target }) => (target as Element).matches(':focus-visible') && showFor(target, 0))
  page.addEventListener('keydown', ({ key }) => key === 'Escape' && hide())
  for (const type of ['pointerleave', 'click', 'focusout']) page.addEventListener(type, hide)
}

function show(tooltip: HTMLElement, owner: Element): void {
  tooltip.textContent = owner.getAttribute('data-tip')!.replaceAll('`', '')
  Object.assign(tooltip.style, { left: '0', top: '0' })
  tooltip.hidden = false

  const [box, size] = [owner.getBoundingClientRect(), tooltip.getBoundingClientRect()]
  const left = Math.max(gap, Math.min(box.left, document.documentElement.clientWidth - size.width - gap))
  const fitsBelow = box.bottom + gap + size.height <= innerHeight
  const top = fitsBelow ? box.bottom + gap : Math.max(0, box.top - gap - size.height)
  Object.assign(tooltip.style, { left: `${left + scrollX}px`, top: `${top + scrollY}px` })
}
