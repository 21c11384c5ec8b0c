/** Recognizes the comments of Cassandra's default files by their checksums, to tell them from those of the user. */

import checksums from '../../catalog/versions/shipped-comments.json'
import { computeChecksum } from '../../strings/checksum.ts'

/** Takes one line without its marker. */
export const hashComment = (comment: string): string => computeChecksum(comment.trim()).toString(36).slice(-5)

export const isShippedComment = (comment: string): boolean => checksums.includes(hashComment(comment))
