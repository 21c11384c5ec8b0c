/** Reads every file of a folder, and parses those of YAML with the package `yaml`: what a cold start is held against. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseAllDocuments } from 'yaml'

for (const entry of readdirSync(process.argv[2], { recursive: true, withFileTypes: true })) {
  if (!entry.isFile()) continue
  const text = readFileSync(join(entry.parentPath, entry.name), 'utf8')
  if (/\.ya?ml$/.test(entry.name)) parseAllDocuments(text, { version: '1.1', prettyErrors: false })
}
