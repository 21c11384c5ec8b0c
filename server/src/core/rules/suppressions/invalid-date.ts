import { joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { fileEntity } from '../../model/entity.ts'
import { parseExpiryDate } from '../../project-config/expiry-date.ts'
import { getProjectConfig } from '../../project-config/foretell-yaml.ts'
import { type DateProblem, getSuppressionComments } from '../../project-config/suppression-comment.ts'
import { isRendered } from '../../source/rendered-file.ts'
import { defineRule } from '../rule.ts'

const problemDescriptions: Readonly<Record<DateProblem['kind'], string>> = {
  ambiguous: 'is an ambiguous date (day/month or month/day)',
  impossible: 'does not exist',
  incomplete: 'is not a full date',
  misplaced: 'is read as part of the reason',
}

export default defineRule({
  id: 'suppressions/invalid-date',
  scope: 'file',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'suppression with an invalid date',
  description: joinParagraphs(
    joinSentences(
      'Reports a suppression whose `until` date is ambiguous (01/02/2027), incomplete,',
      'impossible or in the wrong position.',
    ),
    'A suppression is a `foretell: ignore` comment or a `suppress` entry in foretell.yaml.',
  ),
  rationale: joinSentences(
    'Findings may stay hidden longer than you intended,',
    'because Foretell cannot tell when the suppression ends.',
  ),
  remedy: joinSentences(
    'Use the date format `2027-01-31`.',
    'In a `foretell: ignore` comment, put `until 2027-01-31` directly after the rule id.',
  ),
  sources: ['Foretell: suppressions'],
  invalid: `
#- db1/cassandra-rackdc.properties
# foretell: ignore syntax/properties-trailing-comment until 01/02/2027 the node is rebuilt then
#^^^^^^^^^^^^^^^^^... warning[suppressions/invalid-date]: is an ambiguous date
dc=dc1 # the first
rack=r1
`,
  valid: `
#- today: 2027-01-15
#- db1/cassandra-rackdc.properties
# foretell: ignore syntax/properties-trailing-comment until 2027-02-01 the node is rebuilt then
dc=dc1 # the first
rack=r1
`,
  *check({ parsed }) {
    // The comments in a rendered file are checked in the files that it comes from.
    if (isRendered(parsed.file)) return
    for (const { dateProblem, span } of getSuppressionComments(parsed.file))
      if (dateProblem)
        yield {
          span,
          headline: describeProblem(dateProblem),
          help: 'Put `until YYYY-MM-DD` directly after the rule id',
          entities: [fileEntity(parsed.file)],
        }
    if (parsed.kind !== 'foretell-yaml') return
    for (const { until, span } of getProjectConfig(parsed).suppress) {
      const date = until === undefined ? undefined : parseExpiryDate(until)
      if (date && date.kind !== 'valid')
        yield { span, headline: describeProblem(date), help: 'Set `until` to a date in the form `YYYY-MM-DD`' }
    }
  },
})

function describeProblem({ kind, text }: DateProblem): string {
  // An impossible date in the form YYYY-MM-DD is still compared with today, so such a suppression can expire.
  const effect = kind === 'impossible' ? 'will not expire as intended' : 'will never expire'
  return msg`This suppression ${effect}, because "${text}" ${problemDescriptions[kind]}`
}
