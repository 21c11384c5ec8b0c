/** Finds `rack` lines that may have been copied, by comparing each datacenter with one that is finished. */

import { groupBy } from '../../../collections/group-by.ts'
import { keepBest, unique } from '../../../collections/lists.ts'
import type { Cluster } from '../../../model/cluster/cluster.ts'
import { splitHostName } from '../../../model/mesh/host-labels.ts'
import { compareNaturally } from '../../../strings/compare-strings.ts'
import { findNameIn, getWantedDatacenters } from './place-names.ts'
import { areOrdered, findBlock, type Place, type StaleLocation, suspect } from './places.ts'

type Site = readonly Place[]

interface Progress {
  /** The `dc` lines that are suspected. The places have their expected values. */
  readonly moves: readonly StaleLocation[]
  /** Other lines show that the user is still editing copies. */
  readonly isUnfinished: boolean
}

export function listStaleRacks(
  cluster: Cluster,
  places: readonly Place[],
  progress: Progress,
): readonly StaleLocation[] {
  const wanted = getWantedDatacenters(cluster)
  const sites = [...groupBy(places, ({ dc }) => dc).values()]
  const isSure = progress.moves.every(({ evidence }) => evidence)
  const models = keepBest(sites.filter(isEven), site => listRacks(site).length).filter(
    site => listRacks(site).length > 1,
  )

  return sites.flatMap(site => {
    if (models.includes(site)) return []
    const [model] = keepBest(models, ({ length }) => length === site.length)
    const hasFewerRacks = model?.length === site.length && !isEven(site)

    // A name such as `porto-a` in faro was copied too, and its letter says nothing.
    const isForeign = ({ rack, dc }: Place) => (findNameIn(rack, [...wanted.keys()]) ?? dc) !== dc
    const hasOwnNames = unique(site.map(({ rack }) => splitRack(rack).stem)).length === 1 && !site.some(isForeign)
    const lines = model && (compareSubnets(site, model) ?? compareOrder(site, model))
    if (lines) return isSure && hasOwnNames ? lines : lines.map(line => ({ ...line, evidence: undefined }))

    const isOpen = progress.isUnfinished || hasFewerRacks || skipsNumber(site)
    return isOpen ? spreadOut(site, wanted.get(site[0]!.dc) || 3) : []
  })
}

/** Splits `us-east-1a` into `us-east-1` and `a`. Datacenters may differ in the stem of their racks. */
function splitRack(rack: string): { readonly stem: string; readonly mark: string } {
  const start = Math.max(0, rack.toLowerCase().lastIndexOf(splitHostName(rack).at(-1) ?? ''))
  return { stem: rack.slice(0, start), mark: rack.slice(start) }
}

const getMark = ({ rack }: Place): string => splitRack(rack).mark
const listRacks = (site: Site): readonly string[] => unique(site.map(({ rack }) => rack))

const isEven = (site: Site): boolean =>
  unique([...groupBy(site, ({ rack }) => rack).values()].map(({ length }) => length)).length === 1

const suspectRack = (place: Place, mark: string, evidence?: string): readonly StaleLocation[] =>
  suspect(place, 'rack', splitRack(place.rack).stem + mark, evidence)

/** The model has a subnet for each rack, and the subnets of the site have the same numbers, or are as many. */
function compareSubnets(site: Site, model: Site): readonly StaleLocation[] | undefined {
  const groupBySubnet = (places: Site) =>
    [...groupBy(places, place => findBlock(place, 'subnet'))]
      .flatMap(([subnet, members]) => (subnet === undefined ? [] : { subnet, members }))
      .sort((a, b) => compareNaturally(a.subnet, b.subnet))
  const [own, theirs] = [groupBySubnet(site), groupBySubnet(model)]
  const racks = theirs.flatMap(({ members }) => listRacks(members))
  if (theirs.length < 2 || racks.length !== theirs.length || unique(racks).length < racks.length) return undefined

  const getNumber = (subnet: string) => subnet.split('.')[2]
  const pairs = own.map(({ subnet, members }, index) => ({
    members,
    twin:
      own.length === theirs.length
        ? theirs[index]
        : theirs.find(other => getNumber(other.subnet) === getNumber(subnet)),
  }))
  // Hosts that all share one subnet follow another plan.
  const isPlanned = own.length === theirs.length || site.some(({ address }) => !address)
  if (!isPlanned || pairs.some(({ twin }) => !twin)) return undefined

  const lines = pairs.flatMap(({ members, twin }) => {
    const mark = getMark(twin!.members[0]!)
    return members.flatMap(place =>
      getMark(place) !== mark && isRepeated(place, site, model) ? suspectRack(place, mark, 'its subnet points') : [],
    )
  })
  return lines.length > 0 ? lines : undefined
}

/** A copied rack is that of the first host, or of another host of its site. */
const isRepeated = (place: Place, site: Site, model: Site): boolean =>
  place.rack === model[0]!.rack || site.some(other => other !== place && other.rack === place.rack)

/** The hosts of the site have the racks of those of the model, in order, apart from some that repeat an earlier one. */
function compareOrder(site: Site, model: Site): readonly StaleLocation[] | undefined {
  const marks = unique(model.map(getMark))
  const isCyclic = model.every((place, index) => getMark(place) === marks[index % marks.length])
  const isAsLarge = site.length === model.length
  if ((!isAsLarge && !isCyclic) || !areOrdered([...site, ...model])) return undefined

  const strays = site.flatMap((place, index) => {
    const mark = isAsLarge ? getMark(model[index]!) : marks[index % marks.length]!
    const isCopied = getMark(place) === marks[0] || place.rack === site[index - 1]?.rack
    return getMark(place) === mark ? [] : { place, mark, isCopied }
  })
  if (strays.length === 0 || !strays.every(({ isCopied }) => isCopied)) return undefined

  // Nobody names two racks r1 and r3, but r1, r2 and r1 may be the truth.
  const present = marks.map(mark => site.some(place => getMark(place) === mark))
  const isGap = (index: number) => !present[index] && present.indexOf(true) < index && index < present.lastIndexOf(true)
  const lines = strays.flatMap(({ place, mark }) =>
    suspectRack(place, mark, isGap(marks.indexOf(mark)) ? `the racks of ${model[0]!.dc} point` : undefined),
  )
  return isAsLarge || lines.some(({ evidence }) => evidence) ? lines : undefined
}

/** Checks for uneven racks such as r1, r1 and r3. */
function skipsNumber(site: Site): boolean {
  const toNumber = (mark: string) => (mark.length === 1 ? Number.parseInt(mark, 36) : Number(mark))
  const numbers = unique(site.map(place => toNumber(getMark(place))))
  return !isEven(site) && Math.max(...numbers) - Math.min(...numbers) === numbers.length
}

/** Gives made-up racks to hosts that repeat one, until the site has this many. */
function spreadOut(site: Site, count: number): readonly StaleLocation[] {
  const repeating = [...groupBy(site, ({ rack }) => rack).values()].flatMap(members => members.slice(1))
  const lacking = Math.max(0, count - listRacks(site).length)
  return repeating.slice(0, lacking).flatMap((place, index) => suspect(place, 'rack', `${place.rack}-${index}`))
}
