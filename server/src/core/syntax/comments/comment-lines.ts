/** A rough way to keep comments out of a text search, for files in any language. */

/** Removes the lines that start with `#`, `//` or `-- `, and those of a block comment with a margin of asterisks. */
export const removeCommentLines = (text: string): string => text.replace(/^[ \t]*(?:#|\/\/|-- |\/?\*).*/gm, '')
