/** Where a report goes: to standard output, or into the file that the operator names. */
import type { Host } from './host.ts'

/** Whether it could not be written; that is said. */
export function writeReport(text: string, outputFile: string | undefined, host: Host): boolean {
  if (outputFile === undefined) {
    host.write(text)
    return false
  }
  const writeError = host.writeFile('', outputFile, text)
  if (writeError) host.writeStderr(`foretell: --output-file ${outputFile}: ${writeError.reason}\n`)
  return writeError !== undefined
}
