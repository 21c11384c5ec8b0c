/** The controls that try other nodes, racks, RFs and levels. A value that cannot be changed is plain text. */
import type { ClusterMap, ClusterMapDatacenter } from '../../server/src/core/reports/cluster-map.ts'
import type { KeyspaceAnswer } from '../../server/src/core/reports/what-if/keyspace-answers.ts'
import type { LevelSetting } from '../../server/src/core/reports/what-if/keyspace-settings.ts'
import { inputLimits } from '../../server/src/core/source/limits.ts'
import { changeFactor, changeKeyspace, changeSite } from './change-values.ts'
import { createElement } from './create-element.ts'
import type { QuestionEvents } from './messages.ts'

interface NumberField {
  /** Also the field's `data-id`. */
  readonly name: string
  readonly label: string
  readonly value: number | undefined
  readonly min: number
  readonly max: number
  readonly isAssumed: boolean
  readonly set: ((value: number) => void) | false
}

/** Enter also confirms an assumed value. A redraw can hide a change from the browser, so a blur counts too. */
function renderNumber({ name, label, value, min, max, isAssumed, set }: NumberField): HTMLElement {
  const attributes = { class: `field${isAssumed ? ' guessed' : ''}`, 'data-id': `field ${name}` }
  if (!set)
    return createElement(
      'span',
      attributes,
      `${label} `,
      createElement('b', {}, String(value ?? '?')),
      isAssumed ? ' (assumed)' : '',
    )
  const commit = ({ target, type }: Event): void => {
    const input = target as HTMLInputElement
    const isSame = input.value === String(value) && (type === 'blur' || (type === 'keydown' && !isAssumed))
    if (input.value === '') input.value = String(value ?? '')
    else if (!isSame) {
      input.value = String(Math.max(min, Math.min(max, Math.round(Number(input.value)))))
      set(Number(input.value))
    }
  }
  const input = createElement('input', {
    type: 'number',
    value,
    min,
    max,
    placeholder: '?',
    'data-id': name,
    'aria-label': isAssumed ? `${name}, assumed` : name,
    onchange: commit,
    onblur: commit,
    onkeydown: event => (event as KeyboardEvent).key === 'Enter' && commit(event),
  })
  const confirm = {
    type: 'button',
    class: 'tag',
    'data-id': name,
    'aria-label': `${name}: ${value} is assumed. Confirm`,
    onclick: () => set(value!),
  }
  return createElement(
    'span',
    attributes,
    createElement('label', {}, `${label} `, input),
    isAssumed ? createElement('button', confirm, 'assumed · confirm') : undefined,
  )
}

function renderFactor(keyspace: KeyspaceAnswer, site: string, label: string, events: QuestionEvents): HTMLElement {
  const { factors, isAssumed, triedIn, isPerDatacenter } = keyspace.settings!
  return renderNumber({
    name: isPerDatacenter ? `RF in ${site}` : 'RF',
    label,
    value: factors.find(([name]) => name === site)?.[1] ?? 0,
    min: factors.some(([name, rf]) => name !== site && rf > 0) ? 0 : 1,
    max: 99,
    isAssumed,
    set:
      triedIn !== undefined &&
      events.host.kind !== 'saved' &&
      (rf => events.ask(changeFactor(events.getQuestion(), keyspace, site, rf))),
  })
}

export function renderSiteControls(
  { name, size }: ClusterMapDatacenter,
  keyspace: KeyspaceAnswer | undefined,
  events: QuestionEvents,
): HTMLElement | undefined {
  if (!size) return undefined
  const { nodes, racks, source, minNodes, assumedName } = size
  const site = { name: assumedName ?? name, nodes, racks, ...(assumedName && { isNameAssumed: true }) }
  const toSetter = (key: 'nodes' | 'racks'): NumberField['set'] =>
    source !== 'files' &&
    events.host.kind !== 'saved' &&
    (value => events.ask(changeSite(events.getQuestion(), site, { [key]: value })))
  const { max } = inputLimits.designNodes
  return createElement(
    'div',
    { class: 'controls' },
    renderNumber({
      name: `Nodes in ${name}`,
      label: 'Nodes',
      value: nodes,
      min: minNodes,
      max: Math.max(max, nodes),
      isAssumed: source === 'assumed',
      set: toSetter('nodes'),
    }),
    renderNumber({
      name: `Racks in ${name}`,
      label: 'Racks',
      value: racks,
      min: 1,
      max,
      isAssumed: false,
      set: toSetter('racks'),
    }),
    keyspace?.settings?.isPerDatacenter ? renderFactor(keyspace, name, 'RF', events) : undefined,
  )
}

function renderLevel(
  keyspace: KeyspaceAnswer,
  { kind, used, isAssumed, choices }: LevelSetting,
  events: QuestionEvents,
): HTMLElement {
  const label = kind === 'read' ? 'Read' : 'Write'
  const current = `${used.join(', ')}${isAssumed ? ' (assumed)' : ''}`
  if (events.host.kind === 'saved')
    return createElement('span', { class: 'field' }, `${label} `, createElement('b', {}, current))
  const options = [...(choices.some(level => level === current) ? [] : [current]), ...choices].map(value =>
    createElement('option', { value, 'data-id': value, selected: value === current }, value),
  )
  const onchange = ({ target }: Event): void => {
    const level = choices.find(other => other === (target as HTMLSelectElement).value)
    if (level) events.ask(changeKeyspace(events.getQuestion(), keyspace, { [kind]: level }))
  }
  const select = createElement(
    'select',
    { 'data-id': `${kind} level`, 'aria-label': `${label} level`, onchange },
    ...options,
  )
  return createElement('label', { class: `field${isAssumed ? ' guessed' : ''}` }, `${label} `, select)
}

/** An RF that belongs to no datacenter of the map, such as that of SimpleStrategy, stands beside the levels. */
export function renderKeyspaceControls(
  keyspace: KeyspaceAnswer,
  { sites }: ClusterMap,
  events: QuestionEvents,
): readonly HTMLElement[] {
  if (!keyspace.settings) return []
  const { factors, isPerDatacenter, levels, overlap } = keyspace.settings
  return [
    ...factors
      .filter(([site]) => !isPerDatacenter || !sites.some(({ name, size }) => name === site && size))
      .map(([site]) => renderFactor(keyspace, site, isPerDatacenter ? `RF in ${site}` : 'RF', events)),
    ...levels.map(level => renderLevel(keyspace, level, events)),
    createElement('span', { class: 'overlap quiet' }, overlap),
  ]
}

/** The new datacenter starts with three nodes and RF 3. */
export function renderAddSite(
  keyspace: KeyspaceAnswer,
  { sites }: ClusterMap,
  events: QuestionEvents,
): HTMLElement | undefined {
  if (events.host.kind === 'saved' || sites.every(({ size }) => !size || size.source === 'files' || size.assumedName))
    return undefined
  const onkeydown = (event: Event): void => {
    const input = event.target as HTMLInputElement
    const name = input.value.trim()
    input.setCustomValidity('')
    if ((event as KeyboardEvent).key !== 'Enter') return
    if (!/^[\w.-]+$/.test(name) || sites.some(site => site.name === name))
      input.setCustomValidity('Enter a new name, without spaces.')
    if (!input.reportValidity()) return
    input.value = ''
    const hasFactor = keyspace.settings?.isPerDatacenter && keyspace.settings.triedIn
    const question = hasFactor ? changeFactor(events.getQuestion(), keyspace, name, 3) : events.getQuestion()
    events.ask(changeSite(question, { name, nodes: 3 }, {}))
  }
  return createElement('input', {
    type: 'text',
    'data-id': 'add datacenter',
    placeholder: 'Add a datacenter',
    'aria-label': 'Add a datacenter: type its name and press Enter',
    title: 'Type its name and press Enter',
    spellcheck: 'false',
    onkeydown,
  })
}
