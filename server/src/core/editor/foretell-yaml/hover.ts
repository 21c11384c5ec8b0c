/**
 * What stands at a place of foretell.yaml: what a key means and takes, a rule in a few words, and of a promise whether
 * it is kept now, by the same computation as in a check.
 */

import { judgeAssertion } from '../../assertions/promise-kept.ts'
import { boldName, markdownWords } from '../../format/names-as-data.ts'
import { say } from '../../format/say.ts'
import { count } from '../../format/words.ts'
import { docsOf } from '../../help/documentation-address.ts'
import { ruleNamed } from '../../help/rule-page.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { parseAssertion, type ReadablePromise } from '../../model/project-config/assertion.ts'
import { requestsWaitingFor } from '../../simulation/time/keyspace-floors.ts'
import { located, textAt } from '../../source/span.ts'
import type { ParsedForetellYaml } from '../../syntax/parsed-file.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { Hover } from '../editor-types.ts'
import { foretellCursorAt } from './cursor.ts'
import { schemaAt, typeInWords } from './keys.ts'
import { namesOfForetell } from './mentions.ts'
import type { NameInYaml } from './names-by-place.ts'

/** `thing`: what is known of the name at the place, in every format alike. */
export function foretellHoverAt(
  snapshot: Snapshot,
  parsed: ParsedForetellYaml,
  offset: number,
  thing: Hover | undefined,
): Hover | undefined {
  const name = namesOfForetell(parsed).find(({ span }) => span.start <= offset && offset <= span.end)
  if (name?.kind === 'rule') return ruleHover(name)
  const clusters = snapshot.clusters.filter(({ declared }) => declared.file === parsed.file)
  const truth = name?.kind === 'promise' ? truthOf(name, clusters) : undefined
  if (name && truth !== undefined)
    return { span: name.span, markdown: [truth, thing?.markdown].filter(Boolean).join('\n\n---\n\n') }
  const known = thing ?? keyHover(parsed, offset)
  const link = known && linkLines(clusters, offset)
  return link ? { ...known, markdown: `${known.markdown}\n\n${link}` } : known
}

/** Which declared requests wait for the link at the place. */
function linkLines(clusters: readonly Cluster[], offset: number): string | undefined {
  const lines = clusters.flatMap(cluster => {
    const link = cluster.declared.links.find(({ span }) => span.start <= offset && offset <= span.end)
    if (!link?.roundTripMillis) return []
    const waiting = requestsWaitingFor(cluster, link)
    const names = link.between.map(boldName).join(' and ')
    return waiting.length === 0
      ? [`No declared request waits for the way between ${names}.`]
      : [`For the way between ${names} wait:`, waiting.map(text => `- ${markdownWords(text)}`).join('\n')]
  })
  return lines.length > 0 ? lines.join('\n\n') : undefined
}

function ruleHover({ text, span }: NameInYaml): Hover | undefined {
  const rule = ruleNamed(text)
  return rule && { span, markdown: `**${rule.title}**\n\n${rule.why}\n\n[${rule.id}](${docsOf(rule.id)})` }
}

function keyHover({ file }: ParsedForetellYaml, offset: number): Hover | undefined {
  const cursor = foretellCursorAt(file, offset)
  if (cursor?.writes !== 'key') return undefined
  const keys = [...cursor.keys, textAt(cursor.word)]
  const schema = schemaAt(keys)
  if (!schema?.description) return undefined
  const markdown = `**${markdownWords(keys.at(-1)!)}**: ${typeInWords(keys, schema)}\n\n${schema.description}`
  return { span: cursor.word, markdown }
}

/** Undefined for what is no promise, and where no cluster is. */
function truthOf({ text, span }: NameInYaml, clusters: readonly Cluster[]): string | undefined {
  const promise = parseAssertion(located(text, span))
  if (promise.kind === 'unreadable') return undefined
  const told = clusters.flatMap(cluster => {
    const truth = truthIn(cluster, promise)
    if (truth === undefined) return []
    return clusters.length === 1 ? truth : `${boldName(cluster.name)}: ${truth}`
  })
  return told.length > 0 ? told.join('\n\n') : undefined
}

function truthIn(cluster: Cluster, promise: ReadablePromise): string | undefined {
  const verdict = judgeAssertion(cluster, promise)
  switch (verdict.kind) {
    case 'elsewhere':
      return undefined
    case 'failed':
      return `**Not kept**: ${markdownWords(verdict.because)}.`
    case 'undecidable':
      return `**Cannot be told**: ${markdownWords(verdict.missing)}.`
    case 'unrefuted':
      return `**Not refuted**: ${markdownWords(verdict.as)}. It can be refuted, never proven.`
    case 'holds':
      return `**Kept.** ${whatBreaksIt(cluster, promise)}`.trim()
  }
}

/** In larger clusters nobody waits for what is only good to know. */
const manyNodes = 100

/** The smallest loss beyond the promise, one thing more of its kind, where it is about one kind. */
function whatBreaksIt(cluster: Cluster, promise: ReadablePromise): string {
  const { any, named } = promise.loss
  const [first] = any
  if (!first || any.length > 1 || named.length > 0 || cluster.nodes.length > manyNodes) return ''
  const more = { ...first, number: first.number + 1 }
  const verdict = judgeAssertion(cluster, { ...promise, loss: { any: [more], named } })
  const lost = count(more.number, more.unit)
  if (verdict.kind === 'failed') return `Not with ${lost} lost: ${markdownWords(verdict.because)}.`
  return verdict.kind === 'holds' ? say`It would be with any ${lost} lost, too.` : ''
}
