/**
 * The grammar of assertions as a state machine: the tokens that each state accepts, and the state that follows.
 *
 * The same table drives the parser, the suggestions for misspelled words, and completion.
 */
import {
  type AssertionDraft,
  type AssertionToken,
  acceptCount,
  acceptDuration,
  acceptKeyword,
  acceptLevel,
  acceptName,
  acceptOperation,
  acceptOutageDuration,
  acceptUnit,
  addCountedFailure,
  addNamedFailure,
  type GrammarState,
  type GrammarTransition,
  type StateDefinition,
} from './assertion-transitions.ts'

const requestTransitions: readonly GrammarTransition[] = [
  { ...acceptKeyword(['at', 'with'], 'use'), completions: [] },
  acceptOperation,
  acceptLevel,
  acceptKeyword(['from'], 'clients'),
  acceptKeyword(['survives', 'survive'], 'loss'),
  acceptKeyword(['stays', 'stay'], 'local'),
]

const failureTransitions: readonly GrammarTransition[] = [
  { ...acceptKeyword(['the', 'loss', 'of', 'losing'], 'loss'), completions: [] },
  acceptKeyword(['any'], 'number'),
  acceptCount,
  acceptUnit('name of a thing'),
]

/** Creates the transitions for a node or datacenter on one side of a reachability assertion. */
function createEndpointTransitions(
  everyState: GrammarState,
  nameState: GrammarState,
  next: GrammarState,
): readonly GrammarTransition[] {
  const endpointUnit = (keywords: readonly string[], unit: 'datacenter' | 'node') =>
    acceptKeyword(keywords, nameState, draft => {
      draft.unit = unit
    })
  return [
    acceptKeyword(['every', 'each', 'any'], everyState),
    endpointUnit(['datacenter', 'dc'], 'datacenter'),
    endpointUnit(['node'], 'node'),
    acceptName('datacenter or node', next, (draft, name) =>
      draft.endpoints.push({ kind: 'one', unit: undefined, name }),
    ),
  ]
}

const everyDatacenter = (next: GrammarState) =>
  acceptKeyword(['datacenter', 'datacenters', 'dc', 'dcs'], next, draft =>
    draft.endpoints.push({ kind: 'every', unit: 'datacenter' }),
  )
const everyNode = (next: GrammarState) =>
  acceptKeyword(['node', 'nodes'], next, draft => draft.endpoints.push({ kind: 'every', unit: 'node' }))
const namedEndpoint = (next: GrammarState) =>
  acceptName('thing of the unit', next, (draft, name) =>
    draft.endpoints.push({ kind: 'one', unit: draft.unit === 'node' ? 'node' : 'datacenter', name }),
  )
/** Handles "every other", which has the same unit as the first side. */
const addEveryOther = (draft: AssertionDraft) => {
  draft.endpoints.push({ kind: 'every', unit: draft.endpoints[0]?.unit ?? 'datacenter' })
}
const withoutKeywords = ['without', 'despite', 'after']

const expectedCount = 'a number followed by node, rack, datacenter, tunnel or gateway, as in "any 1 rack"'
const expectedFailure = 'a failure such as "any 1 rack" or "node db1", of a node, rack, datacenter, tunnel or gateway'
const expectedRequest = 'a consistency level, an operation, "from" followed by a datacenter, or "survives"'
const expectedDuration = 'a duration such as 6h or 7d'

export const assertionGrammar: { readonly [P in GrammarState]: StateDefinition } = {
  promise: {
    expected: 'a keyspace followed by "survives", or "every datacenter reaches every other"',
    transitions: [
      acceptKeyword(['every', 'each'], 'keyspace'),
      acceptKeyword(['keyspace'], 'name of a keyspace'),
      acceptName('keyspace', 'use', (draft, name) => {
        draft.keyspace = name
      }),
    ],
  },
  keyspace: {
    expected: '"keyspace", as in "every keyspace"',
    transitions: [acceptKeyword(['keyspace', 'keyspaces'], 'use')],
  },
  'name of a keyspace': {
    expected: 'a keyspace name',
    transitions: [
      acceptName('keyspace', 'use', (draft, name) => {
        draft.keyspace = name
      }),
    ],
  },
  use: { expected: expectedRequest, transitions: requestTransitions },
  clients: {
    expected: 'a datacenter name',
    transitions: [
      { ...acceptKeyword(['datacenter', 'dc'], 'clients'), completions: [] },
      acceptName('datacenter', 'after clients', (draft, name) => draft.clientDatacenters.push(name)),
    ],
  },
  'after clients': {
    expected: expectedRequest,
    transitions: [acceptKeyword(['and', ','], 'clients'), ...requestTransitions],
  },
  loss: { expected: expectedFailure, transitions: failureTransitions },
  number: { expected: expectedCount, transitions: [acceptCount, acceptUnit('after a loss', addCountedFailure)] },
  unit: { expected: expectedCount, transitions: [acceptUnit('after a loss', addCountedFailure)] },
  'name of a thing': {
    expected: 'a name',
    transitions: [acceptName('thing of the unit', 'after a thing', addNamedFailure)],
  },
  'after a thing': {
    expected: '"and", "for" followed by a duration, or the end of the assertion',
    transitions: [acceptKeyword(['and', ','], 'further thing'), acceptKeyword(['for'], 'duration')],
    isFinal: true,
  },
  'further thing': {
    expected: expectedFailure,
    transitions: [...failureTransitions, acceptName('thing of the unit', 'after a thing', addNamedFailure)],
  },
  'after a loss': {
    expected: '"and", "for" followed by a duration, or the end of the assertion',
    transitions: [acceptKeyword(['and', ','], 'loss'), acceptKeyword(['for'], 'duration')],
    isFinal: true,
  },
  duration: { expected: expectedDuration, transitions: [acceptOutageDuration('end')] },
  'first end': {
    expected: '"every datacenter", "every node", or the name of a datacenter or node',
    transitions: createEndpointTransitions('every end', 'name of an end', 'reaches'),
  },
  'every end': {
    expected: '"every datacenter" or "every node"',
    transitions: [everyDatacenter('reaches'), everyNode('reaches')],
  },
  'name of an end': { expected: 'a name', transitions: [namedEndpoint('reaches')] },
  reaches: { expected: '"reaches"', transitions: [acceptKeyword(['reaches', 'reach'], 'second end')] },
  'second end': {
    expected: '"every other", or the name of a datacenter or node',
    transitions: createEndpointTransitions('every other end', 'name of the second end', 'without'),
  },
  'every other end': {
    expected: '"every other", "every datacenter" or "every node"',
    transitions: [acceptKeyword(['other'], 'every other'), everyDatacenter('without'), everyNode('without')],
  },
  'every other': {
    expected: '"without" followed by a failure, or the end of the assertion',
    transitions: [
      everyDatacenter('without'),
      everyNode('without'),
      acceptKeyword(withoutKeywords, 'loss', addEveryOther),
    ],
    isFinal: true,
  },
  'name of the second end': { expected: 'a name', transitions: [namedEndpoint('without')] },
  without: {
    expected: '"without" followed by a failure, or the end of the assertion',
    transitions: [acceptKeyword(withoutKeywords, 'loss')],
    isFinal: true,
  },
  local: { expected: '"local"', transitions: [acceptKeyword(['local'], 'end')] },
  hints: { expected: '"hints of"', transitions: [acceptKeyword(['hints'], 'hints of')] },
  'hints of': {
    expected: '"of", as in "hints of a 2h loss"',
    transitions: [acceptKeyword(['of'], 'length of a loss')],
  },
  'length of a loss': {
    expected: expectedDuration,
    transitions: [
      { ...acceptKeyword(['a', 'an'], 'length of a loss'), completions: [] },
      acceptOutageDuration('a loss'),
    ],
  },
  'a loss': { expected: '"loss of"', transitions: [acceptKeyword(['loss', 'outage'], 'what is lost')] },
  'what is lost': {
    expected: '"of" followed by a datacenter name, or by "node" or "rack" and a name',
    transitions: [
      acceptKeyword(['of'], 'what is lost'),
      acceptUnit('name of what is lost'),
      acceptName('datacenter', 'delivered', (draft, name) => draft.named.push({ unit: 'datacenter', name })),
    ],
  },
  'name of what is lost': {
    expected: 'a name',
    transitions: [acceptName('thing of the unit', 'delivered', addNamedFailure)],
  },
  delivered: {
    expected: '"are delivered within"',
    transitions: [
      { ...acceptKeyword(['are', 'is'], 'delivered'), completions: ['are'] },
      acceptKeyword(['delivered'], 'within'),
    ],
  },
  rebuilt: {
    expected: 'a datacenter name',
    transitions: [
      { ...acceptKeyword(['datacenter', 'dc'], 'rebuilt'), completions: [] },
      acceptName('datacenter', 'rebuilds', (draft, name) => draft.named.push({ unit: 'datacenter', name })),
    ],
  },
  rebuilds: { expected: '"rebuilds"', transitions: [acceptKeyword(['rebuilds'], 'within')] },
  within: { expected: '"within"', transitions: [acceptKeyword(['within', 'in'], 'time')] },
  time: {
    expected: expectedDuration,
    transitions: [
      acceptDuration('end', (draft, millis) => {
        draft.withinMillis = millis
      }),
    ],
  },
  end: { expected: 'the end of the assertion', transitions: [], isFinal: true },
}

/** Finds the transition that accepts a token in a state, and records the token in the draft. */
export function applyTransition(
  state: GrammarState,
  draft: AssertionDraft,
  token: AssertionToken,
): GrammarTransition | undefined {
  return assertionGrammar[state].transitions.find(transition => transition.accept(draft, token))
}
