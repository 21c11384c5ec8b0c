/** Splits a file into the parts that each run something: Compose services, YAML documents, or shell commands. */

import { memoize } from '../../cache/memoize.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { hasComposeStructure } from '../../syntax/deployment-candidates.ts'

/** It has the path of its file, so that relative paths in it resolve as they do there. */
export interface Command extends SourceFile {
  /** The offset in the file. */
  readonly start: number
}

export const listCommands = memoize(({ path, text }: SourceFile): readonly Command[] => {
  const startsCommand = createBoundaryTest(path, text)
  const commands: { path: string; text: string; start: number }[] = []
  let [offset, previous] = [0, '']
  for (const line of text.split('\n')) {
    if (startsCommand(line, previous) || offset === 0) commands.push({ path, text: '', start: offset })
    if (!/^\s*#/.test(line)) commands.at(-1)!.text += `${line}\n`
    offset += line.length + 1
    previous = line
  }
  return commands
})

function createBoundaryTest(path: string, text: string): (line: string, previous: string) => boolean {
  if (!/\.ya?ml$/.test(path)) return (_, previous) => !/[\\`]\r?$/.test(previous)
  if (!hasComposeStructure(text)) return line => /^(?:---|[ \t]{0,9}- (?:name|run):)/.test(line)
  const services = text.slice(text.search(/^["']?services/m))
  const indent = /^( +)[\w"']/m.exec(services)?.[1]?.length ?? 0
  let isInServices = false
  return line => {
    const column = line.search(/\S/)
    if (column < 0 || line[column] === '#') return false
    if (column === 0) isInServices = line.includes('services')
    return column === 0 || (isInServices && column === indent)
  }
}
