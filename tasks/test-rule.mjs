/**
 * `npm run test:rule -- seeds/too-few`: asks of a rule, or of a group of them (`seeds`), what test/properties/rules.test.ts asks
 * of all, with the same code and in a tenth of the time. `--all` asks all and says only what is wrong.
 */
import { loadSources } from './load-sources.mjs'

const words = process.argv.slice(2)
if (words.length === 0) {
  console.error('npm run test:rule -- group/pattern …, or --all')
  process.exit(2)
}
const { allRules, listOverlappingRules, ruleChecks, selectRules } = await loadSources('test/properties/rule-checks.ts')
const everyRule = words.includes('--all')
const { rules, unknown } = everyRule ? { rules: allRules, unknown: [] } : selectRules(words)
for (const problem of unknown) console.error(problem)

let asked = 0
let failed = 0
for (const rule of rules) {
  const answers = ruleChecks.map(({ name, problems }) => ({ name, wrong: problems(rule) }))
  const bad = answers.filter(({ wrong }) => wrong.length > 0)
  asked += answers.length
  failed += bad.length
  const shown = everyRule ? bad : answers
  if (shown.length > 0) console.log(rule.id)
  for (const { name, wrong } of shown) {
    console.log(`  ${wrong.length === 0 ? '✓' : '✗'} ${name}`)
    for (const problem of wrong) console.log(`      ${problem}`)
  }
  const overlapping = everyRule ? [] : listOverlappingRules(rule)
  if (overlapping.length > 0)
    console.log(`  ! also reported at the same span, so consider supersededBy: ${overlapping.join(', ')}`)
}
console.log(`${rules.length} of ${allRules.length} rules, ${asked} asked, ${failed} failed`)
process.exitCode = failed > 0 || unknown.length > 0 ? 1 : 0
