/**
 * Short names of hosts. Host names usually share a prefix or a domain, and a short name keeps the part that tells one
 * from the others. It is made of pieces of the name, with whole numbers, so it cannot be taken for another host.
 */

type Labels = readonly string[]

/** Longer names make a headline wrap. */
const maxLengthInSentence = 16

/** Returns the fullest labels of at most `maxLength` characters, or else the shortest ones, by name. */
export function abbreviateNodeNames(names: Labels, maxLength: number): ReadonlyMap<string, string> {
  const forms = listForms(names)
  const pieces = [...forms.filter(labels => readAsNames(labels, names)), forms.at(-1)!]
  const parts = keepDistinctParts(forms.at(-1)!)
  const isShorter = measure(parts) < measure(forms.at(-1)!) && measure(forms.at(-1)!) > maxPieceLength
  return chooseLabels(names, isShorter ? [...pieces, parts] : pieces, maxLength)
}

/** Up to this length, one piece of a name is easier to read than several. */
const maxPieceLength = 10

const measure = (labels: Labels): number => Math.max(...labels.map(({ length }) => length))

/** Leaves out the words that all names have: `seed…01` for `seed-frankfurt-01` beside `storage-frankfurt-01`. */
function keepDistinctParts(names: Labels): Labels {
  const partLists = names.map(splitName)
  const toWord = (part: string): string => part.replace(/[-._/:]$/, '')
  const isShared = (part: string): boolean =>
    !startsWithDigit(part) && partLists.every(parts => parts.some(other => toWord(other) === toWord(part)))

  const labels = partLists.map(parts => {
    const runs = parts
      .map(part => (isShared(part) ? '\n' : part))
      .join('')
      .split('\n')
    return runs.filter(Boolean).map(toWord).join('…')
  })
  return areDistinct(labels) && !labels.includes('') ? labels : names
}

/**
 * Returns labels that can stand in a sentence or a list. There, "With 12 down" would read as a count, and "With r1
 * down" as the rack of pod `shop-r1-sts-0`.
 */
export function shortenHostNames(names: Labels): ReadonlyMap<string, string> {
  const keepsSuffix = dropDomains(names).every(host => /\d$/.test(host))
  const forms = listForms(names, keepsSuffix).filter(labels => readAsNames(labels, names))
  return chooseLabels(names, forms, maxLengthInSentence)
}

/** A piece that starts with a digit, such as `1.0.13`, does not. */
const readAsNames = (labels: Labels, names: Labels): boolean =>
  labels.every((label, index) => label === names[index] || !startsWithDigit(label))

function chooseLabels(names: Labels, forms: readonly Labels[], maxLength: number): ReadonlyMap<string, string> {
  const labels = forms.find(form => form.every(({ length }) => length <= maxLength)) ?? forms.at(-1)!
  return new Map(names.map((name, index) => [name, labels[index]!]))
}

/**
 * Lists ever shorter labels that tell the names apart, such as `cass-lon-db5.example.com`, `cass-lon-db5`, `lon-db5`,
 * `db5` and `5`.
 */
function listForms(names: Labels, keepsSuffix = false): readonly Labels[] {
  const hosts = dropDomains(names)
  const stems = keepsSuffix ? hosts : dropSharedEnd(hosts)
  return [names, ...listTails(hosts), ...(stems === hosts ? listNumbers(hosts) : listTails(stems))]
}

/** Hosts with the same name keep the part of their domains that differs. */
function dropDomains(names: Labels): Labels {
  const hosts = names.map(name => name.replace(/(?<=.)\.[a-z].*/i, ''))
  return areDistinct(hosts) ? hosts : dropSharedEnd(names)
}

/** Splits a name after each separator: `db-1.lon` gives `db-`, `1.` and `lon`. */
const splitName = (name: string): Labels => name.split(/(?<=[-._/:])(?![-._/:])/)

const startsWithDigit = (text: string): boolean => /^\d/.test(text)

const areDistinct = (labels: Labels): boolean => new Set(labels).size === labels.length

/** Drops one leading part after the other, as long as the rests differ. */
function listTails(names: Labels): readonly Labels[] {
  const partLists = names.map(splitName)
  const tails = [names]
  for (let count = Math.max(...partLists.map(({ length }) => length)) - 1; count > 0; count--) {
    const labels = partLists.map(parts => parts.slice(-count).join(''))
    if (!areDistinct(labels)) break
    tails.push(labels)
  }
  return tails
}

/** Drops the last parts that all names have, from a word on. So `10.0.1.5` and `10.0.2.5` keep their 5. */
function dropSharedEnd(names: Labels): Labels {
  const partLists = names.map(splitName)
  const [first = [], second] = partLists
  const isShared = (count: number): boolean =>
    partLists.every(parts => parts.length > count && parts.at(-count) === first.at(-count))

  let dropped = 0
  for (let count = 1; second && isShared(count); count++) if (!startsWithDigit(first.at(-count)!)) dropped = count

  const stems = partLists.map(parts => parts.slice(0, -dropped).join('').slice(0, -1))
  return dropped > 0 && areDistinct(stems) && !stems.includes('') ? stems : names
}

/** `db14` is 14, if the names differ in nothing else. The end of a hexadecimal id, such as `i-0a1b14`, is no number. */
function listNumbers(names: Labels): readonly Labels[] {
  const numbers = names.map(name => /^[a-z]+(\d+)$/i.exec(splitName(name).at(-1)!)?.[1] ?? '')
  const prefixes = new Set(names.map((name, index) => name.slice(0, name.length - numbers[index]!.length)))
  return prefixes.size === 1 && !numbers.includes('') && !names[0]!.includes(':') ? [numbers] : []
}
