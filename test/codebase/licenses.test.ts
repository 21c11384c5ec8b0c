/** Tests that both packages list all bundled third-party code with its license. `npm run build` writes the notices. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'

const root = join(import.meta.dirname, '../..')
const read = (path: string) => (existsSync(join(root, path)) ? readFileSync(join(root, path), 'utf8') : '')

/** Returns the names of the packages in any bundle, according to esbuild's metafiles. */
function listBundledPackages(): readonly string[] {
  const packageNames = new Set<string>()
  for (const file of readdirSync(join(root, 'dist/meta'))) {
    const { outputs } = JSON.parse(read(`dist/meta/${file}`)) as {
      readonly outputs: Readonly<Record<string, { readonly inputs: Readonly<Record<string, unknown>> }>>
    }
    for (const { inputs } of Object.values(outputs))
      for (const input of Object.keys(inputs)) {
        const name = /.*node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(input)?.[1]
        if (name) packageNames.add(name)
      }
  }
  return [...packageNames].sort()
}

interface Sbom {
  readonly components: readonly {
    readonly name: string
    readonly licenses: readonly [{ readonly license: { readonly id: string } }]
  }[]
}

/** Licenses that allow redistribution under another license, provided that their own text is kept. */
const permissiveLicensePattern = /^(?:MIT|ISC|BSD-[23]-Clause|Apache-2\.0|BlueOak-1\.0\.0|0BSD)$/

/** A license for artwork, which also asks for credit. A test below checks that, for each package here. */
const artworkLicenses: Readonly<Record<string, string>> = { '@vscode/codicons': 'CC-BY-4.0' }

test('every bundled package is listed with a permissive license', () => {
  const names = listBundledPackages()
  const notices = read('dist/THIRD-PARTY-NOTICES.txt')
  const { components } = JSON.parse(read('dist/sbom.cdx.json')) as Sbom
  expect(names.length).toBeGreaterThan(5)
  expect([...new Set(components.map(({ name }) => name))]).toEqual(names)
  for (const { name, licenses } of components) {
    expect(licenses[0].license.id).toMatch(artworkLicenses[name] ?? permissiveLicensePattern)
    expect(notices).toContain(`\n${name} `)
  }
  expect(notices.match(/copyright|blue oak/gi)!.length).toBeGreaterThanOrEqual(names.length)
})

test('the notices credit the sources of the data that ships', () => {
  const notices = read('dist/THIRD-PARTY-NOTICES.txt')
  expect(notices).toMatch(
    /\nApache Cassandra \(Apache-2\.0\)\n\nApache Cassandra\nCopyright 2009- The Apache Software Foundation/,
  )
  expect(notices).toContain('/etc/services')
})

test('the notices say who made Preact and the icons', () => {
  const notices = read('dist/THIRD-PARTY-NOTICES.txt')
  expect(notices).toMatch(/\npreact \S+ \(MIT\)\n[^-]*Copyright \(c\) 2015-present Jason Miller/)
  expect(notices).toMatch(/\n@vscode\/codicons \S+ \(CC-BY-4\.0\)\n\n.*Copyright \(c\) Microsoft Corporation/)
  expect(notices).toContain('https://github.com/microsoft/vscode-codicons')
  expect(notices).toContain('Creative Commons Attribution 4.0 International Public License')
})

test('both packages include the notices, and the npm package excludes the tests', () => {
  const { files } = JSON.parse(read('package.json')) as { readonly files: readonly string[] }
  expect(files).toContain('dist/THIRD-PARTY-NOTICES.txt')
  expect(files.filter(file => /^(?:test|server|client|tasks)/.test(file))).toEqual([])
  expect(read('.vscodeignore')).toContain('!dist/THIRD-PARTY-NOTICES.txt')
})
