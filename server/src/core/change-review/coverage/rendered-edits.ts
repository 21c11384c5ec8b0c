/**
 * Recognizes the edits of Ansible variables and templates that the comparison of the rendered files explains. That
 * holds if nothing but those templates uses them, and if all that they render is known and was compared.
 */

import { groupBy } from '../../collections/group-by.ts'
import type { Node } from '../../model/node/node.ts'
import { containsPlaceholder, hasTemplateSuffix } from '../../source/placeholder.ts'
import { isRendered, listOriginFiles } from '../../source/rendered-file.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { getSpanText, type Span } from '../../source/span.ts'
import { type FileEdit, outlineYamlFile } from './file-edits.ts'
import { type DeploymentContext, isVariablesFile, mentions } from './unrelated-edits.ts'

/** `isCompared` tells whether each edit of a rendered file is a listed change or has no effect. */
export function createRenderedEditTest(
  context: DeploymentContext,
  isCompared: (file: SourceFile) => boolean,
): (edit: FileEdit) => boolean {
  const uses = context.nodes
    .flatMap(listRenderedFiles)
    .flatMap(file => listOriginFiles(file).flatMap(({ path }) => (hasTemplateSuffix(path) ? { path, file } : [])))
  const byTemplate = groupBy(uses, ({ path }) => path)

  /** An unknown value looks the same in both revisions, whatever it depends on. */
  const isSettled = (path: string, dependsOnEdit: (origin: Span) => boolean): boolean =>
    byTemplate.get(path)?.every(({ file }) => isCompared(file) && !listUnknownOrigins(file).some(dependsOnEdit)) ===
    true

  return ({ path: [root, top], before, after }) => {
    const { file } = root!.span
    if (byTemplate.has(file.path)) {
      const edited = [before, after].flatMap(part => part?.span ?? [])
      const names = followNames(
        edited.flatMap(span => listAssignedNames(getSpanText(span))),
        context.files,
      )
      const overlaps = (origin: Span) =>
        edited.some(span => span.file.text === origin.file.text && span.start < origin.end && origin.start < span.end)
      return isSettled(file.path, origin => overlaps(origin) || mentionsAny(getSpanText(origin), names))
    }
    if (!top || !isVariablesFile(file.path) || byTemplate.size === 0) return false

    const names = followNames([top.key], context.files)
    const users = context.files.filter(({ path, text }) => !isVariablesFile(path) && mentionsAny(text, names))
    const dependsOnEdit = (origin: Span) => mentionsAny(getSpanText(origin), names)
    return users.length > 0 && users.every(({ path }) => isSettled(path, dependsOnEdit))
  }
}

function listRenderedFiles({ deployed, deployment }: Node): readonly SourceFile[] {
  if (!deployed || deployment?.kind !== 'ansible') return []
  const { cassandraYaml, rackdc, topology, environmentScript, jvmOptions = [], wireguard = [] } = deployed
  return [cassandraYaml, rackdc, topology, environmentScript, ...jvmOptions, ...wireguard].filter(file => !!file)
}

function listUnknownOrigins(file: SourceFile): readonly Span[] {
  if (!isRendered(file)) return []
  return file.segments.flatMap(({ end, origins }, index) =>
    containsPlaceholder(file.text.slice(file.segments[index - 1]?.end ?? 0, end)) ? origins : [],
  )
}

const mentionsAny = (text: string, names: ReadonlySet<string>): boolean => [...names].some(name => mentions(text, name))

/** Lists what a line of a template assigns, as `x` in `{% set x = y %}` and in `{% for x in y %}`. */
function listAssignedNames(line: string): readonly string[] {
  const targets = [...line.matchAll(/\b(?:set|for) ([\w, ]{1,200})/g)].map(([, target]) => target!.split(' in ')[0]!)
  return targets.flatMap(target => target.split(/[, ]/)).filter(Boolean)
}

/** Adds the variables that are computed from these, in files of variables and in templates. */
function followNames(start: readonly string[], files: readonly SourceFile[]): ReadonlySet<string> {
  const names = new Set(start)
  for (const name of names)
    for (const file of files.filter(({ text }) => text.includes(name))) {
      const derived = isVariablesFile(file.path)
        ? outlineYamlFile(file)
            .parts.flatMap(root => root.children?.parts ?? [])
            .flatMap(({ key, content }) => (mentions(content.replace(/\d{1,9}:/g, ' '), name) ? key : []))
        : file.text.split('\n').flatMap(line => (mentions(line, name) ? listAssignedNames(line) : []))
      for (const other of derived) names.add(other)
    }
  return names
}
