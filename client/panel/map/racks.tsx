/** The racks of a datacenter, as a row each. */

import type { ComponentChildren, JSX } from 'preact'
import { unique } from '../../../server/src/core/collections/lists.ts'
import type {
  ClusterMapDatacenter,
  ClusterMapNode,
  ClusterMapRack,
} from '../../../server/src/core/reports/map/cluster-map.ts'
import { isTargetDown } from '../failure-targets.ts'
import { joinClasses } from '../parts/basics.tsx'
import { FaultMark, Icon } from '../parts/icons.tsx'
import { Menu } from '../parts/menu.tsx'
import { useView } from '../view.ts'
import { labelNodes, type MapLayout } from './map-layout.ts'
import { listMatches, NodeButton } from './node.tsx'
import type { NodeMarks } from './node-marks.ts'
import { offerFailure } from './offer-failure.ts'

interface TargetProps {
  readonly id: string
  readonly kind: string
  readonly label: string
  readonly children: ComponentChildren
}

/** A button that takes a rack, zone or datacenter down. */
export function TargetButton({ id, kind, label, children }: TargetProps): JSX.Element {
  const view = useView()
  const isDown = isTargetDown(view.state.lose, id)
  return (
    <button
      type="button"
      class={joinClasses('target', kind, isDown && 'down')}
      aria-label={label}
      aria-pressed={isDown}
      {...offerFailure(view, id, label)}
    >
      {children}
    </button>
  )
}

interface RacksProps {
  readonly datacenter: ClusterMapDatacenter
  readonly layout: MapLayout
  readonly marks: NodeMarks
}

export function Racks({ datacenter, layout, marks }: RacksProps): JSX.Element {
  const { style, labels } = labelNodes(datacenter, layout)
  const perRow = Math.max(...datacenter.racks.map(({ nodes }) => nodes.length))
  const letters = Math.max(0, ...[...labels.values()].map(({ length }) => length))
  return (
    <div class={`racks as-${style}`} style={{ '--per-row': perRow, '--letters': letters }}>
      {datacenter.racks.map(rack => {
        const isDown = rack.name !== '' && rack.nodes.every(({ name }) => marks.down.has(name))
        return (
          <div key={rack.name} class={joinClasses('rack', isDown && rack.nodes.length > 1 && 'down')}>
            <RackName datacenter={datacenter} rack={rack} />
            {style === 'bar' ? (
              <RackBar rack={rack} datacenter={datacenter.name} marks={marks} />
            ) : (
              <div class="nodes">
                {rack.nodes.map(node => (
                  <NodeButton key={node.name} node={node} style={style} label={labels.get(node.name)} marks={marks} />
                ))}
              </div>
            )}
          </div>
        )
      })}
    </div>
  )
}

/** The only rack is no failure of its own. A zone has a button wherever it has nodes. */
function RackName(props: { readonly datacenter: ClusterMapDatacenter; readonly rack: ClusterMapRack }): JSX.Element {
  const { datacenter, rack } = props
  const { name } = rack
  const canFail = name !== '' && datacenter.name !== '' && datacenter.racks.length > 1
  return (
    <div class="rack-head">
      {canFail && (
        <TargetButton
          id={`rack:${datacenter.name}/${name}`}
          kind="rack-name"
          label={`rack ${name} of ${datacenter.name}`}
        >
          {name}
        </TargetButton>
      )}
      {!canFail && name !== '' && <span class="rack-name">{name}</span>}
      {unique(rack.nodes.flatMap(({ zone }) => zone ?? [])).map(zone => (
        <TargetButton key={zone} id={`zone:${zone}`} kind="zone" label={`zone ${zone}`}>
          {zone === name ? 'zone' : zone}
        </TargetButton>
      ))}
    </div>
  )
}

/** More would push the bar out of its row. */
const maxCellsBesideBar = 5
const maxFaultyCells = 3

interface RackBarProps {
  readonly rack: ClusterMapRack
  readonly datacenter: string
  readonly marks: NodeMarks
}

/** The nodes that are down, faulty, found or numbered get a cell beside the bar. A click on the bar opens all cells. */
function RackBar({ rack, datacenter, marks }: RackBarProps): JSX.Element {
  const { query } = useView()
  const isDown = ({ name }: ClusterMapNode): boolean => marks.down.has(name) || marks.dead.has(name)
  const down = rack.nodes.filter(isDown)
  const upCount = rack.nodes.length - down.length

  const notable = [...listMatches(rack.nodes, query), ...rack.nodes.filter(({ name }) => marks.numbers.has(name))]
  const faulty = rack.nodes.filter(({ name }) => marks.faults.has(name))
  const singled = [...notable, ...(upCount > 0 ? down : []), ...(faulty.length > maxFaultyCells ? [] : faulty)]
  const cells = unique(singled).slice(0, maxCellsBesideBar)
  const isFaulty = faulty.some(node => !cells.includes(node))
  const showsDownCount = down.some(node => !cells.includes(node))
  const text = [upCount > 0 && `${upCount} up`, showsDownCount && `${down.length} down`].filter(Boolean).join(', ')
  const renderCell = (node: ClusterMapNode): JSX.Element => (
    <NodeButton key={node.name} node={node} style="cell" label={undefined} marks={marks} />
  )

  return (
    <div class="nodes">
      {cells.map(renderCell)}
      <Menu
        key="bar"
        name={`Nodes of ${rack.name} in ${datacenter}${isFaulty ? `, ${faulty.length} with a mistake` : ''}`}
        class={joinClasses('bar', isFaulty && 'faulty', showsDownCount && 'down')}
        label={[showsDownCount && <Icon key="icon" name="close" />, text, isFaulty && <FaultMark key="mark" />]}
      >
        {() => <div class="all-cells">{rack.nodes.map(renderCell)}</div>}
      </Menu>
    </div>
  )
}
