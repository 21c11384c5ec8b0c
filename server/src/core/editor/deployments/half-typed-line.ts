/**
 * Completion in a deployment file whose current line is not valid YAML yet. Such a file declares no nodes, so the
 * completion runs in a snapshot in which the line is finished.
 */
import type { SourceFile } from '../../source/source-file.ts'
import { parseKubernetesYaml } from '../../syntax/yaml/tool-yaml.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { CompletionItem } from '../editor-types.ts'

/** Returns undefined if the file is valid YAML, or if finishing the line at `offset` does not make it valid. */
export function completeHalfTypedLine(
  snapshot: Snapshot,
  file: SourceFile,
  offset: number,
  complete: (finished: Snapshot) => readonly CompletionItem[],
): readonly CompletionItem[] | undefined {
  const { path, text } = file
  if (!parseKubernetesYaml(file).problem) return undefined
  const lineEnd = offset + text.slice(offset).search(/[\r\n]|$/)
  const ending = [': x', '"', "'", ']', '}', '"]', '"}'].find(
    candidate => !parseKubernetesYaml({ path, text: insertAt(text, lineEnd, candidate) }).problem,
  )
  if (ending === undefined) return undefined
  return complete(snapshot.withTexts(new Map([[path, insertAt(text, lineEnd, ending)]]))).map(item => {
    const needsColon = ending === ': x' && item.kind === 'key' && item.insertText === item.label
    const { start, end } = item.replace
    return {
      ...item,
      insertText: needsColon ? `${item.insertText}: ` : item.insertText,
      replace: { file, start: Math.min(start, lineEnd), end: Math.min(end, lineEnd) },
    }
  })
}

const insertAt = (text: string, offset: number, insertion: string) =>
  text.slice(0, offset) + insertion + text.slice(offset)
