/**
 * The grammar of promises as one table: what may stand at each place of a sentence, and which place comes then. The
 * reader walks it, a misspelt word is compared with what it holds, and completion can offer it.
 */
import {
  countUnits,
  type Draft,
  duration,
  type Expectation,
  keyword,
  lasting,
  level,
  name,
  nameUnit,
  number,
  operation,
  type Place,
  type Step,
  unit,
  type Word,
} from './promise-steps.ts'

const useSteps: readonly Step[] = [
  { ...keyword(['at', 'with'], 'use'), offered: [] },
  operation,
  level,
  keyword(['from'], 'clients'),
  keyword(['survives', 'survive'], 'loss'),
  keyword(['stays', 'stay'], 'local'),
]

const lossSteps: readonly Step[] = [
  { ...keyword(['the', 'loss', 'of', 'losing'], 'loss'), offered: [] },
  keyword(['any'], 'number'),
  number,
  unit('name of a thing'),
]

/** A node or a datacenter at one end of a way. */
function endSteps(every: Place, named: Place, next: Place): readonly Step[] {
  const unitOfEnd = (words: readonly string[], of: 'datacenter' | 'node') =>
    keyword(words, named, draft => {
      draft.unit = of
    })
  return [
    keyword(['every', 'each', 'any'], every),
    unitOfEnd(['datacenter', 'dc'], 'datacenter'),
    unitOfEnd(['node'], 'node'),
    name('datacenter or node', next, (draft, called) =>
      draft.ends.push({ kind: 'one', unit: undefined, name: called }),
    ),
  ]
}

const everyDatacenter = (next: Place) =>
  keyword(['datacenter', 'datacenters', 'dc', 'dcs'], next, draft =>
    draft.ends.push({ kind: 'every', unit: 'datacenter' }),
  )
const everyNode = (next: Place) =>
  keyword(['node', 'nodes'], next, draft => draft.ends.push({ kind: 'every', unit: 'node' }))
const endNamed = (next: Place) =>
  name('thing of the unit', next, (draft, called) =>
    draft.ends.push({ kind: 'one', unit: draft.unit === 'node' ? 'node' : 'datacenter', name: called }),
  )
/** "every other": of what the first end is. */
const sameAsFirst = (draft: Draft) => {
  draft.ends.push({ kind: 'every', unit: draft.ends[0]?.unit ?? 'datacenter' })
}
const withoutWords = ['without', 'despite', 'after']

const someLoss = 'a number and node, rack, datacenter, tunnel or gateway, as in "any 1 rack"'
const aLoss = '"any 1" and node, rack, datacenter, tunnel or gateway, or one of them with its name'
const aUse = 'a consistency level, an operation, "from" and a datacenter, or "survives"'
const aDuration = 'a duration such as 6h or 7d'

export const grammar: { readonly [P in Place]: Expectation } = {
  promise: {
    expected: 'a keyspace and "survives", or "every datacenter reaches every other"',
    steps: [
      keyword(['every', 'each'], 'keyspace'),
      keyword(['keyspace'], 'name of a keyspace'),
      name('keyspace', 'use', (draft, called) => {
        draft.keyspace = called
      }),
    ],
  },
  keyspace: { expected: '"keyspace", as in "every keyspace"', steps: [keyword(['keyspace', 'keyspaces'], 'use')] },
  'name of a keyspace': {
    expected: 'the name of a keyspace',
    steps: [
      name('keyspace', 'use', (draft, called) => {
        draft.keyspace = called
      }),
    ],
  },
  use: { expected: aUse, steps: useSteps },
  clients: {
    expected: 'the name of a datacenter',
    steps: [
      { ...keyword(['datacenter', 'dc'], 'clients'), offered: [] },
      name('datacenter', 'after clients', (draft, called) => draft.from.push(called)),
    ],
  },
  'after clients': { expected: aUse, steps: [keyword(['and', ','], 'clients'), ...useSteps] },
  loss: { expected: aLoss, steps: lossSteps },
  number: { expected: someLoss, steps: [number, unit('after a loss', countUnits)] },
  unit: { expected: someLoss, steps: [unit('after a loss', countUnits)] },
  'name of a thing': { expected: 'its name', steps: [name('thing of the unit', 'after a thing', nameUnit)] },
  'after a thing': {
    expected: '"and", "for" and a duration, or nothing more',
    steps: [keyword(['and', ','], 'further thing'), keyword(['for'], 'duration')],
    mayEnd: true,
  },
  'further thing': { expected: aLoss, steps: [...lossSteps, name('thing of the unit', 'after a thing', nameUnit)] },
  'after a loss': {
    expected: '"and", "for" and a duration, or nothing more',
    steps: [keyword(['and', ','], 'loss'), keyword(['for'], 'duration')],
    mayEnd: true,
  },
  duration: { expected: aDuration, steps: [lasting('end')] },
  'first end': {
    expected: '"every datacenter", "every node", or the name of one',
    steps: endSteps('every end', 'name of an end', 'reaches'),
  },
  'every end': {
    expected: '"every datacenter" or "every node"',
    steps: [everyDatacenter('reaches'), everyNode('reaches')],
  },
  'name of an end': { expected: 'its name', steps: [endNamed('reaches')] },
  reaches: { expected: '"reaches"', steps: [keyword(['reaches', 'reach'], 'second end')] },
  'second end': {
    expected: '"every other", or the name of a datacenter or node',
    steps: endSteps('every other end', 'name of the second end', 'without'),
  },
  'every other end': {
    expected: '"every other", "every datacenter" or "every node"',
    steps: [keyword(['other'], 'every other'), everyDatacenter('without'), everyNode('without')],
  },
  'every other': {
    expected: '"without" and what is lost, or nothing more',
    steps: [everyDatacenter('without'), everyNode('without'), keyword(withoutWords, 'loss', sameAsFirst)],
    mayEnd: true,
  },
  'name of the second end': { expected: 'its name', steps: [endNamed('without')] },
  without: {
    expected: '"without" and what is lost, or nothing more',
    steps: [keyword(withoutWords, 'loss')],
    mayEnd: true,
  },
  local: { expected: '"local"', steps: [keyword(['local'], 'end')] },
  hints: { expected: '"hints of"', steps: [keyword(['hints'], 'hints of')] },
  'hints of': { expected: '"of", as in "hints of a 2h loss"', steps: [keyword(['of'], 'length of a loss')] },
  'length of a loss': {
    expected: aDuration,
    steps: [{ ...keyword(['a', 'an'], 'length of a loss'), offered: [] }, lasting('a loss')],
  },
  'a loss': { expected: '"loss of"', steps: [keyword(['loss', 'outage'], 'what is lost')] },
  'what is lost': {
    expected: '"of" and the name of a datacenter, or a node or rack with its name',
    steps: [
      keyword(['of'], 'what is lost'),
      unit('name of what is lost'),
      name('datacenter', 'delivered', (draft, called) => draft.named.push({ unit: 'datacenter', name: called })),
    ],
  },
  'name of what is lost': { expected: 'its name', steps: [name('thing of the unit', 'delivered', nameUnit)] },
  delivered: {
    expected: '"are delivered within"',
    steps: [{ ...keyword(['are', 'is'], 'delivered'), offered: ['are'] }, keyword(['delivered'], 'within')],
  },
  rebuilt: {
    expected: 'the name of a datacenter',
    steps: [
      { ...keyword(['datacenter', 'dc'], 'rebuilt'), offered: [] },
      name('datacenter', 'rebuilds', (draft, called) => draft.named.push({ unit: 'datacenter', name: called })),
    ],
  },
  rebuilds: { expected: '"rebuilds"', steps: [keyword(['rebuilds'], 'within')] },
  within: { expected: '"within"', steps: [keyword(['within', 'in'], 'time')] },
  time: {
    expected: aDuration,
    steps: [
      duration('end', (draft, millis) => {
        draft.withinMillis = millis
      }),
    ],
  },
  end: { expected: 'nothing more', steps: [], mayEnd: true },
}

/** The step that takes a word at a place; what it says is in the draft then. */
export function stepFor(place: Place, draft: Draft, word: Word): Step | undefined {
  return grammar[place].steps.find(step => step.take(draft, word))
}
