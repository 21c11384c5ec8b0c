/**
 * Which `-XX` flags each Java takes, and with which values. The data beside this file is asked of real Javas
 * (`tasks/java-flags.mjs`), of Java 8 read in its source.
 */
import data from './java-flags.json'

export interface JavaFlag {
  readonly type: 'boolean' | 'number' | 'decimal' | 'text'
  /** Taken only behind the flag that unlocks it. */
  readonly lock?: 'diagnostic' | 'experimental'
  readonly least?: number
  readonly most?: number
}

/**
 * `ignored`: taken with a warning, whatever its value is. `none`: refused. `unknown`: no Java that was asked has it.
 */
export type FlagAnswer = JavaFlag | 'ignored' | 'none' | 'unknown'

const askedJavas: readonly number[] = Object.keys(data.asked).map(Number)

export const javaFlagNames = (): readonly string[] => Object.keys(data.flags)

/** The Javas that were asked and between which a version lies; itself where it was asked. */
export function javasLike(java: number): readonly number[] {
  if (askedJavas.includes(java)) return [java]
  const older = askedJavas.findLast(one => one < java)
  const newer = askedJavas.find(one => one > java)
  return [older, newer].filter(one => one !== undefined)
}

/** What `-Xlog` takes; `all` besides. */
export const logTags: ReadonlySet<string> = new Set([...data.log.tags.split(' '), 'all'])
export const logDecorators: ReadonlySet<string> = new Set([...data.log.decorators.split(' '), 'none'])

/** Flags that not every build of a Java has: other collectors, compilers, processors. */
export function isOfSomeBuilds(name: string): boolean {
  return /Shenandoah|JVMCI|DTrace|Flight|^JFR|^UseAES|^UseSSE|^UseAVX|^UseSHA/.test(name)
}

const types = { b: 'boolean', n: 'number', u: 'number', d: 'decimal', t: 'text' } as const
const locks = { g: 'diagnostic', x: 'experimental' } as const

/** What one of the asked Javas answers to a flag's name. */
export function flagIn(java: number, name: string): FlagAnswer {
  const table: { readonly [name: string]: string } = data.flags
  if (!Object.hasOwn(table, name)) return 'unknown'
  // `8n 11u..100 17-`: from Java 8 on a number, from 11 on from 0 to 100, from 17 on no more.
  const steps = table[name]!.split(' ').map(step => /^(\d+)(\D.*)?$/s.exec(step)!)
  const code = steps.findLast(([, since]) => Number(since) <= java)?.[2]
  if (code === undefined || code === '-') return 'none'
  if (code === '*') return 'ignored'
  const [, type, lock, least, most] = /^([bnudt])([gx]?)(?:(-?\d*(?:\.\d+)?)\.\.(\d*(?:\.\d+)?))?$/.exec(code)!
  return {
    type: types[type as keyof typeof types],
    ...(lock ? { lock: locks[lock as keyof typeof locks] } : {}),
    ...(least || type === 'u' ? { least: Number(least || 0) } : {}),
    ...(most ? { most: Number(most) } : {}),
  }
}

/** The first of the asked Javas that takes a flag. */
export function firstJavaWith(name: string): number | undefined {
  return askedJavas.find(java => typeof flagIn(java, name) === 'object')
}
