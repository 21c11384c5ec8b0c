/** Reports seeds that are separated by spaces or semicolons. Cassandra splits the list only at commas. */

import { isVersionCertainlySince } from '../../catalog/cassandra-version.ts'
import { joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { findSeedsScalar } from '../../model/node/identity-settings.ts'
import type { Node, SeedEntry } from '../../model/node/node.ts'
import { getNodeStartupErrors } from '../../model/node/settings-validation.ts'
import { knownValue } from '../../source/fact.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import { createSpan, getSpanText, type Located, type Span } from '../../source/span.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import { defineRule, type Fix, type Violation } from '../rule.ts'

const fixTitle = 'Separate the seeds with commas'
const seedsSetting = 'seed_provider.parameters.seeds'

export default defineRule({
  id: 'seeds/wrong-separator',
  scope: 'node',
  effects: ['refuses', 'breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  fixGround: 'repair',
  title: 'seeds separated by spaces or semicolons',
  description: joinSentences(
    'Reports a seed list that uses spaces or semicolons instead of commas, such as `"10.20.1.11 10.20.1.12"`.',
    'Seed lists in templates are checked too.',
  ),
  rationale: joinParagraphs(
    joinSentences(
      'Cassandra skips seeds that are separated by spaces or semicolons.',
      'It splits the list only at commas, and looks up each part as one host name.',
      'If no seed remains, the node will not start.',
    ),
    joinSentences(
      'The container variable CASSANDRA_SEEDS needs commas too.',
      'The official image, the Bitnami image and the Google sample image do not convert other separators.',
    ),
  ),
  remedy: 'Separate the seeds with commas.',
  errorMessages: ['The seed provider lists no seeds.', "Seed provider couldn't lookup host …"],
  sources: ['Cassandra: SimpleSeedProvider.getSeeds', 'Cassandra: DatabaseDescriptor.applySeedProvider'],
  invalid: `
#- cluster: 1x3
#- dc1/db3/cassandra.yaml (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.11 10.20.1.12"
#              ^^^^^^^^^^^^^^^^^^^^^^^ 💡 error[seeds/wrong-separator]: will not start
`,
  moreInvalid: [
    `
#- cluster: 1x3
#- dc1/db3/cassandra.yaml (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.11,10.20.1.12;"
#              ^^^^^^^^^^^^^^^^^^^^^^^^ 💡 warning[seeds/wrong-separator]: only 10.20.1.11
`,
  ],
  valid: { replace: '- seeds: "10.20.1.11 10.20.1.12"', with: '- seeds: "10.20.1.11, 10.20.1.12"' },
  fixed: { replace: 'seeds: "10.20.1.11 ', with: 'seeds: "10.20.1.11,' },
  *check(node) {
    const { seeds } = node
    if (seeds.kind === 'absent' || !seeds.span) return
    const problem = seeds.kind === 'known' ? checkList(node, seeds.value) : checkTemplateText(seeds.span)
    if (!problem) return
    yield {
      ...problem,
      help: fixTitle,
      span: seeds.span,
      entities: [nodeSettingEntity(node, 'seed_provider')],
      relatedEntities: [node, nodeSettingEntity(node, seedsSetting)],
      // Sets the cause so that seed names in the message are not mistaken for the node that the finding is about.
      cause: `${problem.headline} ${problem.detail}`,
    }
  },
})

interface Problem extends Pick<Violation, 'effect' | 'warnsOfOutage' | 'fixes'> {
  readonly headline: string
  readonly detail: string
}

function checkList(node: Node, seeds: readonly Located<SeedEntry>[]): Problem | undefined {
  const entries = seeds.map(({ value }) => value)
  const malformed = new Set(entries.flatMap(({ malformedEntry }) => malformedEntry ?? []))
  if (malformed.size === 0) return undefined
  const quoted = [...malformed].map(text => `"${text.replace(/\s+/g, ' ')}"`)
  const emptyEntryResolvesTo = isVersionCertainlySince(node.version, '4.0') ? [] : ['127.0.0.1']
  const usable = entries.filter(entry => !entry.malformedEntry).flatMap(({ text }) => text || emptyEntryResolvesTo)
  const hasInvalidPort = getNodeStartupErrors(node).some(({ check }) => check === 'seed-port')
  const refusal = hasInvalidPort
    ? 'The list then has an invalid port.'
    : usable.length === 0 && 'The start fails with "The seed provider lists no seeds".'
  return {
    effect: refusal ? 'refuses' : 'breaks-later',
    headline: refusal
      ? 'Cassandra will not start, because the seeds are not separated by commas'
      : 'Cassandra will skip the seeds that are not separated by commas',
    detail: joinSentences(
      msg`It splits the seed list only at commas, so it cannot resolve the [entry|entries] ${quoted}.`,
      refusal || msg`The node will use only ${usable} as [a seed|seeds].`,
    ),
    fixes: () => separateWithCommas(node),
  }
}

/** Matches separators that are wrong whatever a template fills in: in a final `join`, or between two expressions. */
const templateSeparatorPattern =
  /(?<=\| ?join\(["'])[ ;]{1,3}(?=["']\) ?\}\})|(?<=\}) ?; ?(?=\{\{|\$\{)|(?<=address(?:["']\])? ?\}\}) (?=\{\{)/g

function checkTemplateText(list: Span): Problem | undefined {
  const edits = Array.from(getSpanText(list).matchAll(templateSeparatorPattern), ({ 0: separator, index }) => ({
    span: createSpan(list.file, list.start + index, list.start + index + separator.length),
    newText: ',',
  }))
  if (edits.length === 0) return undefined
  return {
    effect: 'breaks-later',
    warnsOfOutage: true,
    headline: `This template separates the seeds with "${getSpanText(edits[0]!.span)}", so Cassandra will skip them`,
    detail: 'Cassandra splits the list only at commas, and a node without a usable seed will not start.',
    fixes: () => [{ title: fixTitle, safe: false, edits }],
  }
}

/** Identifies the location in the workspace that a rendered span comes from. A loop renders one location many times. */
function getOriginKey(span: Span): string {
  const { start, file } = resolveOrigin(span)
  return `${start} ${file.path}`
}

function separateWithCommas(node: Node): readonly Fix[] {
  const { span, style } = findSeedsScalar(node.yaml)!
  const seeds = knownValue(node.seeds)!.filter(({ value }) => value.text !== '')
  const isQuoted = /^["']/.test(getSpanText(span))
  const isLiteralText = (isQuoted || style === 'plain') && !getSpanText(span).includes('\\')
  const edits = isLiteralText
    ? replaceSeparators(isQuoted ? createSpan(span.file, span.start + 1, span.end - 1) : span)
    : [
        {
          span,
          newText: `"${seeds.map(({ value }) => value.text).join(',')}"${/\n$/.test(getSpanText(span)) ? '\n' : ''}`,
        },
      ]
  // Words between addresses may not be host names at all.
  const safe = seeds.every(({ value }) => value.address !== undefined)
  return edits.length > 0 ? [{ title: fixTitle, safe, edits }] : []
}

/** Edits only the separators, so that the fix also applies where a template assembles the list from variables. */
function replaceSeparators(list: Span): readonly TextEdit[] {
  const edits: TextEdit[] = []
  const textByOrigin = new Map<string, string>()
  for (const { 0: separator, index } of getSpanText(list).matchAll(/[\s;,]+/g)) {
    const span = createSpan(list.file, list.start + index, list.start + index + separator.length)
    const isAtEdge = span.start === list.start || span.end === list.end
    const isHarmless = separator.trim() === (isAtEdge ? '' : ',')
    const replacement = isAtEdge ? '' : ','
    const newText = isHarmless ? separator : replacement
    const key = getOriginKey(span)
    // A template loop that also emits its separator after the last seed needs more than a comma.
    if ((textByOrigin.get(key) ?? newText) !== newText || isUnquotedInFlowCollection(resolveOrigin(span))) return []
    textByOrigin.set(key, newText)
    if (separator !== newText) edits.push({ span, newText })
  }
  return edits
}

/**
 * Checks for an unquoted value such as `[CASSANDRA_SEEDS=a b]` or `{seeds: a b}`, where a comma would end the YAML
 * value.
 */
function isUnquotedInFlowCollection({ file, start }: Span): boolean {
  const before = file.text.slice(file.text.lastIndexOf('\n', start - 1) + 1, start)
  const findLastIndex = (...characters: string[]) =>
    Math.max(...characters.map(character => before.lastIndexOf(character)))
  const isInQuotes = before.split(/["']/).length % 2 === 0
  return findLastIndex('[', '{') > findLastIndex(']', '}') && !isInQuotes
}
