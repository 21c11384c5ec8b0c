/** Reads the date on which a suppression ends, in the spellings that people use. */

export type ExpiryDate =
  /** `date` is `YYYY-MM-DD`. */
  | { readonly kind: 'valid'; readonly text: string; readonly date: string }
  /** `ambiguous` could be day-first or month-first, `impossible` is not in the calendar, `incomplete` lacks a part. */
  | { readonly kind: 'ambiguous' | 'impossible' | 'incomplete'; readonly text: string }

const monthNames = 'january february march april may june july august september october november december'.split(' ')

const yearFirstPattern = /^(\d{4})[-/.\u2010-\u2015](\d{1,2})[-/.\u2010-\u2015](\d{1,2})(?:T[\d:.+Z-]{1,20})?(?!\w)/
const compactPattern = /^(20\d\d)(\d\d)(\d\d)(?!\w)/
const yearLastPattern = /^(\d{1,2})([-/.]) ?(\d{1,2})[-/.] ?(\d{4})(?!\w)/
const dayMonthPattern = /^(\d{1,2})(?:st|nd|rd|th|\.)?[ -]?([a-z]{3,9})[.,]?[ -]?(\d{4})(?!\w)/i
const monthDayPattern = /^([a-z]{3,9})\.? (\d{1,2})(?:st|nd|rd|th)?,? (\d{4})(?!\w)/i
/** A year within the first words, or three short numbers that are not a version such as 4.1.10. */
const partialDatePattern =
  /^(?:(?:[\w.]{1,9}[ /-]){0,2}20\d\d(?!\d)[\w/.-]{0,12}|\d\d?[/-]\d\d?[/-]\d\d(?!\w)|\d\d\.\d\d\.\d\d(?!\w))/

/** Reads the date at the start of a text. Returns undefined if the text does not start with anything like a date. */
export function parseExpiryDate(text: string): ExpiryDate | undefined {
  const yearFirst = yearFirstPattern.exec(text) ?? compactPattern.exec(text)
  if (yearFirst) return createDate(yearFirst[0], Number(yearFirst[1]), Number(yearFirst[2]), Number(yearFirst[3]))
  const yearLast = yearLastPattern.exec(text)
  if (yearLast) {
    const [first, second, year] = [Number(yearLast[1]), Number(yearLast[3]), Number(yearLast[4])]
    // Where dates are written with dots, the day comes first.
    if (yearLast[2] === '.' || first > 12 || first === second) return createDate(yearLast[0], year, second, first)
    return second > 12 ? createDate(yearLast[0], year, first, second) : { kind: 'ambiguous', text: yearLast[0] }
  }
  const partial = partialDatePattern.exec(text)
  return parseWithMonthName(text) ?? (partial ? { kind: 'incomplete', text: partial[0] } : undefined)
}

function parseWithMonthName(text: string): ExpiryDate | undefined {
  const dayFirst = dayMonthPattern.exec(text)
  const match = dayFirst ?? monthDayPattern.exec(text)
  if (!match) return undefined
  const [day, name] = dayFirst ? [match[1], match[2]] : [match[2], match[1]]
  const month = monthNames.findIndex(monthName => monthName.startsWith(name!.toLowerCase())) + 1
  return month > 0 ? createDate(match[0], Number(match[3]), month, Number(day)) : undefined
}

function createDate(text: string, year: number, month: number, day: number): ExpiryDate {
  const isLeapYear = year % 4 === 0 && (year % 100 !== 0 || year % 400 === 0)
  const daysInMonth = [31, isLeapYear ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31][month - 1] ?? 0
  if (day < 1 || day > daysInMonth) return { kind: 'impossible', text }
  const pad = (value: number, length: number) => String(value).padStart(length, '0')
  return { kind: 'valid', text, date: `${pad(year, 4)}-${pad(month, 2)}-${pad(day, 2)}` }
}
