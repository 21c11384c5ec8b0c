/** Writes a report to standard output, or to the file given by `--output-file`. */
import type { CliHost } from './host.ts'

/** Writes the report. If the file cannot be written, prints an error and returns true. */
export function writeReport(text: string, outputFile: string | undefined, host: CliHost): boolean {
  if (outputFile === undefined) {
    host.write(text)
    return false
  }
  const writeError = host.writeFile('', outputFile, text)
  if (writeError) host.writeStderr(`foretell: Cannot write --output-file ${outputFile}: ${writeError.reason}\n`)
  return writeError !== undefined
}
