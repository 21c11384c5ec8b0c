/** The top row: the cluster, its keyspaces, the search, the consistency levels and the other commands. */

import type { JSX } from 'preact'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import { listMapNodes } from '../../../server/src/core/reports/map/map-nodes.ts'
import { listMatches } from '../map/node.tsx'
import { useArrowKeys } from '../parts/arrow-keys.ts'
import { Button } from '../parts/basics.tsx'
import { Icon } from '../parts/icons.tsx'
import { Menu } from '../parts/menu.tsx'
import { useView } from '../view.ts'
import { ClusterChoices, CommandMenu, nameCluster } from './command-menu.tsx'
import { KeyspaceTabs } from './keyspace-tabs.tsx'
import { LevelMenu } from './level-menu.tsx'

const maxNodesWithoutSearch = 24

export function Toolbar(): JSX.Element {
  const { map, clusters, isNarrow, isPrinted, query } = useView()
  const region = useArrowKeys()
  const showsName = !isNarrow || map.isMesh || isPrinted
  const name = nameCluster(map)

  // A search from a larger cluster still dims the map, so its field stays until it is cleared.
  const hasSearch = listMapNodes(map).length > maxNodesWithoutSearch || query !== ''
  return (
    <div class="toolbar" role="toolbar" aria-label="Cluster and keyspace" ref={region}>
      {showsName && clusters.length === 1 && map.title && <b class="cluster">{map.title}</b>}
      {showsName && clusters.length > 1 && (
        <Menu name="Clusters" class="cluster" label={[<b key="name">{name}</b>, <Icon key="icon" name="down" />]}>
          {close => <ClusterChoices close={close} />}
        </Menu>
      )}
      <KeyspaceTabs />
      {hasSearch && <Search />}
      <LevelMenu />
      <CommandMenu />
    </div>
  )
}

/** Marks the nodes whose name or address contains the text. Enter moves to the best match. */
function Search(): JSX.Element {
  const { map, query, select } = useView()
  const [isOpen, setOpen] = useState(false)
  const wrapper = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => wrapper.current!.querySelector('input')?.focus(), [isOpen])

  const matches = listMatches(listMapNodes(map), query)
  const toggle = (): void => {
    wrapper.current!.querySelector('button')!.focus()
    setOpen(!isOpen)
    select({ query: '' })
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key === 'Escape') toggle()
    if (event.key !== 'Enter') return

    // The same key would go on to press the node.
    event.preventDefault()
    const found = [...document.querySelectorAll<HTMLElement>('.node.found')]
    found.find(({ dataset }) => dataset.host === matches[0]?.name)?.focus()
  }

  return (
    <div class="search" ref={wrapper}>
      {isOpen && (
        <div class="search-field">
          <output class="quiet">{query && `${matches.length || 'none'} found`}</output>
          <input
            aria-label="Find a node or address on the map"
            placeholder="Find a node or address"
            spellcheck={false}
            onInput={({ currentTarget }) => select({ query: currentTarget.value.trim().toLowerCase() })}
            onKeyDown={onKeyDown}
          />
        </div>
      )}
      <Button look="icon" label="Find a node" isExpanded={isOpen} onClick={toggle}>
        <Icon name={isOpen ? 'close' : 'search'} />
      </Button>
    </div>
  )
}
