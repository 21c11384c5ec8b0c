/**
 * Parser for the weekly repair windows of foretell.yaml, such as `Sat 02:00-06:00`, `Mon-Fri 22:00-02:00`, `Mon,Thu
 * 01:00-03:00` and `daily 01:00-03:00`.
 */

const dayNames = ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun']
const minutesPerWeek = 7 * 1440

/**
 * Parses a window into intervals, in minutes from Monday 00:00. An interval that crosses the end of the week is split.
 * Returns an empty list if the text is invalid.
 */
export function parseWeeklyWindows(text: string): readonly { readonly from: number; readonly to: number }[] {
  const match =
    /^\s*(?:(daily|[A-Za-z]{3,9}(?:\s*[-,]\s*[A-Za-z]{3,9}){0,7})\s+)?(\d{1,2}):(\d\d)\s*-\s*(\d{1,2}):(\d\d)\s*$/i.exec(
      text,
    )
  if (!match) return []
  const from = Number(match[2]) * 60 + Number(match[3])
  const until = Number(match[4]) * 60 + Number(match[5])
  const length = until > from ? until - from : until + 1440 - from
  const days = !match[1] || /^daily$/i.test(match[1]) ? dayNames.map((_, index) => index) : parseDays(match[1])
  return days.flatMap(day => {
    const start = day * 1440 + from
    const end = start + length
    return end <= minutesPerWeek
      ? [{ from: start, to: end }]
      : [
          { from: start, to: minutesPerWeek },
          { from: 0, to: end - minutesPerWeek },
        ]
  })
}

function parseDays(text: string): number[] {
  return text.split(',').flatMap(part => {
    const [first, last] = part.split('-').map(name => dayNames.indexOf(name.trim().slice(0, 3).toLowerCase()))
    if (first === undefined || first < 0) return []
    if (last === undefined || last < 0) return [first]
    const dayCount = (last - first + 7) % 7
    return Array.from({ length: dayCount + 1 }, (_, index) => (first + index) % 7)
  })
}
