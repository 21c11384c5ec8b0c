/**
 * The grammar of assertions as a state machine: the tokens that each state accepts, and the state that follows.
 *
 * The same table drives the parser, the suggestions for misspelled words, and completion.
 */
import {
  type AssertionDraft,
  type AssertionGrammarState,
  type AssertionStateDefinition,
  type AssertionToken,
  type AssertionTransition,
  acceptAssertionDuration,
  acceptFailureUnit,
  addCountedFailureToAssertion,
  addNamedFailureToAssertion,
  assertedCountTransition,
  assertedLevelTransition,
  assertedOperationTransition,
  createKeywordTransition,
  createNameTransition,
  createOutageDurationTransition,
} from './assertion-transitions.ts'

const requestTransitions: readonly AssertionTransition[] = [
  { ...createKeywordTransition(['at', 'with'], 'use'), completions: [] },
  assertedOperationTransition,
  assertedLevelTransition,
  createKeywordTransition(['from'], 'clients'),
  createKeywordTransition(['survives', 'survive'], 'loss'),
  createKeywordTransition(['stays', 'stay'], 'local'),
]

const isKeyword = createKeywordTransition(['is', 'are'], 'stored')
/** Where a keyspace is stored does not depend on any request. */
const residencyTransition: AssertionTransition = {
  ...isKeyword,
  accept: (draft, token) =>
    !draft.operation && !draft.level && draft.clientDatacenters.length === 0 && isKeyword.accept(draft, token),
}

const failureTransitions: readonly AssertionTransition[] = [
  { ...createKeywordTransition(['the', 'loss', 'of', 'losing'], 'loss'), completions: [] },
  createKeywordTransition(['any'], 'number'),
  assertedCountTransition,
  acceptFailureUnit('name of a thing'),
]

/** Creates the transitions for a node or datacenter on one side of a reachability assertion. */
function createEndpointTransitions(
  everyState: AssertionGrammarState,
  nameState: AssertionGrammarState,
  next: AssertionGrammarState,
): readonly AssertionTransition[] {
  const endpointUnit = (keywords: readonly string[], unit: 'datacenter' | 'node') =>
    createKeywordTransition(keywords, nameState, draft => {
      draft.unit = unit
    })
  return [
    createKeywordTransition(['every', 'each', 'any'], everyState),
    endpointUnit(['datacenter', 'dc'], 'datacenter'),
    endpointUnit(['node'], 'node'),
    createNameTransition('datacenter or node', next, (draft, name) =>
      draft.endpoints.push({ kind: 'one', unit: undefined, name }),
    ),
  ]
}

const everyDatacenter = (next: AssertionGrammarState) =>
  createKeywordTransition(['datacenter', 'datacenters', 'dc', 'dcs'], next, draft =>
    draft.endpoints.push({ kind: 'every', unit: 'datacenter' }),
  )
const everyNode = (next: AssertionGrammarState) =>
  createKeywordTransition(['node', 'nodes'], next, draft => draft.endpoints.push({ kind: 'every', unit: 'node' }))
const namedEndpoint = (next: AssertionGrammarState) =>
  createNameTransition('thing of the unit', next, (draft, name) =>
    draft.endpoints.push({ kind: 'one', unit: draft.unit === 'node' ? 'node' : 'datacenter', name }),
  )
/** Handles "every other", which has the same unit as the first side. */
const addEveryOther = (draft: AssertionDraft) => {
  draft.endpoints.push({ kind: 'every', unit: draft.endpoints[0]?.unit ?? 'datacenter' })
}
const withoutKeywords = ['without', 'despite', 'after']

const expectedCount = 'a number followed by node, rack, zone, datacenter, link, tunnel or gateway, as in "any 1 rack"'
const expectedFailure =
  'a failure such as "any 1 rack" or "node db1", of a node, rack, zone, datacenter, link, tunnel or gateway'
const expectedRequest = 'a consistency level, an operation, "from" followed by a datacenter, or "survives"'
const expectedDuration = 'a duration such as 6h or 7d'

export const assertionGrammar: { readonly [P in AssertionGrammarState]: AssertionStateDefinition } = {
  survival: {
    expected: 'a keyspace followed by "survives", or "every datacenter reaches every other"',
    transitions: [
      createKeywordTransition(['every', 'each'], 'keyspace'),
      createKeywordTransition(['keyspace'], 'name of a keyspace'),
      createNameTransition('keyspace', 'use', (draft, name) => {
        draft.keyspace = name
      }),
    ],
  },
  keyspace: {
    expected: '"keyspace", as in "every keyspace"',
    transitions: [createKeywordTransition(['keyspace', 'keyspaces'], 'use')],
  },
  'name of a keyspace': {
    expected: 'a keyspace name',
    transitions: [
      createNameTransition('keyspace', 'use', (draft, name) => {
        draft.keyspace = name
      }),
    ],
  },
  use: { expected: expectedRequest, transitions: [...requestTransitions, residencyTransition] },
  clients: {
    expected: 'a datacenter name',
    transitions: [
      { ...createKeywordTransition(['datacenter', 'dc'], 'clients'), completions: [] },
      createNameTransition('datacenter', 'after clients', (draft, name) => draft.clientDatacenters.push(name)),
    ],
  },
  'after clients': {
    expected: expectedRequest,
    transitions: [createKeywordTransition(['and', ','], 'clients'), ...requestTransitions],
  },
  loss: { expected: expectedFailure, transitions: failureTransitions },
  number: {
    expected: expectedCount,
    transitions: [assertedCountTransition, acceptFailureUnit('after a loss', addCountedFailureToAssertion)],
  },
  unit: { expected: expectedCount, transitions: [acceptFailureUnit('after a loss', addCountedFailureToAssertion)] },
  'name of a thing': {
    expected: 'a name',
    transitions: [createNameTransition('thing of the unit', 'after a thing', addNamedFailureToAssertion)],
  },
  'after a thing': {
    expected: '"and", "for" followed by a duration, or the end of the assertion',
    transitions: [createKeywordTransition(['and', ','], 'further thing'), createKeywordTransition(['for'], 'duration')],
    isFinal: true,
  },
  'further thing': {
    expected: expectedFailure,
    transitions: [
      ...failureTransitions,
      createNameTransition('thing of the unit', 'after a thing', addNamedFailureToAssertion),
    ],
  },
  'after a loss': {
    expected: '"and", "for" followed by a duration, or the end of the assertion',
    transitions: [createKeywordTransition(['and', ','], 'loss'), createKeywordTransition(['for'], 'duration')],
    isFinal: true,
  },
  duration: { expected: expectedDuration, transitions: [createOutageDurationTransition('end')] },
  'first end': {
    expected: '"every datacenter", "every node", or the name of a datacenter or node',
    transitions: createEndpointTransitions('every end', 'name of an end', 'reaches'),
  },
  'every end': {
    expected: '"every datacenter" or "every node"',
    transitions: [everyDatacenter('reaches'), everyNode('reaches')],
  },
  'name of an end': { expected: 'a name', transitions: [namedEndpoint('reaches')] },
  reaches: { expected: '"reaches"', transitions: [createKeywordTransition(['reaches', 'reach'], 'second end')] },
  'second end': {
    expected: '"every other", or the name of a datacenter or node',
    transitions: createEndpointTransitions('every other end', 'name of the second end', 'without'),
  },
  'every other end': {
    expected: '"every other", "every datacenter" or "every node"',
    transitions: [createKeywordTransition(['other'], 'every other'), everyDatacenter('without'), everyNode('without')],
  },
  'every other': {
    expected: '"without" followed by a failure, or the end of the assertion',
    transitions: [
      everyDatacenter('without'),
      everyNode('without'),
      createKeywordTransition(withoutKeywords, 'loss', addEveryOther),
    ],
    isFinal: true,
  },
  'name of the second end': { expected: 'a name', transitions: [namedEndpoint('without')] },
  without: {
    expected: '"without" followed by a failure, or the end of the assertion',
    transitions: [createKeywordTransition(withoutKeywords, 'loss')],
    isFinal: true,
  },
  local: { expected: '"local"', transitions: [createKeywordTransition(['local'], 'end')] },
  stored: { expected: '"stored only in"', transitions: [createKeywordTransition(['stored'], 'only')] },
  only: { expected: '"only in"', transitions: [createKeywordTransition(['only'], 'only in')] },
  'only in': { expected: '"in"', transitions: [createKeywordTransition(['in'], 'residence')] },
  residence: {
    expected: 'a datacenter name',
    transitions: [
      { ...createKeywordTransition(['datacenter', 'datacenters', 'and'], 'residence'), completions: [] },
      createNameTransition('datacenter', 'after a residence', (draft, name) => draft.clientDatacenters.push(name)),
    ],
  },
  'after a residence': {
    expected: '"and" followed by a datacenter name, or the end of the assertion',
    transitions: [createKeywordTransition(['and', ','], 'residence')],
    isFinal: true,
  },
  hints: { expected: '"hints of"', transitions: [createKeywordTransition(['hints'], 'hints of')] },
  'hints of': {
    expected: '"of", as in "hints of a 2h loss"',
    transitions: [createKeywordTransition(['of'], 'length of a loss')],
  },
  'length of a loss': {
    expected: expectedDuration,
    transitions: [
      { ...createKeywordTransition(['a', 'an'], 'length of a loss'), completions: [] },
      createOutageDurationTransition('a loss'),
    ],
  },
  'a loss': { expected: '"loss of"', transitions: [createKeywordTransition(['loss', 'outage'], 'what is lost')] },
  'what is lost': {
    expected: '"of" followed by a datacenter name, or by "node" or "rack" and a name',
    transitions: [
      createKeywordTransition(['of'], 'what is lost'),
      acceptFailureUnit('name of what is lost'),
      createNameTransition('datacenter', 'delivered', (draft, name) => draft.named.push({ unit: 'datacenter', name })),
    ],
  },
  'name of what is lost': {
    expected: 'a name',
    transitions: [createNameTransition('thing of the unit', 'delivered', addNamedFailureToAssertion)],
  },
  delivered: {
    expected: '"are delivered within"',
    transitions: [
      { ...createKeywordTransition(['are', 'is'], 'delivered'), completions: ['are'] },
      createKeywordTransition(['delivered'], 'within'),
    ],
  },
  rebuilt: {
    expected: 'a datacenter name',
    transitions: [
      { ...createKeywordTransition(['datacenter', 'dc'], 'rebuilt'), completions: [] },
      createNameTransition('datacenter', 'rebuilds', (draft, name) => draft.named.push({ unit: 'datacenter', name })),
    ],
  },
  rebuilds: { expected: '"rebuilds"', transitions: [createKeywordTransition(['rebuilds'], 'within')] },
  within: { expected: '"within"', transitions: [createKeywordTransition(['within', 'in'], 'time')] },
  time: {
    expected: expectedDuration,
    transitions: [
      acceptAssertionDuration('end', (draft, millis) => {
        draft.withinMillis = millis
      }),
    ],
  },
  end: { expected: 'the end of the assertion', transitions: [], isFinal: true },
}

/** Finds the transition that accepts a token in a state, and records the token in the draft. */
export function applyAssertionTransition(
  state: AssertionGrammarState,
  draft: AssertionDraft,
  token: AssertionToken,
): AssertionTransition | undefined {
  return assertionGrammar[state].transitions.find(transition => transition.accept(draft, token))
}
