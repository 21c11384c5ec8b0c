/**
 * What else is in the bundles: every package that esbuild put into one, with its licence. Written beside them for
 * people (THIRD-PARTY-NOTICES.txt) and for scanners (CycloneDX, sbom.cdx.json).
 */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { bundles } from './bundles.mjs'
import { root } from './load-sources.mjs'

const notice = /^(?:licen[cs]e(?:-mit)?|notice|copying|thirdpartynotices)(?:\.(?:md|txt))?$/i

/** Credits for data in the bundles that does not come from an npm package. */
const dataNotices = [
  `Apache Cassandra (Apache-2.0)

Apache Cassandra
Copyright 2009- The Apache Software Foundation

This product includes software developed by The Apache Software
Foundation (http://www.apache.org/).

Foretell includes the names, types and default values of Apache Cassandra's settings, and the settings of its default
cassandra.yaml files without their comments. Rules also quote short passages and error messages from its source code and
documentation. This material is licensed under the Apache License, Version 2.0. The file LICENSE contains its text.

Apache, Apache Cassandra and Cassandra are trademarks of The Apache Software Foundation. Foretell is not affiliated with
or endorsed by The Apache Software Foundation.
`,
  `UDP service names and port numbers

Foretell includes the UDP service names, aliases and port numbers that /etc/services lists in Debian 12 (package netbase
6.4). That file is based on IANA's Service Name and Transport Protocol Port Number Registry. Only the names and numbers
are included.
`,
]

/** CC-BY-4.0 asks for the maker, the source and the changes. Its text, unlike that of MIT, names none of them. */
const attributions = {
  '@vscode/codicons': `Codicons, the icons of Visual Studio Code. Copyright (c) Microsoft Corporation.
https://github.com/microsoft/vscode-codicons

Foretell includes some of these icons, and draws their shapes in other sizes and colors. They are licensed under the
Creative Commons Attribution 4.0 International Public License (https://creativecommons.org/licenses/by/4.0/).`,
}

/** `{ name, version, license, text, in }` of each package of the bundles, by name. */
export function bundledPackages() {
  const found = new Map()
  for (const name of Object.keys(bundles)) {
    const { outputs } = JSON.parse(readFileSync(join(root, `dist/meta/${name}.json`), 'utf8'))
    for (const { inputs } of Object.values(outputs))
      for (const [input, { bytesInOutput }] of Object.entries(inputs)) {
        const folder = /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(input)?.[0]
        if (!folder || bytesInOutput === 0) continue
        const there = found.get(folder) ?? new Set()
        found.set(folder, there.add(bundles[name].outfile))
      }
  }
  // One version may lie in several folders.
  const packages = new Map()
  for (const [folder, files] of found) {
    const one = packageIn(join(root, folder))
    const key = `${one.name} ${one.version}`
    packages.set(key, { ...one, in: [...new Set([...files, ...(packages.get(key)?.in ?? [])])].sort() })
  }
  return [...packages].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, one]) => one)
}

function packageIn(folder) {
  const { name, version, license } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'))
  const texts = readdirSync(folder)
    .filter(file => notice.test(file))
    .sort()
    .map(file => readFileSync(join(folder, file), 'utf8').trim())
  return { name, version, license, text: [attributions[name] ?? [], texts].flat().join('\n\n') }
}

export function writeNotices() {
  const packages = bundledPackages()
  const nameless = packages.find(({ license, text }) => !license || text === '')
  if (nameless) throw new Error(`${nameless.name} is in a bundle and has no licence`)
  const parts = packages.map(({ name, version, license, text }) => `${name} ${version} (${license})\n\n${text}\n`)
  const head = 'Foretell is licensed under Apache-2.0 (LICENSE). It includes the following data and packages.\n'
  const line = `\n${'-'.repeat(100)}\n\n`
  writeFileSync(join(root, 'dist/THIRD-PARTY-NOTICES.txt'), [head, ...dataNotices, ...parts].join(line))
  writeFileSync(join(root, 'dist/sbom.cdx.json'), `${JSON.stringify(bill(packages), null, 2)}\n`)
}

/** Without a time or a random number: the same sources give the same file. */
function bill(packages) {
  const { name, version, license } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'))
  const component = part => ({
    type: 'library',
    'bom-ref': `pkg:npm/${part.name.replace('@', '%40')}@${part.version}`,
    name: part.name,
    version: part.version,
    licenses: [{ license: { id: part.license } }],
    purl: `pkg:npm/${part.name.replace('@', '%40')}@${part.version}`,
    properties: part.in.map(value => ({ name: 'foretell:bundle', value })),
  })
  const own = `pkg:npm/${name}@${version}`
  return {
    $schema: 'http://cyclonedx.org/schema/bom-1.6.schema.json',
    bomFormat: 'CycloneDX',
    specVersion: '1.6',
    version: 1,
    metadata: {
      component: {
        type: 'application',
        'bom-ref': own,
        name,
        version,
        licenses: [{ license: { id: license } }],
        purl: own,
      },
    },
    components: packages.map(component),
    dependencies: [{ ref: own, dependsOn: packages.map(part => component(part)['bom-ref']) }],
  }
}
