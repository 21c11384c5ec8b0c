/**
 * The settings of every release line, as its jars have them.
 * Made by `npm run generate` from tasks/catalogue/releases.tsv. Do not edit.
 */
import line311 from './3.11.json'
import line40 from './4.0.json'
import line41 from './4.1.json'
import line50 from './5.0.json'
import line60 from './6.0.json'
import type { VersionSeries } from './version-series.ts'

export const catalogueData: { readonly [L in VersionSeries]: unknown } = {
  '3.11': line311,
  '4.0': line40,
  '4.1': line41,
  '5.0': line50,
  '6.0': line60,
}
