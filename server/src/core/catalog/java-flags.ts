/**
 * Which `-XX` flags each Java takes, and with which values. The data beside this file is asked of real Javas
 * (`tasks/java-flags.mjs`), of Java 8 read in its source.
 */
import data from './java-flags.json'

export interface JavaFlag {
  readonly type: 'boolean' | 'number' | 'decimal' | 'text'
  /** Taken only behind the flag that unlocks it. */
  readonly lock?: 'diagnostic' | 'experimental'
  readonly min?: number
  readonly max?: number
}

/**
 * `ignored`: taken with a warning, whatever its value is. `none`: refused. `unknown`: no Java that was asked has it.
 */
export type JavaFlagStatus = JavaFlag | 'ignored' | 'none' | 'unknown'

const probedJavaVersions: readonly number[] = Object.keys(data.asked).map(Number)

export const listJavaFlagNames = (): readonly string[] => Object.keys(data.flags)

/** The Javas that were asked and between which a version lies; itself where it was asked. */
export function listNearestProbedJavas(java: number): readonly number[] {
  if (probedJavaVersions.includes(java)) return [java]
  const older = probedJavaVersions.findLast(probed => probed < java)
  const newer = probedJavaVersions.find(probed => probed > java)
  return [older, newer].filter(probed => probed !== undefined)
}

/** What `-Xlog` takes; `all` besides. */
export const xlogTags: ReadonlySet<string> = new Set([...data.log.tags.split(' '), 'all'])
export const xlogDecorators: ReadonlySet<string> = new Set([...data.log.decorators.split(' '), 'none'])

/** Flags that not every build of a Java has: other collectors, compilers, processors. */
export function isBuildDependentFlag(name: string): boolean {
  return /Shenandoah|JVMCI|DTrace|Flight|^JFR|^UseAES|^UseSSE|^UseAVX|^UseSHA/.test(name)
}

const typesByCode = { b: 'boolean', n: 'number', u: 'number', d: 'decimal', t: 'text' } as const
const locksByCode = { g: 'diagnostic', x: 'experimental' } as const

/** What one of the asked Javas answers to a flag's name. */
export function getJavaFlagStatus(java: number, name: string): JavaFlagStatus {
  const table: { readonly [name: string]: string } = data.flags
  if (!Object.hasOwn(table, name)) return 'unknown'
  // `8n 11u..100 17-`: from Java 8 on a number, from 11 on from 0 to 100, from 17 on no more.
  const steps = table[name]!.split(' ').map(step => /^(\d+)(\D.*)?$/s.exec(step)!)
  const code = steps.findLast(([, since]) => Number(since) <= java)?.[2]
  if (code === undefined || code === '-') return 'none'
  if (code === '*') return 'ignored'
  const [, type, lock, min, max] = /^([bnudt])([gx]?)(?:(-?\d*(?:\.\d+)?)\.\.(\d*(?:\.\d+)?))?$/.exec(code)!
  return {
    type: typesByCode[type as keyof typeof typesByCode],
    ...(lock ? { lock: locksByCode[lock as keyof typeof locksByCode] } : {}),
    ...(min || type === 'u' ? { min: Number(min || 0) } : {}),
    ...(max ? { max: Number(max) } : {}),
  }
}

/** The first of the asked Javas that takes a flag. */
export function findFirstJavaWithFlag(name: string): number | undefined {
  return probedJavaVersions.find(java => typeof getJavaFlagStatus(java, name) === 'object')
}
