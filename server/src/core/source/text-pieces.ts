/** Cuts texts where files of many hosts are alike: settings here, the comments and blank lines between them there. */

const [lineEnd, sign] = [10, 35]

/**
 * Together they are the text. Each begins at the start of a line: with a letter where something is set, with a comment
 * sign or a blank line behind that.
 */
export function piecesOf(text: string): readonly string[] {
  const pieces: string[] = []
  let start = 0
  /** Where the last line ends that belongs to the setting. */
  let settingEnd = 0
  for (let line = 0; line < text.length; ) {
    const next = text.indexOf('\n', line) + 1 || text.length
    const code = text.charCodeAt(line)
    if (isLetter(code)) {
      if (settingEnd > start) pieces.push(text.slice(start, settingEnd))
      if (line > settingEnd) pieces.push(text.slice(settingEnd, line))
      start = line
    }
    if (code !== lineEnd && code !== sign) settingEnd = next
    line = next
  }
  if (settingEnd > start) pieces.push(text.slice(start, settingEnd))
  if (text.length > settingEnd) pieces.push(text.slice(settingEnd))
  return pieces
}

function isLetter(code: number): boolean {
  return (code >= 97 && code <= 122) || (code >= 65 && code <= 90) || code === 95
}
