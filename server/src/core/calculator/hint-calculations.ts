/** Calculations on what an outage leaves to be delivered: hints, and logged batches. */

import * as z from 'zod/mini'
import {
  batchReplayAge,
  batchReplayInterval,
  batchReplayRate,
  type HintBacklog,
  hintBacklog,
  hintBytes,
} from '../analysis/time/hint-backlog.ts'
import { defaultGcGraceSeconds } from '../catalog/cql-replication.ts'
import { sayTold } from '../format/told-number.ts'
import {
  amount,
  atLeastOne,
  calculation,
  numberByDatacenter,
  ReleaseDefaults,
  release,
  type Step,
  settings,
  word,
} from './calculation.ts'

export const hints = calculation(
  () => ({
    release,
    nodes: numberByDatacenter,
    replication: numberByDatacenter,
    lost: numberByDatacenter,
    writeDatacenters: z.optional(z.array(word, 'a list of datacenters')),
    writesPerS: amount,
    mutationBytes: amount,
    outageS: amount,
    roundTripMs: z._default(amount, 0),
    gcGraceS: z._default(amount, defaultGcGraceSeconds),
    diskFreeBytes: z.optional(amount),
    settings: settings(),
  }),
  inputs => {
    const { nodes, lost, outageS, gcGraceS, diskFreeBytes, settings: typed } = inputs
    const defaults = new ReleaseDefaults(inputs.release)
    const writers = inputs.writeDatacenters ?? Object.keys(nodes)
    const coordinators = sum(writers.map(name => Math.max(0, (nodes[name] ?? 0) - (lost[name] ?? 0))))
    const bytes = hintBytes(inputs.mutationBytes, gcGraceS)
    const enabled = typed.hintsEnabled ?? true
    /** Of all coordinators, for each lost node. */
    const stored = Object.entries(lost).flatMap(([name, count]) => {
      const here = nodes[name] ?? 0
      const share = here > 0 ? Math.min(inputs.replication[name] ?? 0, here) / here : 0
      return Array.from({ length: count }, () => inputs.writesPerS * share * bytes)
    })
    const backlog = hintBacklog({
      release: inputs.release,
      targets: coordinators > 0 ? stored.map(rate => rate / coordinators) : [],
      endpoints: sum(Object.values(nodes)),
      outageSeconds: outageS,
      roundTripMillis: inputs.roundTripMs,
      settings: {
        throttle: defaults.number(times(typed.hintThrottleKiB, 1024), 'hinted_handoff_throttle'),
        threads: defaults.number(typed.hintThreads, 'max_hints_delivery_threads'),
        window: defaults.number(times(typed.hintWindowS, 1000), 'max_hint_window') / 1000,
        sizePerHost: defaults.number(typed.hintsPerHostBytes, 'max_hints_size_per_host'),
        windowIsPersistent: defaults.truth('hint_window_persistent_enabled'),
        enabled,
        phiConvictThreshold: defaults.number(typed.phi, 'phi_convict_threshold'),
      },
    })
    return {
      answers: {
        hintBytes: bytes,
        hintedS: backlog.hintedSeconds,
        repairOwed: backlog.repairOwed,
        clusterBytesPerS: enabled ? sum(stored) : 0,
        perCoordinatorBytes: backlog.bytes,
        perCoordinatorPerTargetBytes: backlog.bytesPerTarget,
        perTargetRate: backlog.rate ?? null,
        deliveryS: backlog.deliverySeconds,
        capReachedS: backlog.capReachedSeconds ?? null,
        secondNotHintedFromS: backlog.refusal?.from ?? null,
        secondNotHintedUntilS: backlog.refusal?.until ?? null,
        arrivingAtNode: backlog.rate === undefined ? null : backlog.rate * coordinators,
        expiresBeforeDelivered: outageS + backlog.deliverySeconds > gcGraceS,
        ...(diskFreeBytes === undefined ? {} : { fits: backlog.bytes <= diskFreeBytes }),
      },
      steps: backlogSteps(backlog),
      assuming: defaults.assuming,
    }
  },
)

const sum = (numbers: readonly number[]) => numbers.reduce((all, one) => all + one, 0)
const times = (value: number | undefined, factor: number) => (value === undefined ? undefined : value * factor)

function backlogSteps(backlog: HintBacklog): readonly Step[] {
  const { hintedSeconds, bytes, rate, limitedBy, deliverySeconds, capReachedSeconds, repairOwed } = backlog
  const told = (value: number, unit: 's' | 'B' | 'B/s', relation: 'about' | 'atLeast') =>
    sayTold({ value, unit, relation })
  if (bytes === 0) return [{ what: 'hints', says: 'none are stored' }]
  const steps: Step[] = [
    {
      what: 'stored',
      says: `${told(bytes, 'B', 'about')} on each coordinator, in ${told(hintedSeconds, 's', 'about')}`,
    },
  ]
  if (capReachedSeconds !== undefined)
    steps.push({ what: 'full', says: `after ${told(capReachedSeconds, 's', 'about')}: max_hints_size_per_host` })
  if (rate === undefined) steps.push({ what: 'delivery', says: 'unknown: nothing declared limits it' })
  else {
    steps.push({
      what: 'delivery',
      says: `${told(deliverySeconds, 's', 'atLeast')}, starting up to 20 s after the return`,
    })
    const why = {
      throttle: 'hinted_handoff_throttle, divided by the number of other nodes',
      'round trip': 'one page of hints for each round trip',
      'nothing known': '',
    }[limitedBy]
    steps.push({ what: 'limited by', says: `${why}: ${told(rate, 'B/s', 'about')} from each coordinator to each node` })
  }
  if (backlog.refusal) {
    const { from, until } = backlog.refusal
    const span = `from ${told(from, 's', 'about')} to ${told(until, 's', 'atLeast')} after the first`
    steps.push({ what: 'a second loss', says: `is not hinted ${span} (hint_window_persistent_enabled)` })
  }
  return [
    ...steps,
    { what: 'repair', says: repairOwed ? 'owed: some writes have no hint' : 'not owed once hints are delivered' },
  ]
}

export const bytesOfHint = calculation(
  () => ({ mutationBytes: amount, gcGraceS: z._default(amount, defaultGcGraceSeconds) }),
  ({ mutationBytes, gcGraceS }) => {
    const bytes = hintBytes(mutationBytes, gcGraceS)
    return {
      answers: { bytes },
      steps: [{ what: 'one hint', says: `exactly ${bytes} bytes on disk, unless hints_compression is set` }],
      assuming: [],
    }
  },
)

export const batchlog = calculation(
  () => ({ release, nodes: atLeastOne, throttleKiB: z.optional(amount), settings: settings() }),
  ({ release: line, nodes, throttleKiB, settings: typed }) => {
    const defaults = new ReleaseDefaults(line)
    const throttle = defaults.number(times(throttleKiB, 1024), 'batchlog_replay_throttle') / 1024
    const rate = batchReplayRate(throttle, nodes)
    const replayAfterS = batchReplayAge(defaults.number(typed.writeTimeoutMs, 'write_request_timeout'))
    return {
      answers: { replayBytesPerS: rate ?? null, replayAfterS, everyS: batchReplayInterval },
      steps: [
        {
          what: 'replay',
          says:
            rate === undefined
              ? 'without a limit: less than 1 KiB/s for each node is none'
              : `exactly ${rate / 1024} KiB/s on each node, at the most`,
        },
      ],
      assuming: defaults.assuming,
    }
  },
)
