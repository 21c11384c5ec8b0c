/**
 * Validates the options of Java 9 and later that are not `-XX` flags. An option that belongs neither to OpenJDK nor to
 * another JVM is rejected by all of them. Some options accept only a few keywords.
 */
import { findInvalidXlogPart } from './log-option.ts'

export type JavaLauncherOptionError =
  | { readonly kind: 'unknown-option'; readonly name: string }
  /** `words` lists the valid values, and is empty if there are too many to list. */
  | { readonly kind: 'unknown-word'; readonly name: string; readonly value: string; readonly words: readonly string[] }
  | { readonly kind: 'without-modules'; readonly name: string }

const splitWords = (text: string): readonly string[] => text.trim().split(/\s+/)

/** The prefixes that may follow `-X`: first those of OpenJDK, then those of OpenJ9 and JRockit. */
const extraOptionPrefixes = splitWords(`
  batch bootclasspath/a: check: comp concurrentio debug diag dock future int loggc maxf maxjitcodesize minf mixed
  noagent noclassgc prof rs run share: showSettings verify
  aggressive alwaysclassgc aot argencoding ca ci co dump enableexcessivegc fastresolve gc gp jit jni
  linenumbers lockword lp m no numa phealth quickstart realtime s t xgc zero management nativevmflags strictfloat
`)

/** Complete option names, with one or two dashes. */
const optionNames: ReadonlySet<string> = new Set(
  splitWords(`
    -server -client -zero -cp -classpath -p -m -d -jar -h -help -? -X -J -version -showversion
    -fullversion -verbose -ea -da -enableassertions -disableassertions -esa -dsa -enablesystemassertions
    -disablesystemassertions -D -agentlib -agentpath -javaagent -splash
    --add-exports --add-modules --add-opens --add-reads --class-path --describe-module --disable-@files --dry-run
    --enable-native-access --enable-preview --finalization --full-version --help --help-extra --illegal-access --jvm
    --limit-modules --list-modules --module --module-path --native --patch-module --polyglot --show-module-resolution
    --show-version --source --upgrade-module-path --validate-modules --version --vm
  `),
)

/** The valid values after the colon or equals sign, by option. */
const valuesByOption: { readonly [option: string]: readonly string[] } = {
  '-Xshare': ['auto', 'on', 'off', 'dump'],
  '-Xverify': ['all', 'remote', 'none'],
  '-Xcheck': ['jni'],
}

const moduleOptionPattern = /^--(?:add-(?:exports|modules|opens|reads)|limit-modules|patch-module)(?:=|$)/

export function validateLauncherOption(text: string): JavaLauncherOptionError | undefined {
  const [name = '', value] = splitNameAndValue(text)
  if (moduleOptionPattern.test(text) && !value) return { kind: 'without-modules', name }
  if (name === '-Xlog') {
    const invalidPart = value === undefined ? undefined : findInvalidXlogPart(value)
    return invalidPart === undefined ? undefined : { kind: 'unknown-word', name, value: invalidPart, words: [] }
  }
  const validValues = valuesByOption[name]
  if (validValues && value !== undefined && !validValues.includes(value))
    return { kind: 'unknown-word', name, value, words: validValues }
  return isKnownOption(name, text) ? undefined : { kind: 'unknown-option', name }
}

/** Splits an option at the first colon, equals sign or whitespace. */
function splitNameAndValue(text: string): readonly [string, string?] {
  const index = text.search(/[:=\s]/)
  return index < 0 ? [text] : [text.slice(0, index), text.slice(index + 1).trim()]
}

function isKnownOption(name: string, text: string): boolean {
  if (/^-(?:D|J|m[sx]\d|ss\d|X(?:m[sxn]|ss|X:))/.test(text) || optionNames.has(name)) return true
  return text.startsWith('-X') && extraOptionPrefixes.some(prefix => text.startsWith(prefix, 2))
}
