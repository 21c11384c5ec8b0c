/** Defines test suites that use the optional corpus of real files. Without the corpus, they are reported as skipped. */
import { describe, test } from 'vitest'
import { corpus, type FileCollection, fixtures } from './read-corpus.ts'

type DefineTests = (collection: FileCollection) => void

/** Defines a suite that needs the corpus. */
export function describeCorpus(name: string, defineTests: DefineTests): void {
  const collection = corpus
  if (collection) describe(`${name} (corpus)`, () => defineTests(collection))
  else test(`${name} (corpus)`, ({ skip }) => skip('FORETELL_CORPUS is not set'))
}

/** Defines the same suite twice: for the fixtures and for the corpus. */
export function describeFixturesAndCorpus(name: string, defineTests: DefineTests): void {
  describe(`${name} (fixtures)`, () => defineTests(fixtures))
  describeCorpus(name, defineTests)
}
