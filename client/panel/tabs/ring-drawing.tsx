/** One token ring. An unavailable range is twice as thick as well as red. */

import type { JSX } from 'preact'
import type { DrawnRing } from '../../../server/src/core/reports/what-if/ring-answer.ts'

interface RingDrawingProps
  extends Pick<DrawnRing, 'caption' | 'slices' | 'replicas'>,
    Partial<Pick<DrawnRing, 'center'>> {
  readonly marker?: { readonly at: number; readonly label: string }
  readonly select?: ((position: number) => void) | undefined
}

const [radius, numberRadius] = [76, 106]

/** The distance between the numbers of two replicas, as a fraction of the ring. */
const minNumberDistance = 0.031

/** `at` is a fraction of the ring, clockwise from the top. */
const locate = (at: number, distance: number): { readonly x: number; readonly y: number } => ({
  x: Number((distance * Math.sin(2 * Math.PI * at)).toFixed(1)),
  y: Number((-distance * Math.cos(2 * Math.PI * at)).toFixed(1)),
})

function formatRay(from: number, inner: number, to: number, outer: number): string {
  const [a, b] = [locate(from, inner), locate(to, outer)]
  return `M${a.x} ${a.y}L${b.x} ${b.y}`
}

export function RingDrawing({ caption, slices, replicas, center, marker, select }: RingDrawingProps): JSX.Element {
  // Replicas follow each other closely, so each number moves on until it has room.
  let free = Number.NEGATIVE_INFINITY
  const numbers = replicas.map(({ node, at }) => {
    free = Math.max(at < replicas[0]!.at ? at + 1 : at, free + minNumberDistance)
    return { node, at, shownAt: free }
  })

  return (
    <svg viewBox="-118 -118 236 236" role="img" aria-label={caption} data-tip={caption}>
      {slices.map(({ position, start, share, shade, isUnavailable }) => (
        // biome-ignore lint/a11y/noStaticElementInteractions: The arrows above the ring serve the keyboard.
        <circle
          key={position}
          class={`slice ${isUnavailable ? 'unavailable' : `shade-${shade % 3}`}`}
          r={radius}
          pathLength={1}
          stroke-dasharray={`${Math.max(0.6 * share, share - 0.002)} ${1 - Math.max(0.6 * share, share - 0.002)}`}
          transform={`rotate(${360 * start - 90})`}
          onClick={() => select?.(position)}
        />
      ))}
      {numbers.map(({ node, at, shownAt }, index) => (
        <g key={node} class="number">
          <path d={formatRay(at, radius + 6, shownAt, numberRadius)} />
          <circle cx={locate(shownAt, numberRadius).x} cy={locate(shownAt, numberRadius).y} r={9} />
          <text {...locate(shownAt, numberRadius)}>{index + 1}</text>
        </g>
      ))}
      {marker && (
        <g class="marker">
          <path d={formatRay(marker.at, radius - 20, marker.at, radius + 16)} />
          <text {...locate(marker.at, radius - 32)}>{marker.label}</text>
        </g>
      )}
      {center && (
        <g class={center.isFailing ? 'center failing' : 'center'}>
          <text class="value" y={-7}>
            {center.value}
          </text>
          <text y={13}>{center.label}</text>
        </g>
      )}
    </svg>
  )
}
