/** The prompt of cqlsh, such as `app@cqlsh:shop> `. It appears in pasted scripts, saved output and error messages. */

/** The source of a regular expression. */
export const cqlshPrompt = String.raw`(?:[\w.-]+@)?cqlsh(?::\w+)?>[ \t]*`
const promptStartPattern = new RegExp(`^${cqlshPrompt}`)

export const startsWithCqlshPrompt = (line: string): boolean => promptStartPattern.test(line)
