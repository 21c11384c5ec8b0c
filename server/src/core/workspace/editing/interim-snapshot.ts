/**
 * An interim snapshot is an earlier one in which one file has its current text. It takes no analysis of the workspace,
 * so completion need not wait for one.
 *
 * Only the spans in that file are current. The model and the findings are not, so it may supply names, but no verdict,
 * location or edit of another file.
 */

import { mergeFields } from '../../cache/deferred-fields.ts'
import { areIdentical, GenerationalCache } from '../../cache/generational-cache.ts'
import { lazy } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import { runToCompletion } from '../../control-flow/task.ts'
import { collectDeployments } from '../../deployments/collect-deployments.ts'
import { listDeployedFiles, listDeploymentPaths } from '../../deployments/deployment-paths.ts'
import { listScriptedOperations } from '../../model/keyspace/scripted-operations.ts'
import { createRenderedFileBuilder, isRendered, isRenderedFrom, resolveOrigin } from '../../source/rendered-file.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, getSpanText } from '../../source/span.ts'
import { measureCommonEnds } from '../../strings/common-ends.ts'
import { parseCql } from '../../syntax/cql/parser.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { parseCassandraYaml } from '../../syntax/yaml/cassandra-yaml.ts'
import { toUnrecognized } from '../files/foreign-jvm-options.ts'
import type { Snapshot } from '../snapshot.ts'

type Parse = (file: SourceFile) => ParsedFile

export function createInterimSnapshot(earlier: Snapshot, file: SourceFile, parse: Parse): Snapshot {
  const { path } = file
  const own = parseAsBefore(file, earlier.parsed.get(path), parse)

  // The other rendered files map no offset of the current text, so a query for one passes over them.
  const getRenderedFiles = lazy(() => {
    const rendered = own.kind === 'unrecognised' ? renderAgain(earlier, file).map(parse) : []
    if (rendered.length === 0) return earlier.renderedFiles
    return [...rendered, ...earlier.renderedFiles.filter(other => !isRenderedFrom(other.file, file))]
  })
  const findRendered = (wanted: string) => getRenderedFiles().find(other => other.file.path === wanted)

  const parsed = new Map(earlier.parsed).set(path, own)
  return mergeFields(earlier, {
    parsed,
    ...(hasSameOperations(earlier.parsed.get(path), own) && { tableSource: earlier }),
    get renderedFiles() {
      return getRenderedFiles()
    },
    findFile: wanted => parsed.get(wanted) ?? findRendered(wanted),
    withTexts: texts => createInterimSnapshot(earlier, { path, text: texts.get(path) ?? file.text }, parse),
  } satisfies Partial<Snapshot>)
}

/** The files around one may decide its kind, as for a `.sql` file among CQL migrations. */
function parseAsBefore(file: SourceFile, before: ParsedFile | undefined, parse: Parse): ParsedFile {
  if (!before || parse(before.file).kind === before.kind) return parse(file)
  if (before.kind === 'cql') return parseCql(file)
  if (before.kind === 'cassandra-yaml') return parseCassandraYaml(file)
  return before.kind === 'unrecognised' ? toUnrecognized(file) : parse(file)
}

/** Typing a query at the end of a script should not replay all migrations for each key. */
function hasSameOperations(before: ParsedFile | undefined, after: ParsedFile): boolean {
  if (before?.kind !== 'cql' || after.kind !== 'cql') return false
  const describe = (script: ParsedCql) =>
    listScriptedOperations(script).flatMap(({ span }) => [span.start, getSpanText(span)])
  return areIdentical(describe(before), describe(after))
}

/** Renders what the edited place of a declaration becomes, without running a playbook. */
function renderAgain({ renderedFiles, deployments, parsed }: Snapshot, file: SourceFile): readonly SourceFile[] {
  const users = deployments.filter(deployment => listDeploymentPaths(deployment).includes(file.path))
  if (users.some(({ kind }) => kind === 'ansible')) {
    for (const rendered of renderedFiles) {
      const edited = isRenderedFrom(rendered.file, file) && repeatEdit(rendered.file, file)
      if (edited) return [edited]
    }
    return []
  }

  const others = unique(users.flatMap(listDeploymentPaths)).filter(path => path !== file.path)
  const files = [file, ...others.flatMap(path => parsed.get(path)?.file ?? [])]
  return runToCompletion(collectDeployments(files, new GenerationalCache()))
    .flatMap(({ nodes, schemas }) => [...schemas, ...nodes.flatMap(listDeployedFiles)])
    .filter(rendered => isRendered(rendered) && isRenderedFrom(rendered, file))
}

/**
 * Repeats an edit in a rendered file that has a copy of the edited text. Only that copy maps back to the source, so no
 * span can lead into an outdated text.
 */
function repeatEdit(rendered: SourceFile, source: SourceFile): SourceFile | undefined {
  if (!isRendered(rendered)) return undefined
  for (const [index, { kind, origins, end }] of rendered.segments.entries()) {
    const old = resolveOrigin(origins.at(-1)!)
    if (kind !== 'verbatim' || old.file.path !== source.path) continue

    // What stands before and after the copied text must be unchanged.
    const { prefix, suffix } = measureCommonEnds(old.file.text, source.text)
    const rest = old.file.text.length - old.end
    if (prefix < old.start || suffix < rest || source.text.length - rest < old.start) continue

    const [builder, top] = [createRenderedFileBuilder(), createSpan(source, 0, 0)]
    builder.appendDefault(rendered.text.slice(0, rendered.segments[index - 1]?.end ?? 0), top)
    builder.appendVerbatim(createSpan(source, old.start, source.text.length - rest))
    builder.appendDefault(rendered.text.slice(end), top)
    return builder.build(rendered.path, top)
  }
  return undefined
}
