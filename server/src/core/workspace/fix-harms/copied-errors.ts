/** Recognizes an edit that gives a host a line which is an error on another host. */

import { lazy, memoize, memoizeWithKey } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import { runToCompletion } from '../../control-flow/task.ts'
import type { EntityResolver } from '../../findings/entity-names.ts'
import { isAboutDraft } from '../../findings/faults.ts'
import { isErrorOrWarning, type RawFinding } from '../../findings/finding.ts'
import { isAboutCopy } from '../../findings/phases/replaced-findings.ts'
import { hasTrait } from '../../findings/rule-by-id.ts'
import { findLineAt, getLineText } from '../../source/line-index.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, type Span } from '../../source/span.ts'
import { applyEdits, type TextEdit } from '../../source/text-edit.ts'
import { findYamlEntry } from '../../syntax/yaml/yaml-tree.ts'
import { readSettingSections, type SettingLine } from '../causes/setting-lines.ts'

export interface ErrorLines {
  readonly has: (span: Span) => boolean
  /** Checks whether a fix of the finding writes a setting that has an error elsewhere in its cluster. */
  readonly isCopiedBy: (edits: readonly TextEdit[], finding: RawFinding) => boolean
}

/** Reads whole lines, apart from the file around them. An error about a datacenter or a rack is not about its name. */
const readLines = (text: string): readonly SettingLine[] =>
  readSettingSections({ path: '', text })
    .flatMap(({ lines }) => [...lines.values()])
    .filter(({ key, value }) => value !== '' && key !== 'dc' && key !== 'rack')

/** A class is the same with and without its package. */
const getSettingKey = ({ key, value }: SettingLine): string =>
  `${key} ${value.replace(/^org\.apache\.cassandra\.\w{1,40}\./, '').replaceAll(' ', '')}`

const getLine = ({ file, start }: Span) => findLineAt(file, start)

const getLineKey = (span: Span): string => `${getLine(span).line} ${span.file.path}`

const findSettingKey = memoize(
  (span: Span): string | undefined => readLines(getLineText(span.file, getLine(span).line)).map(getSettingKey)[0],
)

/** A longer line is a whole mapping, and not the value of one setting. It may have thousands of findings. */
const maxLineLength = 10_000

function isSettingLine(span: Span): boolean {
  const { start, end } = getLine(span)
  return end - start <= maxLineLength
}

/** Every pass asks again, and one fix can edit the file of each node. */
export const listWrittenLines = memoizeWithKey(readWrittenLines, ({ span, newText }) => [
  span.file,
  `${span.start} ${span.end} ${newText}`,
])

function readWrittenLines({ span, newText }: TextEdit): readonly SettingLine[] {
  if (!isSettingLine(span)) return []
  const { file } = span
  const { start } = getLine(span)
  const text = file.text.slice(start, file.text.indexOf('\n', span.end) >>> 0)
  const excerpt: SourceFile = { path: '', text }
  const edited = applyEdits(excerpt, [{ span: createSpan(excerpt, span.start - start, span.end - start), newText }])
  const kept = new Set(readLines(text).map(getSettingKey))
  return readLines(edited).filter(line => !kept.has(getSettingKey(line)))
}

/** A finding may be shown elsewhere than on the settings that it names, as on the variable of a container. */
function listFaultyLines({ span, entities, relatedEntities }: RawFinding): readonly Span[] {
  const settings = [...entities, ...relatedEntities].flatMap(entity =>
    entity.kind === 'setting' && entity.owner.kind === 'cassandra-yaml' && entity.owner.file !== span.file
      ? (findYamlEntry(entity.owner.root, entity.name)?.span ?? [])
      : [],
  )
  return span.isAnchor ? settings : [span, ...settings]
}

/** These rules say only that hosts differ, and not which value is wrong. */
export const isDrift = ({ rule, severity }: RawFinding): boolean =>
  severity !== 'error' && (rule.startsWith('drift/') || hasTrait(rule, 'only-compares'))

/**
 * Checks whether the first fix corrects the value of another setting. A node with the wrong storage_port cannot reach
 * its seeds, but their list is right.
 */
function blamesOtherLine(finding: RawFinding, span: Span, names: EntityResolver): boolean {
  const edits = runToCompletion(finding.fixes(names))[0]?.edits ?? []
  const replacesOtherValue = (edit: TextEdit): boolean =>
    edit.span.end > edit.span.start && edit.newText !== '' && getLineKey(edit.span) !== getLineKey(span)
  return edits.length > 0 && edits.every(replacesOtherValue)
}

export function indexErrorLines(findings: readonly RawFinding[], names: EntityResolver): ErrorLines {
  const getCluster = ({ entities: [subject] }: RawFinding) => subject && names.findCluster(subject)
  const getFaults = lazy(() =>
    findings
      .filter(finding => isErrorOrWarning(finding) && !isDrift(finding) && !isAboutDraft(finding))
      .flatMap(finding =>
        listFaultyLines(finding)
          .filter(isSettingLine)
          .map(span => ({ finding, span })),
      ),
  )

  const getByLine = lazy(() => groupBy(getFaults(), ({ span }) => getLineKey(span)))
  const getBySetting = lazy(() => groupBy(getFaults(), ({ span }) => findSettingKey(span)))
  const listKinds = memoize((faults: Readonly<ReturnType<typeof getFaults>>) => {
    const wrong = faults.filter(({ finding, span }) => !blamesOtherLine(finding, span, names))
    return [...groupBy(wrong, ({ finding }) => `${finding.rule} ${finding.severity}`).values()].map(some => ({
      sample: some[0]!.finding,
      clusters: new Set(some.map(({ finding }) => getCluster(finding))),
    }))
  })

  const isCopied = (edit: TextEdit, finding: RawFinding): boolean => {
    const own = getByLine().get(getLineKey(edit.span)) ?? []
    // A fault that the edited line has already does not spread. A warning counts only against mere conformity.
    const spreads = ({ rule, severity }: RawFinding) =>
      severity === 'error'
        ? rule !== finding.rule && !own.some(fault => fault.finding.rule === rule)
        : isDrift(finding) && own.length === 0
    return listWrittenLines(edit).some(line =>
      listKinds(getBySetting().get(getSettingKey(line)) ?? []).some(
        ({ sample, clusters }) => spreads(sample) && clusters.has(getCluster(finding)),
      ),
    )
  }

  return {
    has: span => getByLine().has(getLineKey(span)),
    // The errors that an unfinished copy causes are on right lines.
    isCopiedBy: (edits, finding) => !isAboutCopy(finding) && edits.some(edit => isCopied(edit, finding)),
  }
}
