/** The description of a role from Ansible Galaxy, which is used when the role is not in the workspace. */

export interface RoleDefinition {
  /** Matches the name on Galaxy, and the URL of the role's repository. */
  readonly pattern: RegExp
  /** The oldest version that is described. Any older version in requirements.yml makes the role unknown. */
  readonly minVersion?: string
  /** The prefix of the role's variables. */
  readonly prefix: string
  /** The role's defaults, in YAML. */
  readonly defaults: string
  /** Tasks with the same effect on the files of a node, in YAML. They can read the version as `pinned_role_version`. */
  readonly tasks?: string
  /** The templates of the tasks, by `src`. */
  readonly templates?: Readonly<Record<string, string>>
  /** Matches the variables that cannot affect the analysis, without their prefix. */
  readonly inertPattern?: RegExp
  /** Variables that make the role write other files, unless they are false. */
  readonly unsupported?: readonly string[]
  /** The role has more defaults than are listed. */
  readonly hasOtherDefaults?: boolean
}
