/**
 * The last column of `nodetool status`. A rack's name may contain spaces, and people add markup and remarks to the end
 * of a row, so only the other rows can show where a name ends.
 */
import { sliceText, type Text } from './line-reader.ts'

/** The end of a code block in Markdown, Jira, HTML or BBCode, or an arrow that starts a remark. */
const additionPattern = /`|~~~|\{(?:code|noformat|quote)\}|<\/|<br\b|\[\/|<[-=<–—]|[←⬅]/i

export function stripAddition(rack: Text): Text {
  const end = rack.text.search(additionPattern)
  return end < 0 ? rack : sliceText(rack, 0, end)
}

const isWord = (name: string): boolean => !/[^\p{L}\p{N}_.-]|[.-]$|--|\.\./u.test(name)
/** Such as `rack 1` and `Zone B`. */
const isNumbered = (name: string): boolean => /^[a-z]{2,30} (?:\d{1,9}[a-z]?|[a-z]\d{0,9})$/i.test(name)
/** Such as `r1 (seed)` and `r1 down`. */
const hasRemark = (name: string): boolean => /\s[^\p{L}\p{N}]|\t|\d \p{L}{2,30}(?: |$)/u.test(name)
const getShape = (name: string): string => name.replace(/[\p{L}\p{N}]+/gu, 'a')

/** Finds the texts in the column of one datacenter that may be more than the name of a rack. */
export function findDoubtfulRacks(column: readonly string[]): ReadonlySet<string> {
  const names = new Set(column)
  const isUniform = column.length > 1 && new Set(column.map(getShape)).size === 1
  const isName = (name: string): boolean =>
    isWord(name) || (!names.has(name.split(' ')[0]!) && isNumbered(name)) || (isUniform && !hasRemark(name))
  return new Set([...names].filter(name => name === '' || !isName(name)))
}
