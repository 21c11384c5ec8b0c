/** The cassandra-rackdc.properties that comes with Cassandra, which a node keeps unless a task replaces it. */
import { memoize } from '../../../cache/memoize.ts'
import { defaultRackdcText } from '../../../catalog/default-config-files.ts'
import { createBuiltInDefaultText, toRenderedFile } from '../../../source/mapped-text.ts'
import type { SourceFile } from '../../../source/source-file.ts'
import type { Span } from '../../../source/span.ts'
import type { AnsibleHostFile, FileLocation } from './host-file.ts'
import type { RunResult } from './playbook-run.ts'

export const rackdcName = 'cassandra-rackdc.properties'

/** `span` is the task that installs or edits the file. Edits often enable a setting that is commented out. */
export function createStockRackdc(span: Span, { path, declaration }: FileLocation): AnsibleHostFile {
  const text = createBuiltInDefaultText(`${defaultRackdcText}#dc_suffix=\n# prefer_local=true\n`, span)
  const file = toRenderedFile(text, path, declaration)
  return { target: { kind: 'rackdc', name: rackdcName }, span, origin: 'edited', isStock: true, file, gaps: [] }
}

const hasCodeLine = (text: string, pattern: RegExp): boolean =>
  text.split('\n').some(line => pattern.test(line.split('#', 1)[0]!))

const mentionsRackdc = memoize(({ path, text }: SourceFile) => path.includes('rackdc') || hasCodeLine(text, /rackdc/))

export const readsRackdc = memoize(({ text }: SourceFile) =>
  hasCodeLine(text, /GossipingPropertyFileSnitch|RackDCFileLocationProvider/),
)

/** Finds the task that installs Cassandra, unless anything in the project or missing from it may replace the file. */
export function findUntouchedInstallation(runs: readonly RunResult[], files: readonly SourceFile[]): Span | undefined {
  const run = runs.find(({ installation }) => installation)
  const isIncomplete = runs.some(({ gaps, mayDefineVariables }) => gaps.length > 0 || mayDefineVariables)
  return !run || isIncomplete || files.some(mentionsRackdc) ? undefined : run.installation
}
