/** The version of Foretell. A test checks that it matches package.json. */

export const toolVersion = '0.14.0'
