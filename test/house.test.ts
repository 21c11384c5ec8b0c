/**
 * The walls of the house: who imports whom, no clock and no chance in the core, every file says why it exists, no file
 * grows too big.
 */
import { dirname, join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { productFiles, readSource, sources } from './source-files.ts'

interface Room {
  /** Rooms, and `room/file` for a single file. */
  readonly may: readonly string[]
  /** Also these, as types only. */
  readonly types: readonly string[]
  readonly packages: readonly string[]
}

const base = ['cache', 'collections', 'control-flow', 'format', 'ip', 'source', 'strings']

/** The table of ARCHITECTURE.md; a room may always import itself. */
function readRooms(): ReadonlyMap<string, Room> {
  const page = readSource('ARCHITECTURE.md')
  const lines = page.slice(page.indexOf('| room | may import |')).split('\n')
  const words = (cell: string) => cell.split(',').flatMap(word => (word.trim() === 'base' ? base : word.trim() || []))
  const rows = lines.slice(2, lines.indexOf('')).map(line => line.slice(1, -1).split('|'))
  return new Map(
    rows.map(([room, may, types, packages]) => [
      room!.trim(),
      { may: words(may!), types: words(types!), packages: words(packages!) },
    ]),
  )
}
const rooms = readRooms()

/** Pure tables, which may be long. */
const dataFiles =
  /\/catalog\/(?:.*\/)?(?:releases|prose|data|tables)\/|-(?:table|data|prose)\.ts$|\/rules\/all-rules\.ts$|\.data\.ts$/

const roomOf = (path: string) =>
  /^server\/src\/core\/([^/]+)\//.exec(path)?.[1] ?? /^server\/src\/([^/]+)\//.exec(path)?.[1] ?? path.split('/')[0]!

/** `room/folder/file` of a path. */
const fileOf = (path: string) => path.replace(/^server\/src\/(?:core\/)?/, '').replace(/\.ts$/, '')

interface Import {
  readonly from: string
  readonly typeOnly: boolean
}

function importsOf(text: string): Import[] {
  const found: Import[] = []
  for (const match of text.matchAll(/^\s*(?:import|export)\s+(type\s+)?([^'"`;]*?)\s*from\s*['"]([^'"]+)['"]/gm)) {
    const names = /^\{([^}]*)\}$/.exec(match[2]!.trim())?.[1]
    const everyNameIsType = names?.split(',').every(name => name.trim() === '' || name.trim().startsWith('type '))
    found.push({ from: match[3]!, typeOnly: match[1] !== undefined || everyNameIsType === true })
  }
  for (const match of text.matchAll(/\bimport\s*\(\s*['"]([^'"]+)['"]\s*\)|^\s*import\s*['"]([^'"]+)['"]/gm))
    found.push({ from: (match[1] ?? match[2])!, typeOnly: false })
  return found
}

const withoutComments = (text: string) => text.replace(/\/\*[\s\S]*?\*\//g, '').replace(/^\s*\/\/.*$/gm, '')
function crossings(path: string): string[] {
  const room = roomOf(path)
  const wall = rooms.get(room)
  if (!wall) return [`${path}: the room ${room} is in no table`]
  const wrong: string[] = []
  for (const { from, typeOnly } of importsOf(readSource(path))) {
    if (from.startsWith('.')) {
      const target = join(dirname(path), from).replaceAll('\\', '/')
      const other = roomOf(target)
      if (!/\.(?:ts|json)$/.test(from)) wrong.push(`${path}: ${from} lacks its extension`)
      if (other === room) {
        const group = /\/rules\/([^/]+)\//
        const theirs = group.exec(target)?.[1]
        if (
          room === 'rules' &&
          theirs &&
          !/-(?:words|table)\.ts$/.test(target) &&
          theirs !== group.exec(path)?.[1] &&
          !path.endsWith('/rules/all-rules.ts')
        )
          wrong.push(`${path} imports ${from}: groups of rules do not know each other but for words and tables`)
      } else if (
        !wall.may.includes(other) &&
        !(typeOnly && wall.types.includes(other)) &&
        !wall.may.includes(fileOf(target))
      )
        wrong.push(`${path} (${room}) imports ${from} (${other})`)
    } else if (!wall.packages.some(name => from === name || from.startsWith(name.endsWith(':') ? name : `${name}/`)))
      wrong.push(`${path} (${room}) imports ${from}`)
  }
  return wrong
}

describe('the house', () => {
  test('nobody imports through a wall', () => {
    expect(productFiles.flatMap(crossings)).toEqual([])
  })

  test('the core knows no clock, no chance and no host', () => {
    const forbidden =
      /\bDate\.now\b|\bnew Date\(\s*\)|\bMath\.random\b|\bperformance\.|\bprocess\.|\bconsole\.|\bsetTimeout\b|\bsetInterval\b|\bglobalThis\b|\bfetch\(\s*['"`\w]|crypto\.getRandomValues/
    const wrong = productFiles.filter(
      path => path.startsWith('server/src/core/') && forbidden.test(withoutComments(readSource(path))),
    )
    expect(wrong).toEqual([])
  })

  test('nothing outside the catalogue compares a release with a literal one', () => {
    // Behaviour is isSince, isBefore, isBetween, or a table that holds from its line on: a new release begins as the newest is.
    const literal = /'\d\.\d{1,2}'/.source
    const comparison = new RegExp(
      `[!=]==? *${literal}|${literal} *[!=]==?|includes\\(${literal}\\)|\\[${literal}(?:, *${literal})*\\]|case ${literal}`,
    )
    const wrong = productFiles
      .filter(path => !path.startsWith('server/src/core/catalog/'))
      .flatMap(path =>
        withoutComments(readSource(path))
          .split('\n')
          .flatMap(line => (comparison.test(line) ? [`${path}: ${line.trim()}`] : [])),
      )
    expect(wrong).toEqual([])
  })

  test('every file says in its first lines why it exists', () => {
    const all = [...productFiles, ...sources('test', /\.ts$/), ...sources('tasks', /\.mjs$/)]
    expect(
      all.filter(path => !/^(?:#!.*\n)?(?:\/\/ @ts-check\n)?\/\*\*[\s\S]{20,}?\*\//.test(readSource(path))),
    ).toEqual([])
  })

  test('no file is over 400 lines unless it is data', () => {
    const all = [...productFiles, ...sources('test', /\.ts$/), ...sources('tasks', /\.mjs$/)]
    const big = all
      .filter(path => !dataFiles.test(path))
      .map(path => ({ path, lines: readSource(path).split('\n').length - 1 }))
    expect(big.filter(({ lines }) => lines > 400)).toEqual([])
  })

  test('names say what is inside', () => {
    expect(
      productFiles.filter(path =>
        /(?:^|\/)(?:utils?|common|helpers?|misc|index|types)\.tsx?$|\/(?:utils?|common|helpers?)\//.test(path),
      ),
    ).toEqual([])
  })

  test('no machine path is in a file of the product', () => {
    const wrong = [...productFiles, ...sources('tasks', /\.mjs$/)].filter(path =>
      /["'`(= ]\/(?:work|tmp|root|home)\//.test(withoutComments(readSource(path))),
    )
    expect(wrong).toEqual([])
  })
})
