/**
 * Hovers for foretell.yaml: the description and type of a key, the summary of a rule, and the current result of an
 * assertion, evaluated in the same way as in a check.
 */

import { evaluateAssertion, settleAssertion } from '../../assertions/evaluate-assertion.ts'
import { escapeMarkdownText, formatBold, renderMarkdownText } from '../../format/escape.ts'
import { joinSentences } from '../../format/message-template.ts'
import { renderOn } from '../../format/text.ts'
import { capitalize, pluralize } from '../../format/text-format.ts'
import { findRuleById } from '../../help/rule-page.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { canSimulate } from '../../model/cluster/complete-cluster.ts'
import { parseAssertion, type ValidAssertion } from '../../project-config/assertion.ts'
import { getProjectConfig } from '../../project-config/foretell-yaml.ts'
import { describeWriteOrder, findTimeoutWithinSkew } from '../../rules/shared/clock-skew.ts'
import { listRequestsDelayedByLink } from '../../simulation/estimates/keyspace-latencies.ts'
import { getSpanText, located } from '../../source/span.ts'
import type { ParsedForetellYaml } from '../../syntax/parsed-file.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { Hover, LayeredHover } from '../editor-types.ts'
import { findProjectConfigCursorContext } from './completion-context.ts'
import type { NameInProjectConfig } from './config-names.ts'
import { describeProjectConfigKeyType, findProjectConfigKeySchema } from './key-schema.ts'
import { getNamesInProjectConfig, isClusterName } from './occurrences.ts'

/**
 * Returns the hover at an offset. `entityHover` is the hover of the name at that offset, which is the same in every
 * file format.
 */
export function getProjectConfigHover(
  snapshot: Snapshot,
  parsed: ParsedForetellYaml,
  offset: number,
  entityHover: LayeredHover | undefined,
): LayeredHover | undefined {
  const name = getNamesInProjectConfig(parsed).find(({ span }) => span.start <= offset && offset <= span.end)
  if (name?.kind === 'rule') return getRuleHover(name)

  // In an assertion, its result comes first. The hover of a keyspace or datacenter in it becomes the background.
  const clusters = snapshot.clusters.filter(({ config }) => config.file === parsed.file)
  const result =
    name?.kind === 'assertion'
      ? describeAssertion(
          name,
          clusters
            .filter(canSimulate)
            .filter(cluster => name.scope === undefined || isClusterName(cluster, name.scope)),
          snapshot,
        )
      : undefined
  if (name && result !== undefined)
    return {
      span: name.span,
      markdown: result,
      ...(entityHover && {
        background: ['---', entityHover.markdown, entityHover.background].filter(Boolean).join('\n\n'),
      }),
    }

  // Elsewhere, the hover of the name or key is extended by what a clock skew or a link means for the clusters.
  const hover = entityHover ?? getProjectConfigKeyHover(parsed, offset)
  const skew = getProjectConfig(parsed).clockSkewMillis
  if (skew && (hover ? getSpanText(hover.span) === 'clockSkew' : skew.span.start <= offset && offset <= skew.span.end))
    return {
      span: hover?.span ?? skew.span,
      markdown: [hover?.markdown, describeSkew(skew.value, clusters)].filter(Boolean).join('\n\n'),
    }

  const linkText = hover && describeLinkRequests(clusters, offset)
  return linkText ? { ...hover, markdown: `${hover.markdown}\n\n${linkText}` } : hover
}

function describeSkew(millis: number, clusters: readonly Cluster[]): string {
  const reached = clusters.map(findTimeoutWithinSkew).find(Boolean)
  return joinSentences(reached && `${reached.effect}.`, millis > 0 && describeWriteOrder(millis))
}

/** Describes the configured requests that wait for the link at an offset. */
function describeLinkRequests(clusters: readonly Cluster[], offset: number): string | undefined {
  const lines = clusters.flatMap(cluster => {
    const link = cluster.config.links.find(({ span }) => span.start <= offset && offset <= span.end)
    if (!link?.roundTripMillis) return []
    const waiting = listRequestsDelayedByLink(cluster, link)
    const names = link.between.map(formatBold).join(' and ')
    return waiting.length === 0
      ? [`No workload in foretell.yaml waits for the link between datacenters ${names}.`]
      : [
          `These requests wait for the link between datacenters ${names}:`,
          waiting.map(text => `- ${renderMarkdownText(text)}`).join('\n'),
        ]
  })
  return lines.length > 0 ? lines.join('\n\n') : undefined
}

function getRuleHover({ text, span }: NameInProjectConfig): Hover | undefined {
  const rule = findRuleById(text)
  return rule && { span, markdown: `**${rule.title}**\n\n${rule.rationale}\n\n${renderOn('editor', rule.remedy)}` }
}

export function getProjectConfigKeyHover({ file }: ParsedForetellYaml, offset: number): Hover | undefined {
  const cursor = findProjectConfigCursorContext(file, offset)
  if (cursor?.target !== 'key') return undefined
  const keys = [...cursor.keys, getSpanText(cursor.word)]
  const schema = findProjectConfigKeySchema(keys)
  if (!schema?.description) return undefined
  const markdown = `**${escapeMarkdownText(keys.at(-1)!)}**: ${describeProjectConfigKeyType(keys, schema)}\n\n${schema.description}`
  return { span: cursor.word, markdown }
}

/**
 * Describes the result of an assertion. Returns undefined if the text is not a valid assertion or there is no cluster.
 */
function describeAssertion(
  { text, span }: NameInProjectConfig,
  clusters: readonly Cluster[],
  snapshot: Snapshot,
): string | undefined {
  const assertion = parseAssertion(located(text, span))
  if (assertion.kind === 'unreadable') return undefined
  const results = clusters.flatMap(cluster => {
    const result = describeClusterResult(cluster, assertion, snapshot)
    if (result === undefined) return []
    return clusters.length === 1 ? result : `Cluster ${formatBold(cluster.name)} · ${result}`
  })
  return results.length > 0 ? results.join('\n\n') : undefined
}

function describeClusterResult(cluster: Cluster, assertion: ValidAssertion, snapshot: Snapshot): string | undefined {
  const verdict = settleAssertion(cluster, assertion, snapshot)
  switch (verdict.kind) {
    case 'elsewhere':
      return undefined
    case 'failed':
      return `**Assertion failed**: ${renderMarkdownText(verdict.reason)}.`
    case 'undecidable':
      return `**Assertion cannot be checked**: ${renderMarkdownText(verdict.missing)}.`
    case 'unrefuted':
      return joinSentences(
        `**No violation found**: ${renderMarkdownText(verdict.detail)}.`,
        'Foretell can disprove this kind of assertion, but cannot prove it.',
      )
    case 'holds':
      return joinSentences(
        '**Assertion passed.**',
        verdict.assuming !== undefined && `This assumes ${verdict.assuming}.`,
        verdict.scope,
        describeMargin(cluster, assertion),
      )
  }
}

/** In larger clusters, this optional information is not worth the time it takes to compute. */
const maxNodesForMargin = 100

/** For an assertion about one failure unit, describes the result with one more failure of that unit. */
function describeMargin(cluster: Cluster, assertion: ValidAssertion): string {
  const { any, named } = assertion.failure
  const [first] = any
  if (!first || any.length > 1 || named.length > 0 || cluster.nodes.length > maxNodesForMargin) return ''
  const larger = { ...first, count: first.count + 1 }
  const verdict = evaluateAssertion(cluster, { ...assertion, failure: { any: [larger], named } })
  const failed = pluralize(larger.count, larger.unit)
  if (verdict.kind === 'failed')
    return `It would fail with ${failed} down. ${capitalize(renderMarkdownText(verdict.reason))}.`
  return verdict.kind === 'holds' ? `It would also pass with any ${failed} down.` : ''
}
