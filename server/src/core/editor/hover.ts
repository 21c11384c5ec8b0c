/**
 * Hover entry point: dispatches to the provider for each kind of file. A keyspace, datacenter or rack has the same
 * hover in every file format.
 */

import { sumBy } from '../collections/lists.ts'
import type { Finding } from '../findings/finding.ts'
import { escapeMarkdownText, formatBold } from '../format/escape.ts'
import { joinSentences, msg } from '../format/message-template.ts'
import { pluralize } from '../format/text-format.ts'
import type { Keyspace } from '../model/cluster/cluster.ts'
import { completeKeyspace, needsAssumedNodes } from '../model/cluster/complete-cluster.ts'
import { isSingleNodeWithoutGoal } from '../model/cluster/single-node.ts'
import { renderKeyspaceHover, renderUnsimulatedHover } from '../reports/keyspace/keyspace-hover.ts'
import { answerForKeyspace } from '../reports/keyspace/level-in-use.ts'
import { toFilePlace } from '../reports/map/broken-tunnels.ts'
import { redactMessage } from '../source/redact-secrets.ts'
import { resolveOrigin } from '../source/rendered-file.ts'
import type { Span } from '../source/span.ts'
import type { FileKind } from '../syntax/file-kind.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import { getCassandraYamlHover, getSettingDescriptionHover } from './cassandra-yaml/hover.ts'
import { getInitialTokenHover } from './cassandra-yaml/token-hover.ts'
import { getClientLevelHover } from './clients/hover.ts'
import { getCodeStatementHover } from './clients/statement-hover.ts'
import { addReplicationMath, getCqlHover, getLevelHover } from './cql/hover.ts'
import { getCqlNameHover } from './cql/schema-hover.ts'
import { getNodeDeclarationHover } from './deployments/node-declarations.ts'
import { getDeploymentVariableHover, getImageVariableHover } from './deployments/variable-hover.ts'
import type { EditorCommand, Hover, LayeredHover } from './editor-types.ts'
import { renderFindingHovers, renderWholeFinding } from './finding-hover.ts'
import { getProjectConfigHover, getProjectConfigKeyHover } from './foretell-yaml/hover.ts'
import type { LinkRenderer } from './help-links.ts'
import { getHeapHover } from './jvm/heap-hover.ts'
import { getJavaOptionHover } from './jvm/java-options.ts'
import { createKeyspaceCommand, createSimulation } from './keyspace-command.ts'
import { renderEntityHover } from './occurrences/entity-hover.ts'
import { findOccurrenceAtOffset, type NameOccurrence } from './occurrences/occurrences.ts'
import { getSnitchPropertyHover } from './properties/snitch-properties.ts'
import { queryRenderedFiles } from './rendered-file-query.ts'
import { getSavedOutputHover } from './saved-output/hover.ts'
import { linkToAssumption, linkToFacts } from './state-link.ts'
import { getSuppressedRuleHover } from './suppression-comments.ts'
import { getWireGuardHover, getWireGuardKeyHover } from './wireguard/hover.ts'
import { getNetdevHover } from './wireguard/netdev-keys.ts'

/** What a hover may rely on: only its own file, the model of the whole workspace, or its findings too. */
export type KnownPart = 'file' | 'model' | 'findings'

export interface HoverOptions {
  /** The default is `findings`. */
  readonly known?: KnownPart
  /** Only the file is known because it was just edited, and not because the others are still being read. */
  readonly isAfterEdit?: boolean | undefined
  /** The findings at the offset. */
  readonly findings?: readonly Finding[]
  /** Without it, the editor cannot run commands, and the hover has no links. */
  readonly toUri?: ((command: EditorCommand) => string) | undefined
  readonly toFileUri?: (path: string) => string | undefined
  /** The command that shows this hover with `isWhole`. */
  readonly details?: EditorCommand
  /** Leaves nothing out beside a finding. */
  readonly isWhole?: boolean
}
/**
 * Returns the hover at an offset: a finding's help with the user's numbers, or else all that is known. The text is
 * redacted, because it may quote a secret that was put in the wrong field.
 */
export function getHover(
  snapshot: Snapshot,
  path: string,
  offset: number,
  { findings = [], known = 'findings', isAfterEdit, toUri, toFileUri, details, isWhole }: HoverOptions = {},
): Hover | undefined {
  const hover = (known === 'file' ? findEarlyHover : findHover)(snapshot, path, offset, isAfterEdit)
  const span = hover?.span ?? findings[0]?.span
  if (!span) return undefined

  const renderLink: LinkRenderer | undefined =
    toUri && ((title, command) => `[${escapeMarkdownText(title)}](<${toUri(command)}>)`)
  const advice = isWhole
    ? findings.map(finding => renderWholeFinding(snapshot, finding))
    : renderFindingHovers(snapshot, findings, known === 'findings' ? hover : undefined, renderLink)

  const { markdown, background, links = [] } = hover ?? {}
  const brief = hover ? shortenHover(hover, snapshot.parsed.get(path)?.kind, renderLink !== undefined) : []
  const count = sumBy(findings, ({ consequences = [] }) => consequences.length)
  const more =
    details && findings.length > 0
      ? [{ title: msg`Details${count > 0 && ` and ${pluralize(count, 'consequence')}`}…`, command: details }]
      : []

  // Without findings, the whole hover is shown. With findings, their advice comes first and the hover is shortened. It
  // stays whole on request, and while only its own file is known.
  const isShortened = !isWhole && known !== 'file'
  const paragraphs =
    findings.length === 0
      ? [markdown, background, ...advice]
      : [advice.join(isWhole ? '\n\n' : '  \n'), ...(isShortened ? brief : [markdown, background])]
  const footer = renderLink && joinLinks(linkToCause(hover?.cause, toFileUri), [...links, ...more], renderLink)
  return {
    span,
    markdown: redactMessage(joinHover(paragraphs, footer, chooseBreak(hover, isShortened ? advice.length : 0))),
  }
}

function linkToCause(cause: Span | undefined, toFileUri: HoverOptions['toFileUri']): string | undefined {
  if (!cause) return undefined
  const { file, shortFile, line } = toFilePlace(cause)
  const uri = toFileUri?.(file)
  return uri && `[Open ${escapeMarkdownText(shortFile)}:${line}](<${uri}#L${line}>)`
}

const joinLinks = (
  first: string | undefined,
  links: NonNullable<LayeredHover['links']>,
  render: LinkRenderer,
): string => [first, ...links.map(({ title, command }) => render(title, command))].filter(Boolean).join(' · ')

const joinHover = (
  paragraphs: readonly (string | undefined)[],
  links: string | undefined,
  beforeLinks: string,
): string => [paragraphs.filter(Boolean).join('\n\n'), links].filter(Boolean).join(beforeLinks)

/**
 * Advice can fill the height that VS Code gives a hover. The links then get no paragraph of their own, and after
 * several helps and a quorum no line either.
 */
function chooseBreak(hover: LayeredHover | undefined, helpCount: number): string {
  if (helpCount === 0) return '\n\n'
  return helpCount > 1 && hover?.explainsQuorum ? ' ' : '  \n'
}

/** Keeps what is about the user's own data beside a finding. Where no link leads to the table of a quorum, it stays. */
function shortenHover(
  { markdown, summary, background, explainsQuorum }: LayeredHover,
  kind: FileKind | undefined,
  hasLinks: boolean,
): readonly (string | undefined)[] {
  if (explainsQuorum && !hasLinks) return [markdown, background]
  return [
    [(explainsQuorum || kind === 'cql' || kind === 'saved-output') && markdown, summary].filter(Boolean).join('  \n'),
  ]
}

/** Returns only documentation, because any value or verdict may depend on a file that has not been read. */
function findEarlyHover(
  snapshot: Snapshot,
  path: string,
  offset: number,
  isAfterEdit = false,
): LayeredHover | undefined {
  const parsed = snapshot.parsed.get(path)
  const docs = parsed && findDocumentation(snapshot, parsed, offset)
  const span = docs?.span ?? findHover(snapshot, path, offset)?.span
  const notice = isAfterEdit
    ? '_The quorum math and the values of your nodes are still being computed._'
    : '_Foretell is still reading the workspace._'
  return span && { span, markdown: docs?.markdown ?? '', background: notice }
}

function findDocumentation(snapshot: Snapshot, parsed: ParsedFile, offset: number): Hover | undefined {
  switch (parsed.kind) {
    case 'cassandra-yaml':
      return getSettingDescriptionHover(parsed, offset)
    case 'wireguard':
      return getWireGuardKeyHover(parsed, offset)
    case 'foretell-yaml':
      return getProjectConfigKeyHover(parsed, offset)
    case 'rackdc':
    case 'topology':
      return getSnitchPropertyHover(parsed, offset)
    case 'jvm-options':
    case 'cassandra-env':
      return getJavaOptionHover(snapshot, parsed, offset)
    case 'network-config':
      return getNetdevHover(parsed.file, offset)
    case 'cql':
      return getLevelHover({ keyspaces: [] }, parsed, offset)
    default:
      return getImageVariableHover(parsed.file, offset)
  }
}

function findHover(snapshot: Snapshot, path: string, offset: number): LayeredHover | undefined {
  const hover = findHoverByFormat(snapshot, path, offset)
  const heap = getHeapHover(snapshot, path, offset)
  return heap
    ? { ...heap, summary: heap.markdown, ...(hover && { span: hover.span, background: hover.markdown }) }
    : hover
}

function findHoverByFormat(snapshot: Snapshot, path: string, offset: number): LayeredHover | undefined {
  const parsed = snapshot.parsed.get(path)
  if (parsed?.kind === 'saved-output')
    return getSuppressedRuleHover(parsed, offset) ?? getSavedOutputHover(snapshot, parsed.file, offset)
  const declarationHover =
    getNodeDeclarationHover(snapshot, path, offset) ?? getClientLevelHover(snapshot, path, offset)
  if (declarationHover) return declarationHover
  const directHover = parsed && (getSuppressedRuleHover(parsed, offset) ?? findHoverInFile(snapshot, parsed, offset))
  if (directHover) return directHover
  const renderedHover = queryRenderedFiles(snapshot, path, offset, (file, renderedOffset) =>
    findHoverInFile(snapshot, file, renderedOffset),
  )
  if (renderedHover) return { ...renderedHover, span: resolveOrigin(renderedHover.span) }
  return (
    parsed && (getDeploymentVariableHover(snapshot, parsed.file, offset) ?? getImageVariableHover(parsed.file, offset))
  )
}

function findHoverInFile(snapshot: Snapshot, parsed: ParsedFile, offset: number): LayeredHover | undefined {
  const { path } = parsed.file
  if (parsed.kind === 'wireguard') return getWireGuardHover(snapshot, path, offset)

  // A name has the same hover in every format, and wins over the hovers of the format itself. The hover of
  // foretell.yaml gets it as an argument, because it may combine the two.
  const occurrence = findOccurrenceAtOffset(snapshot, path, offset)
  const entityHover = occurrence && getOccurrenceHover(snapshot, occurrence)
  if (parsed.kind === 'foretell-yaml') return getProjectConfigHover(snapshot, parsed, offset, entityHover)
  if (entityHover) return entityHover
  const nameHover = getCqlNameHover(snapshot, path, offset)
  if (nameHover) return parsed.kind === 'cql' ? addReplicationMath(snapshot, parsed, nameHover) : nameHover

  switch (parsed.kind) {
    case 'cassandra-yaml':
      return getInitialTokenHover(snapshot, parsed, offset) ?? getCassandraYamlHover(snapshot, parsed, offset)
    case 'cql':
      return getCqlHover(snapshot, parsed, offset)
    case 'unrecognised':
      // Application code is among these files, and may contain CQL statements.
      return getCodeStatementHover(snapshot, parsed, offset)
    case 'network-config':
      return getNetdevHover(parsed.file, offset)
    case 'rackdc':
    case 'topology':
      return getSnitchPropertyHover(parsed, offset)
    case 'jvm-options':
    case 'cassandra-env':
      return getJavaOptionHover(snapshot, parsed, offset)
    default:
      return undefined
  }
}

function getOccurrenceHover(snapshot: Snapshot, occurrence: NameOccurrence): LayeredHover | undefined {
  const { span } = occurrence
  const found = findKeyspace(snapshot, occurrence)
  if (found) {
    const keyspace = completeKeyspace(findVariant(snapshot, found, span))
    const answer = answerForKeyspace(snapshot, keyspace)
    const { markdown, ...rest } = answer ? renderKeyspaceHover(answer) : renderUnsimulatedHover(keyspace)

    const isShared = keyspace.cluster !== undefined && snapshot.reportingClusters.has(keyspace.nameSpan.file)
    const hasNodes = keyspace.cluster !== undefined && !isSingleNodeWithoutGoal(keyspace.cluster)
    const links = [
      ...(hasNodes ? [{ title: 'Simulate failure…', command: createSimulation(keyspace, answer) }] : []),
      { title: 'All levels…', command: createKeyspaceCommand('showKeyspace', keyspace) },
      ...linkToAssumption(keyspace),
    ]

    // Looking for a remedy runs the rules, which the hover of a healthy keyspace should not wait for.
    return {
      span,
      markdown: joinSentences(markdown, isShared && `This is for cluster ${formatBold(keyspace.cluster!.name)}.`),
      ...rest,
      links,
      explainsQuorum: true,
      ...(answer?.assessment.result !== 'ok' && { keyspace }),
    }
  }

  const markdown = renderEntityHover(occurrence)
  const { entity } = occurrence
  const cluster = entity.kind === 'datacenter' || entity.kind === 'missing' ? entity.cluster : undefined
  const links = cluster && needsAssumedNodes(cluster) ? [linkToFacts(cluster, 'missing')] : []
  return markdown === undefined ? undefined : { span, markdown, links }
}

/** Finds the keyspace that a name refers to. If only another schema defines it, returns that schema's keyspace. */
function findKeyspace(
  { keyspaces, reportingClusters }: Snapshot,
  { name, entity }: NameOccurrence,
): Keyspace | undefined {
  if (entity.kind === 'keyspace') {
    // A schema that several clusters share is shown for the main cluster.
    const main = reportingClusters.get(entity.nameSpan.file)?.[0]
    return main?.keyspaces.find(keyspace => keyspace.name === entity.name) ?? entity
  }
  if (entity.kind !== 'missing' || entity.expectedKind !== 'keyspace') return undefined
  return keyspaces.find(keyspace => keyspace.name === name)
}

/** Without nodes, `dev.cql` and `prod.cql` name one keyspace, and each file shows its own definition. */
function findVariant({ keyspaces }: Snapshot, found: Keyspace, { file }: Span): Keyspace {
  if (found.cluster?.nodes.length) return found
  return keyspaces.find(({ name, statement }) => name === found.name && statement.file.path === file.path) ?? found
}
