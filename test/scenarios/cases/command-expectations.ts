/**
 * Runs the `simulate` and `resilience` commands that a case lists, and compares their JSON output with the
 * expectations.
 */
import { runCli } from './run-cli.ts'

/** One entry of `run` in `case.json`: a command and its expected result. */
export interface CommandExpectation {
  readonly argv: readonly string[]
  /** The acceptable verdicts. */
  readonly verdict?: readonly string[]
  /** Whether any other verdict is also acceptable, provided that the outcome states its assumptions. */
  readonly orAssuming?: boolean
  readonly dependsOnCoordinator?: boolean
  readonly fraction?: 'unknown'
  /** The number of seconds after which hints are no longer stored. */
  readonly hintsStop?: number
  /** The expected size of the minimal cut sets, in nodes, racks and tunnels. */
  readonly nodes?: number
  readonly racks?: number
  readonly tunnels?: number
}

interface JsonOutcome {
  readonly verdict: string
  readonly dependsOnCoordinator: boolean
  readonly ring: { readonly fraction: number | null }
  readonly assuming?: readonly string[]
}
interface JsonClusterResult {
  readonly outcomes?: readonly JsonOutcome[]
  readonly timeline?: readonly { readonly after: number; readonly event: string }[]
  readonly rows?: readonly { readonly smallestFatal: Record<string, { readonly size: number | null }> }[]
}

/** Runs each command in `folder` and returns one line for each expectation that is not met. */
export async function checkCommands(folder: string, expectations: readonly CommandExpectation[]): Promise<string[]> {
  const mismatches: string[] = []
  for (const expectation of expectations) {
    const { status, output, errorOutput } = await runCli(folder, [...expectation.argv, '--format', 'json'])
    const commandLine = expectation.argv.join(' ')
    if (status !== 0) mismatches.push(`${commandLine} exits ${status}: ${errorOutput.trim()}`)
    else {
      const result: JsonClusterResult = JSON.parse(output).clusters[0]
      mismatches.push(
        ...[...checkOutcomes(result, expectation), ...checkCutSetSizes(result, expectation)].map(
          mismatch => `${commandLine}: ${mismatch}`,
        ),
      )
    }
  }
  return mismatches
}

function checkOutcomes({ outcomes = [], timeline = [] }: JsonClusterResult, expectation: CommandExpectation): string[] {
  const { argv, verdict, orAssuming, dependsOnCoordinator, fraction, hintsStop } = expectation
  const verdicts = [...new Set(outcomes.map(outcome => outcome.verdict))]
  const hasAcceptedAssumptions = orAssuming === true && outcomes.some(({ assuming = [] }) => assuming.length > 0)
  const hintStopTimes = timeline.filter(({ event }) => event === 'hints-stop').map(({ after }) => after)
  const hasPartialFraction = ({ ring }: JsonOutcome) => ring.fraction !== null && ring.fraction > 0 && ring.fraction < 1
  const differsOnCoordinator = (outcome: JsonOutcome) => outcome.dependsOnCoordinator !== dependsOnCoordinator
  return [
    argv[0] === 'simulate' && outcomes.length === 0 && 'no outcome',
    verdict &&
      !hasAcceptedAssumptions &&
      verdicts.some(actual => !verdict.includes(actual)) &&
      `${verdicts} instead of ${verdict}`,
    dependsOnCoordinator !== undefined && outcomes.some(differsOnCoordinator) && 'dependsOnCoordinator is wrong',
    fraction === 'unknown' && outcomes.some(hasPartialFraction) && 'a share of the ring is given that nobody knows',
    hintsStop !== undefined &&
      String(hintStopTimes) !== String(hintsStop) &&
      `hints stop after ${hintStopTimes}, not ${hintsStop} s`,
  ].filter(problem => typeof problem === 'string')
}

function checkCutSetSizes({ rows = [] }: JsonClusterResult, expectation: CommandExpectation): string[] {
  return (['nodes', 'racks', 'tunnels'] as const).flatMap(unit => {
    const expectedSize = expectation[unit]
    if (expectedSize === undefined) return []
    const sizes = [...new Set(rows.map(({ smallestFatal }) => smallestFatal[unit]?.size))]
    return sizes.length === 1 && sizes[0] === expectedSize
      ? []
      : [`smallest fatal ${unit} ${sizes} instead of ${expectedSize}`]
  })
}
