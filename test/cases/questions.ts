/** What a case asks of `simulate` and `resilience` beside `check`, and how their JSON is held against it. */
import { runCli } from './run-cli.ts'

export interface Question {
  readonly argv: readonly string[]
  /** The verdicts that are right. */
  readonly verdict?: readonly string[]
  /** Another verdict is right, too, where it says what it assumes. */
  readonly orAssuming?: boolean
  readonly dependsOnCoordinator?: boolean
  readonly fraction?: 'unknown'
  /** Seconds after which hints stop. */
  readonly hintsStop?: number
  /** Sizes of the smallest losses that break it. */
  readonly nodes?: number
  readonly racks?: number
  readonly tunnels?: number
}

interface Outcome {
  readonly verdict: string
  readonly dependsOnCoordinator: boolean
  readonly ring: { readonly fraction: number | null }
  readonly assuming?: readonly string[]
}
interface Answer {
  readonly outcomes?: readonly Outcome[]
  readonly timeline?: readonly { readonly after: number; readonly event: string }[]
  readonly rows?: readonly { readonly smallestFatal: Record<string, { readonly size: number | null }> }[]
}

export async function wrongAnswers(folder: string, questions: readonly Question[]): Promise<string[]> {
  const wrong: string[] = []
  for (const question of questions) {
    const { status, output, complaint } = await runCli(folder, [...question.argv, '--format', 'json'])
    const asked = question.argv.join(' ')
    if (status !== 0) wrong.push(`${asked} exits ${status}: ${complaint.trim()}`)
    else {
      const answer: Answer = JSON.parse(output).clusters[0]
      wrong.push(...[...wrongOutcomes(answer, question), ...wrongSizes(answer, question)].map(it => `${asked}: ${it}`))
    }
  }
  return wrong
}

function wrongOutcomes({ outcomes = [], timeline = [] }: Answer, question: Question): string[] {
  const { argv, verdict, orAssuming, dependsOnCoordinator, fraction, hintsStop } = question
  const verdicts = [...new Set(outcomes.map(outcome => outcome.verdict))]
  const isExcused = orAssuming === true && outcomes.some(({ assuming = [] }) => assuming.length > 0)
  const stops = timeline.filter(({ event }) => event === 'hints-stop').map(({ after }) => after)
  const isShare = ({ ring }: Outcome) => ring.fraction !== null && ring.fraction > 0 && ring.fraction < 1
  const isOtherwise = (outcome: Outcome) => outcome.dependsOnCoordinator !== dependsOnCoordinator
  return [
    argv[0] === 'simulate' && outcomes.length === 0 && 'no outcome',
    verdict && !isExcused && verdicts.some(one => !verdict.includes(one)) && `${verdicts} instead of ${verdict}`,
    dependsOnCoordinator !== undefined && outcomes.some(isOtherwise) && 'dependsOnCoordinator is wrong',
    fraction === 'unknown' && outcomes.some(isShare) && 'a share of the ring is given that nobody knows',
    hintsStop !== undefined && String(stops) !== String(hintsStop) && `hints stop after ${stops}, not ${hintsStop} s`,
  ].filter(problem => typeof problem === 'string')
}

function wrongSizes({ rows = [] }: Answer, question: Question): string[] {
  return (['nodes', 'racks', 'tunnels'] as const).flatMap(unit => {
    const wanted = question[unit]
    if (wanted === undefined) return []
    const sizes = [...new Set(rows.map(({ smallestFatal }) => smallestFatal[unit]?.size))]
    return sizes.length === 1 && sizes[0] === wanted ? [] : [`smallest fatal ${unit} ${sizes} instead of ${wanted}`]
  })
}
