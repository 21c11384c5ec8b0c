/**
 * The types of the npm package: what `import … from 'foretell'` needs of the declarations that `tsc --build` wrote, in
 * dist/types.
 */
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { parseSync } from 'oxc-parser'
import { root } from './load-sources.mjs'

const first = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')).exports['.'].types.replace(
  './dist/types/',
  '',
)
const target = join(root, 'dist/types')
rmSync(target, { recursive: true, force: true })

const wanted = [first]
const texts = new Map()
for (const path of wanted) {
  const text = readFileSync(join(root, '.types', path), 'utf8')
  // Where somebody compiles against them there are no sources, whose names end in .ts.
  const shipped = text.replace(/(\bfrom |\bimport\()(['"])(\.[^'"]+)\.ts\2/g, (_, before, quote, module) => {
    const imported = join(dirname(path), `${module}.d.ts`)
    if (!wanted.includes(imported)) wanted.push(imported)
    return `${before}${quote}${module}.js${quote}`
  })
  texts.set(path, shipped.replace(/^\/\/# sourceMappingURL=.*\n?/m, ''))
}

/** The values that a type refers to, or that another file imports or passes on. */
const usedNames = new Set(
  [...texts.values()]
    .flatMap(text => text.match(/typeof \w+|^(?:import|export) (?:type )?\{[^}]*\}/gm) ?? [])
    .flatMap(use => use.match(/\w+/g)),
)

/** Users can call only what the first file exports, so the functions and constants of the others are left out. */
function dropUnusedValues(path, text) {
  const statements = parseSync(path, text).program.body
  const kept = statements.map(({ declaration, end }, index) => {
    const value = declaration?.type === 'TSDeclareFunction' ? declaration : declaration?.declarations?.[0]
    return value && !usedNames.has(value.id.name) ? '' : text.slice(statements[index - 1]?.end ?? 0, end)
  })
  return `${kept.join('')}\n`
}

/** The library returns reports and findings. The comments of the modules below those are for contributors. */
function dropInnerComments(path, text) {
  if (!/core[\\/](?:model|syntax|deployments|analysis|validation|catalog|simulation|rules)[\\/]/.test(path)) return text
  return parseSync(path, text).comments.reduceRight(
    (rest, { start, end }) => rest.slice(0, start) + rest.slice(end),
    text,
  )
}

for (const [path, text] of texts) {
  mkdirSync(dirname(join(target, path)), { recursive: true })
  writeFileSync(join(target, path), path === first ? text : dropInnerComments(path, dropUnusedValues(path, text)))
}
console.log(`dist/types: ${wanted.length} files`)
