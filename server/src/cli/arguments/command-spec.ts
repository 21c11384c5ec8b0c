/** Types for the command table, and the option value types that are derived from it. */

interface CommonOptionSpec {
  /** One or more sentences without the final period. Help appends the choices and the default. */
  readonly description: string
  readonly short?: string
}

interface FlagSpec extends CommonOptionSpec {
  readonly type: 'boolean'
}

export interface CliValueOptionSpec extends CommonOptionSpec {
  readonly type: 'string'
  /** Stands for the value in help, such as `FILE`. */
  readonly placeholder: string
  readonly multiple?: true
  readonly required?: true
  readonly defaultValue?: string | number
  /** The only values that the parser accepts. */
  readonly choices?: readonly string[]
  /** Values for help and completion, where the command validates the value itself. */
  readonly suggestions?: readonly string[]
  /** Makes the value an integer within these inclusive bounds. */
  readonly range?: { readonly min: number; readonly max: number }
}

/** `type`, `short` and `multiple` mean what they mean to `parseArgs`, which receives the specs as they are. */
export type CliOptionSpec = FlagSpec | CliValueOptionSpec

export type CliOptionSpecs = Readonly<Record<string, CliOptionSpec>>

export interface CommandSpec {
  /** What follows the command name in the usage line. */
  readonly synopsis: string
  /** One line for the list of commands. */
  readonly summary: string
  readonly description: string
  readonly maxPositionals: number
  /** Makes the first positional argument required. It is the noun in the error, which also lists the choices. */
  readonly requiredArgument?: string
  /** Completions for the first positional argument, if it is not a path. */
  readonly listFirstArguments?: () => readonly string[]
  /** Sections of the help page that follow the options. */
  readonly listSections?: () => readonly HelpSection[]
  readonly options: CliOptionSpecs
  readonly examples: readonly string[]
}

export interface HelpSection {
  readonly title: string
  readonly rows: readonly (readonly [label: string, text: string])[]
}

type SingleValue<Spec> = Spec extends { readonly choices: readonly (infer Choice)[] }
  ? Choice
  : Spec extends { readonly range: object }
    ? number
    : string

type OptionValue<Spec> = Spec extends FlagSpec
  ? boolean
  : Spec extends { readonly multiple: true }
    ? readonly SingleValue<Spec>[]
    : Spec extends { readonly required: true } | { readonly defaultValue: string | number }
      ? SingleValue<Spec>
      : SingleValue<Spec> | undefined

export type CliOptionValues<Specs extends CliOptionSpecs> = { readonly [Name in keyof Specs]: OptionValue<Specs[Name]> }

/** Returns the values that help lists and shells complete. Empty if the option takes a path or free text. */
export const listCliOptionValues = (spec: CliValueOptionSpec): readonly string[] =>
  spec.choices ?? spec.suggestions ?? []
