/**
 * Finds the files that may be a newer capture of a cluster than the one that was read: they are empty, hold an error,
 * or have output that the search of a folder leaves out. Output has no time of capture, so the names decide.
 */

import { unique } from '../../collections/lists.ts'
import type { NotAnalyzed } from '../../source/not-analyzed.ts'
import { baseName, dirName, type SourceFile } from '../../source/source-file.ts'
import { substringBefore } from '../../strings/trim.ts'
import { isPipedOrPasted } from '../../syntax/content-detection.ts'
import { commandErrorReason, findCommandError } from '../../syntax/saved-output/command-errors.ts'
import {
  getOutputSearchLength,
  isSavedOutputCandidate,
  mentionsSavedOutput,
} from '../../syntax/saved-output/detection.ts'
import { recognizeSavedOutput } from '../../syntax/saved-output/recognize.ts'
import type { Snapshot } from '../snapshot.ts'
import type { WorkspaceOptions } from '../workspace-options.ts'
import { isCaptureFile, listMemberListPaths, listsMembers } from './named-captures.ts'
import { warnsBeside } from './present-output.ts'

interface CaptureSearch {
  /** The files that the search came across, whether it read them or not. */
  readonly seenPaths: readonly string[]
  /** The files that it found to be relevant, but skipped. */
  readonly skippedPaths: ReadonlySet<string>
  /** The files that the user named. Nothing can be meant in their place. */
  readonly namedPaths: ReadonlySet<string>
  /** Returns undefined for a file that is excluded or unreadable. */
  read(path: string): SourceFile | undefined
}

/** Words that only tell one capture from the next. */
const timeWordPattern =
  /^(?:old|older|new|newer|fresh|latest|last|current|now|prev|previous|before|after|today|yesterday|bak|backup|(?:mon|tues|wednes|thurs|fri|satur|sun)day|t|z)$/
const captureWords: readonly string[] = ['nodetool', 'status', 'ring', 'describecluster', 'cluster', 'capture']
/** A failed command prints no more than a stack trace. A longer file is a log, unless it starts with the error. */
const maxErrorLength = 2 ** 14

export function listUnreadCaptures(snapshot: Snapshot, search: CaptureSearch): readonly NotAnalyzed[] {
  // A capture that the user named is meant to be used, so no other file can be its replacement.
  const capturePaths = unique(snapshot.clusters.flatMap(listMemberListPaths))
  if (snapshot.nodes.length === 0 || capturePaths.some(path => search.namedPaths.has(path))) return []
  const captures = capturePaths.map(describeName)

  const folders = new Set(captures.map(({ folder }) => folder))
  const names = new Set(captures.map(({ name }) => name))
  const extensions = new Set(captures.map(({ extension }) => extension))
  const isCandidate = (path: string) =>
    (snapshot.parsed.get(path)?.kind ?? 'unrecognised') === 'unrecognised' &&
    isSavedOutputCandidate(path) &&
    snapshot.getPurpose(path) !== 'vendored' &&
    snapshot.getPurpose(path) !== 'fixture'

  return search.seenPaths.filter(isCandidate).flatMap(path => {
    const { folder, name, words, extension } = describeName(path)
    // Names are compared without dates: `2026-05-02/status.txt` is beside `2026-05-01/status.txt`, and its namesake.
    const [isBeside, isNamesake] = [folders.has(folder), names.has(name)]
    const hasCaptureWord = words.some(word => captureWords.includes(word))

    // Git-ignored output matters only if it may replace another capture.
    const isWorthReading = search.skippedPaths.has(path)
      ? captures.length > 0
      : isBeside || isNamesake || hasCaptureWord
    const file = isWorthReading ? search.read(path) : undefined

    // An empty file or an error counts only near a capture or under its name. Elsewhere it is any other file.
    const isSibling = isBeside && extensions.has(extension)
    const isNamedLikeCapture = isNamesake || (isSibling && hasCaptureWord)
    const mayReplaceCapture = isBeside || isNamesake || search.skippedPaths.has(path)
    const reason =
      file &&
      (explainSkippedOutput(file) ??
        (mayReplaceCapture ? explainFailedCapture(file, isSibling, isNamedLikeCapture) : undefined))
    return reason ? { file: path, reason, affects: ['membership'] } : []
  })
}

/** Reads the output that Git ignores, if it shows trouble that a named file among `files` would otherwise hide. */
export function readIgnoredNeighbors(
  files: readonly SourceFile[],
  { seenPaths, skippedPaths, namedPaths, read }: CaptureSearch,
  options: WorkspaceOptions,
): readonly SourceFile[] {
  const named = files.filter(file => namedPaths.has(file.path) && !isPipedOrPasted(file.path) && isCaptureFile(file))
  if (named.length === 0) return []

  const known = new Set(files.map(({ path }) => path))
  return unique(seenPaths)
    .filter(path => (skippedPaths.has(path) || skippedPaths.has(dirName(path))) && !known.has(path))
    .flatMap(path => (isSavedOutputCandidate(path) && read(path)) || [])
    .filter(file => {
      const parsed = recognizeSavedOutput(file)
      return parsed !== undefined && named.some(each => warnsBeside(parsed, each, options))
    })
}

/** `2026-05-01/status-old.txt` and `2026-05-02/status.txt` have the same folder and name. */
function describeName(path: string) {
  const listWords = (text: string) =>
    (text.toLowerCase().match(/[a-z]+/g) ?? []).filter(word => !timeWordPattern.test(word))
  const words = listWords(baseName(path))
  const [, extension = ''] = /\.([a-z]{1,8})(?:\.\d{1,3})?$/i.exec(path) ?? []
  return { folder: listWords(dirName(path)).join(), name: words.join(), words, extension }
}

function explainSkippedOutput(file: SourceFile): string | undefined {
  if (!recognizeSavedOutput(file)?.outputs.some(listsMembers)) return undefined
  const isEarly = mentionsSavedOutput(file.text.slice(0, getOutputSearchLength(file.path)))
  const cause = isEarly ? 'Git ignores the file' : 'it starts too far into the file'
  return `Its output of nodetool was not read, because ${cause}. To use it, name the file on the command line.`
}

function explainFailedCapture(
  { text }: SourceFile,
  isSibling: boolean,
  isNamedLikeCapture: boolean,
): string | undefined {
  if (text.trim() === '')
    return isNamedLikeCapture
      ? 'It is empty, so the other saved output may be out of date. Save the output again, or delete this file.'
      : undefined
  const error = findCommandError(text.length <= maxErrorLength ? text : substringBefore(text, '\n'))
  const isFailedCapture = error && (error.namesTool || isNamedLikeCapture || (isSibling && error.offset === 0))
  return isFailedCapture ? commandErrorReason : undefined
}
