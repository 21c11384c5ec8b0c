/** The card of a datacenter: its name, its steppers, its quorum and its racks. */

import type { JSX } from 'preact'
import { useRef } from 'preact/hooks'
import { pluralize } from '../../../server/src/core/format/text-format.ts'
import type { ClusterMapDatacenter } from '../../../server/src/core/reports/map/cluster-map.ts'
import { listMapDatacenterNodes } from '../../../server/src/core/reports/map/map-nodes.ts'
import { joinClasses } from '../parts/basics.tsx'
import { Icon, toneBySign } from '../parts/icons.tsx'
import { Menu } from '../parts/menu.tsx'
import { isTrying } from '../session.ts'
import { FactorStepper, findCardFactor, isAskedValue, isTriedValue, SizeSteppers } from '../value-steppers.tsx'
import { useView } from '../view.ts'
import type { MapLayout } from './map-layout.ts'
import { Gateway } from './node.tsx'
import type { NodeMarks } from './node-marks.ts'
import { describeClients, Quorum } from './quorum.tsx'
import { Racks, TargetButton } from './racks.tsx'

/** In pixels. A narrower card has no room for "3 replicas reachable, 2 needed" and "clients". */
const minRoomyWidth = 320

interface DatacenterCardProps {
  readonly datacenter: ClusterMapDatacenter
  readonly index: number
  readonly layout: MapLayout
  readonly marks: NodeMarks
}

export function DatacenterCard({ datacenter, index, layout, marks }: DatacenterCardProps): JSX.Element {
  const view = useView()
  const { arrangement } = layout
  const isCompact = view.isNarrow && (arrangement === 'stack' || arrangement === 'grid')
  const factor = findCardFactor(view, datacenter)
  const clients = describeClients(view, datacenter)

  // Trying a size makes it a stated one, but its steppers must not move into the menu for that.
  const wasAssumed = useRef(false)
  wasAssumed.current = datacenter.size?.source === 'assumed' || (wasAssumed.current && isTrying(view.state))
  const hasSizeRow = wasAssumed.current && !isCompact
  const hasMenu = !!datacenter.size && (isCompact || (!hasSizeRow && datacenter.size.source !== 'files'))

  const name = datacenter.name || 'unknown datacenter'
  const label = `datacenter ${name}, ${pluralize(listMapDatacenterNodes(datacenter).length, 'node')}`
  const classes = joinClasses(
    'card',
    clients.sign && view.answer?.banner.status !== 'AT RISK' && toneBySign[clients.sign],
    arrangement === 'pair' && index === 1 && 'mirrored',
    isCompact && 'compact',
    datacenter.gateways.length > 0 && 'has-gateways',
  )

  return (
    <section
      class={classes}
      aria-label={`datacenter ${name}`}
      data-datacenter={datacenter.name}
      style={{ '--index': index }}
    >
      <div class="card-head">
        {datacenter.name === '' ? (
          <b class="datacenter">{name}</b>
        ) : (
          <TargetButton id={`dc:${name}`} kind="datacenter" label={label}>
            <Icon name="power" />
            <span>{name}</span>
          </TargetButton>
        )}
        {hasMenu && (
          <DatacenterMenu
            datacenter={datacenter}
            factor={isCompact ? factor : undefined}
            isBare={isCompact && arrangement === 'grid'}
          />
        )}
        {hasSizeRow && (
          <div class="sizes">
            <SizeSteppers datacenter={datacenter} />
          </div>
        )}
        {factor !== undefined && !isCompact && <FactorStepper datacenter={factor} label="RF" />}
      </div>
      <Quorum datacenter={datacenter} clients={clients} isRoomy={layout.headWidth > minRoomyWidth} />
      <Racks datacenter={datacenter} layout={layout} marks={marks} />
      {datacenter.gateways.length > 0 && (
        <div class="gateways">
          {datacenter.gateways.map(host => (
            <Gateway key={host} name={host} />
          ))}
        </div>
      )}
    </section>
  )
}

interface DatacenterMenuProps {
  readonly datacenter: ClusterMapDatacenter
  /** Set if the card has no room for the RF. */
  readonly factor: string | undefined
  /** Shows only an arrow. */
  readonly isBare: boolean
}

function DatacenterMenu({ datacenter, factor, isBare }: DatacenterMenuProps): JSX.Element {
  const view = useView()
  const hasFactor = factor !== undefined
  const rf = view.selected?.keyspace.settings?.factors.find(([name]) => name === factor)?.[1] ?? 0
  const text = `${hasFactor ? `RF ${rf}, ` : ''}${pluralize(datacenter.size!.nodes, 'node')}`

  if (!view.canTry)
    return <span class={joinClasses('size-text', datacenter.size!.source === 'assumed' && 'assumed')}>{text}</span>

  const sizes = ['nodes', 'racks'] as const
  const isTried =
    sizes.some(key => isTriedValue(view, key, datacenter.name)) || (hasFactor && isTriedValue(view, 'rf', factor))
  const isAsked = sizes.some(key => isAskedValue(view, key, datacenter.name))

  return (
    <Menu
      name={`Size of ${datacenter.name}: ${text}`}
      class={joinClasses(
        'size-menu',
        datacenter.size!.source === 'assumed' && 'assumed',
        isTried && 'tried',
        isAsked && 'asked',
      )}
      controls={hasFactor ? 'nodes racks replication' : 'nodes racks'}
      isIconOnly={isBare}
      label={[!isBare && text, <Icon key="icon" name="down" />]}
    >
      {() => (
        <div class="form">
          <SizeSteppers datacenter={datacenter} />
          {hasFactor && <FactorStepper datacenter={factor} label="RF" />}
        </div>
      )}
    </Menu>
  )
}
