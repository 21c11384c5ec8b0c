/** The sign of a cassandra.yaml under any name. It needs no catalog of settings, so the extension can use it too. */
import type { SourceFile } from '../../source/source-file.ts'

export const hasSeedProvider = ({ path, text }: SourceFile): boolean =>
  /\.ya?ml$/i.test(path) && /^seed_provider:/m.test(text)
