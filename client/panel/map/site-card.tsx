/** The card of a datacenter: its name, its steppers, its quorum and its racks. */

import type { JSX } from 'preact'
import { useRef } from 'preact/hooks'
import { pluralize } from '../../../server/src/core/format/text-format.ts'
import type { ClusterMapDatacenter } from '../../../server/src/core/reports/cluster-map.ts'
import { listSiteNodes } from '../../../server/src/core/reports/map-nodes.ts'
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

/** In pixels. A narrower card has no room for "3 replicas reachable, 2 needed". */
const minRoomyWidth = 260

interface SiteCardProps {
  readonly site: ClusterMapDatacenter
  readonly index: number
  readonly layout: MapLayout
  readonly marks: NodeMarks
}

export function SiteCard({ site, index, layout, marks }: SiteCardProps): JSX.Element {
  const view = useView()
  const { arrangement } = layout
  const isCompact = view.isNarrow && (arrangement === 'stack' || arrangement === 'grid')
  const factor = findCardFactor(view, site)
  const clients = describeClients(view, site)

  // Trying a size makes it a stated one, but its steppers must not move into the menu for that.
  const wasAssumed = useRef(false)
  wasAssumed.current = site.size?.source === 'assumed' || (wasAssumed.current && isTrying(view.state))
  const hasSizeRow = wasAssumed.current && !isCompact
  const hasMenu = !!site.size && (isCompact || (!hasSizeRow && site.size.source !== 'files'))

  const name = site.name || 'unknown datacenter'
  const label = `datacenter ${name}, ${pluralize(listSiteNodes(site).length, 'node')}`
  const classes = joinClasses(
    'site',
    clients.sign && view.answer?.banner.status !== 'AT RISK' && toneBySign[clients.sign],
    arrangement === 'pair' && index === 1 && 'mirrored',
    isCompact && 'compact',
    site.gateways.length > 0 && 'has-gateways',
  )

  return (
    <section class={classes} aria-label={`datacenter ${name}`} data-site={site.name} style={{ '--index': index }}>
      <div class="site-head">
        {site.name === '' ? (
          <b class="datacenter">{name}</b>
        ) : (
          <TargetButton id={`dc:${name}`} kind="datacenter" label={label}>
            <Icon name="power" />
            <span class="name">{name}</span>
          </TargetButton>
        )}
        {hasMenu && (
          <SiteMenu site={site} factor={isCompact ? factor : undefined} isBare={isCompact && arrangement === 'grid'} />
        )}
        {hasSizeRow && (
          <div class="sizes">
            <SizeSteppers site={site} />
          </div>
        )}
        {factor !== undefined && !isCompact && <FactorStepper site={factor} label="RF" />}
      </div>
      <Quorum site={site} clients={clients} isRoomy={layout.rackWidth > minRoomyWidth} />
      <Racks site={site} layout={layout} marks={marks} />
      {site.gateways.length > 0 && (
        <div class="gateways">
          {site.gateways.map(host => (
            <Gateway key={host} name={host} />
          ))}
        </div>
      )}
    </section>
  )
}

interface SiteMenuProps {
  readonly site: ClusterMapDatacenter
  /** Set if the card has no room for the RF. */
  readonly factor: string | undefined
  /** Shows only an arrow. */
  readonly isBare: boolean
}

function SiteMenu({ site, factor, isBare }: SiteMenuProps): JSX.Element {
  const view = useView()
  const hasFactor = factor !== undefined
  const rf = view.selected?.keyspace.settings?.factors.find(([name]) => name === factor)?.[1] ?? 0
  const text = `${hasFactor ? `RF ${rf}, ` : ''}${pluralize(site.size!.nodes, 'node')}`

  const sizes = ['nodes', 'racks'] as const
  const isTried =
    sizes.some(key => isTriedValue(view, key, site.name)) || (hasFactor && isTriedValue(view, 'rf', factor))
  const isAsked = sizes.some(key => isAskedValue(view, key, site.name))

  return (
    <Menu
      name={`Size of ${site.name}: ${text}`}
      class={joinClasses(
        'size-menu',
        site.size!.source === 'assumed' && 'assumed',
        isTried && 'tried',
        isAsked && 'asked',
      )}
      controls={hasFactor ? 'nodes racks replication' : 'nodes racks'}
      isIconOnly={isBare}
      label={[!isBare && text, <Icon key="icon" name="down" />]}
    >
      {() => (
        <div class="form">
          <SizeSteppers site={site} />
          {hasFactor && <FactorStepper site={factor} label="RF" />}
        </div>
      )}
    </Menu>
  )
}
