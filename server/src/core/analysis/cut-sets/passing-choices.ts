/**
 * Who may pass a write on in the other datacenters, as the search for fatal sets needs it: a coordinator serves as long
 * as some choice of these replicas does, so it is looked at once for each choice.
 */

import { neededOf } from '../requests/request-answer.ts'
import { isPassedOn } from '../requests/request-checks.ts'
import { cuttersOf, type Member, type PassingReplicas, type PathQuestion, unitOf } from './path-coordinators.ts'
import { needsOf } from './unit-rows.ts'

/** More choices than these are not looked at. */
const mostChoices = 27

/** Undefined where they are too many; one empty choice where nothing depends on it. */
export function passingChoices(
  question: PathQuestion,
  members: readonly Member[],
): readonly PassingReplicas[] | undefined {
  const { shape, checks, client } = question
  if (!isPassedOn(checks)) return [new Map()]
  let choices: readonly PassingReplicas[] = [new Map()]
  for (const [datacenter, name] of shape.datacenters.entries()) {
    const there = members.map(({ node }) => node).filter(node => shape.datacenterOf[node] === datacenter)
    const isCounted = needsOf(checks).some(
      need => (need.datacenter === null || need.datacenter === name) && neededOf(need.needed, there.length) > 1,
    )
    if (name === client || !isCounted || !canPart(question, there)) continue
    if (choices.length * there.length > mostChoices) return undefined
    choices = choices.flatMap(choice => there.map(first => new Map([...choice, [datacenter, first]])))
  }
  return choices
}

/** Whether a loss can part two of these, or they do not talk as it is. */
function canPart(question: PathQuestion, nodes: readonly number[]): boolean {
  return nodes.some(a => {
    return nodes.some(b => {
      const cutters = cuttersOf(question, a, b)
      return !cutters || cutters.some(unit => unit !== unitOf(question, a) && unit !== unitOf(question, b))
    })
  })
}
