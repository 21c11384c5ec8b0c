/**
 * Labels of the nodes on the map. Host names usually share a prefix or a domain, so a name that is too long for its box
 * keeps the part that tells it from the others.
 */

/** Splits a name before each separator: `db-1.lon` gives `db`, `-1` and `.lon`. */
const splitName = (name: string): readonly string[] => name.split(/(?=[-._/:])/)

/**
 * Returns a label of at most `maxLength` characters for each name. `datacenters` has the names of each datacenter or
 * rack. The part that all nodes share is dropped first, and then the part that the nodes of one of them share.
 */
export function abbreviateNodeNames(
  datacenters: readonly (readonly string[])[],
  maxLength: number,
): ReadonlyMap<string, string> {
  const fits = (labels: readonly string[]) => labels.every(label => label.length <= maxLength)
  const names = datacenters.flat()
  const labels =
    [names, dropSharedParts(names, maxLength)].find(fits) ??
    datacenters.flatMap(datacenterNames => {
      const datacenterLabels = fits(datacenterNames) ? datacenterNames : dropSharedParts(datacenterNames, maxLength)
      return datacenterLabels.map(label => cropAroundDifference(label, datacenterLabels, maxLength))
    })
  return new Map(names.map((name, index) => [name, labels[index]!]))
}

/**
 * Drops the leading and trailing parts that all names have. An ellipsis stands for the leading ones, unless only a
 * number is left. A suffix other than a domain stays if it fits, because the label `…r1` for pod `shop-dc1-r1-sts-0`
 * would read as its rack's name.
 */
function dropSharedParts(names: readonly string[], maxLength: number): readonly string[] {
  if (names.length < 2) return names
  const partLists = names.map(splitName)
  const minLength = partLists.reduce((min, { length }) => Math.min(min, length), Number.POSITIVE_INFINITY)
  const isShared = (index: number) => partLists.every(parts => parts.at(index) === partLists[0]!.at(index))
  let [leading, trailing] = [0, 0]
  while (leading < minLength - 1 && isShared(leading)) leading++
  while (leading + trailing < minLength - 1 && isShared(-1 - trailing)) trailing++
  const buildLabels = (droppedCount: number) =>
    partLists.map(parts => {
      const rest = parts.slice(leading, parts.length - droppedCount).join('')
      if (leading === 0) return rest
      return [...rest.slice(1)].every(digit => digit >= '0' && digit <= '9') ? rest.slice(1) : `…${rest.slice(1)}`
    })
  const withSuffix = buildLabels(0)
  const keepsSuffix = withSuffix.every(label => label.length <= maxLength && !label.includes('.'))
  return keepsSuffix ? withSuffix : buildLabels(trailing)
}

/** Crops a label so that it ends with the part in which it differs from the most similar other label. */
function cropAroundDifference(label: string, labels: readonly string[], maxLength: number): string {
  if (label.length <= maxLength) return label
  let difference = labels.length === 1 ? Math.max(0, label.search(/\.|.$/) - 1) : 0
  for (const other of labels)
    while (other !== label && difference < label.length && other.startsWith(label.slice(0, difference + 1)))
      difference++
  const partLength = splitName(label.slice(difference))[0]!.length
  const end = difference + Math.min(partLength, maxLength - 1)
  return end < maxLength ? `${label.slice(0, maxLength - 1)}…` : `…${label.slice(end - maxLength + 1, end)}`
}
