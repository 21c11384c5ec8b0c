/** Generates queries for query-schema.ts. Most are valid or one step from it, and some have a token mutated. */
import { createSeededRandom, type SeededRandom } from '../../model-check/seeded-random.ts'
import { literals, type TableSketch, tables } from './query-schema.ts'

/** In these forms, `@` is a column, `#` a value of its type, and `~` another column. */
const forms = {
  relation:
    "@ = #|@ = #|@ > #|@ <= #|@ > # AND @ < #|@ IN (#, #)|@ IN (#)|@ IN ?|@ IN ()|@ != #|(@ = #)|@ LIKE 'a%'|@ IS NOT NULL|@ BETWEEN # AND #|@ NOT IN (#)|@ CONTAINS #|token(@) > 0|(@) = (#)|(@, ~) > (#, 1)",
  collectionRelation:
    "@ CONTAINS 'a'|@ CONTAINS 1|@ CONTAINS KEY 'a'|@['a'] = 1|@[0] = 1|@ NOT CONTAINS 'a'|@ CONTAINS ? AND @ CONTAINS ?|@ = #",
  selector:
    "@ AS x|count(*)|count(1)|count(@)|max(@)|sum(@)|avg(@)|writetime(@)|ttl(@)|maxwritetime(@)|toJson(@)|to_json(@)|token(@)|CAST(@ AS text)|@.zip|@.town|@['a']|@['a'..]|@ + 1|-@|(@)|(@, ~)|[@]|(int) 1|now()|system.now()|toDate(@)|toTimestamp(@)|round(@)|collection_count(@)|map_keys(@)|unixTimestampOf(now())|current_date()|similarity_cosine(@, [1, 2])",
  assignment:
    "@ = @ + #|@ = @ - #|@ = # + @|@ += #|@ -= #|@ = @ -1|@ = ~ + #|@[0] = 1|@['a'] = 1|@.zip = 1|@.town = 1|@ = @ - {'a'}|@ = #, @ = #",
  condition:
    "EXISTS|EXISTS|@ = #|@ = #|@ != #|@ > #|@ IN (#, #)|@ = null|@['a'] = 1|@.zip = 1|@ CONTAINS 'a'|NOT EXISTS",
  deletion: "@|@|@, ~|@[0]|@['a']|@.zip",
  using: 'TTL 60|TTL 0|TTL ?|TTL -1|TTL 630720001|TTL 2147483648|TIMESTAMP 5|TIMESTAMP :t|TTL 5 AND TIMESTAMP 5',
  limit: 'LIMIT 5|LIMIT 5|LIMIT ?|LIMIT 0|PER PARTITION LIMIT 1|PER PARTITION LIMIT 1 LIMIT 2',
  slip: ',|(|)|AND|OR|=|*|?|.|-|+|null|JSON|DISTINCT|IF|AS|1|/* c */|key|[|{|"x"',
}

function createGenerator({ oneOf, isTrue }: SeededRandom, table: TableSketch) {
  const { name, columns, partitionKey, clusteringKey } = table
  const key = [...partitionKey, ...clusteringKey]
  const choose = (choices: string) => oneOf(choices.split('|'))
  const maybe = (share: number, create: () => string) => (isTrue(share) ? ` ${create()}` : '')
  const some = (create: () => string) => (isTrue(0.7) ? [create()] : [create(), create()])
  const anyColumn = () => (isTrue(0.02) ? 'nick' : oneOf(Object.keys(columns)))
  const dataColumn = () => (isTrue(0.05) ? anyColumn() : oneOf(Object.keys(columns).slice(key.length)))
  const value = (column: string) => {
    const own = (literals[columns[column]?.replace(/^frozen<(.*)>$/, '$1') ?? 'int'] ?? '').split('|')
    if (isTrue(key.includes(column) ? 0.94 : 0.4)) return oneOf(own.slice(0, 2))
    // Cassandra would look up any other string as a host name.
    if (isTrue(0.7) || columns[column] === 'inet') return oneOf(own)
    return choose(isTrue(0.5) ? '?|:v|null' : oneOf(Object.values(literals)))
  }
  const fill = (choices: string, column: string) =>
    choose(columns[column] === 'inet' ? choices.replace(/'a%?'/g, '#') : choices).replace(/[@#~]/g, sign =>
      sign === '@' ? column : sign === '#' ? value(column) : anyColumn(),
    )
  const relation = (column: string) =>
    fill(
      /set|list|map/.test(columns[column] ?? '') ? forms.collectionRelation : isTrue(0.4) ? '@ = #' : forms.relation,
      column,
    )
  const prefix = (names: readonly string[]) => names.slice(0, oneOf([0, 1, 2, 3, 5])).filter(() => isTrue(0.9))
  const restrict = (names: readonly string[]) =>
    names.map(column => (isTrue(0.82) ? fill('@ = #', column) : relation(column)))
  const restrictTuple = (names: readonly string[]) => {
    const tuple = () => `(${names.map(value).join(', ')})`
    return `(${names.join(', ')}) ${choose(`= ${tuple()}|> ${tuple()}|<= ?|IN (${tuple()}, ${tuple()})|IN (${tuple()})`)}`
  }
  const where = (wholeKey: number, extra: number) => {
    const clustering = isTrue(wholeKey) ? clusteringKey : prefix(clusteringKey)
    const split = isTrue(0.15) ? oneOf([0, 1]) : clustering.length
    const relations = [
      ...(isTrue(0.04) ? [`token(${partitionKey.join(', ')}) ${choose('>|=')} 0`] : []),
      ...restrict(isTrue(0.5 + wholeKey / 2) ? partitionKey : partitionKey.filter(() => isTrue(0.4))),
      ...restrict(clustering.slice(0, split)),
      ...(split < clustering.length ? [restrictTuple(clustering.slice(split))] : []),
      ...(isTrue(extra) ? some(() => relation(isTrue(0.7) ? dataColumn() : anyColumn())) : []),
    ]
    return relations.length > 0 ? ` WHERE ${relations.join(' AND ')}` : ''
  }
  const selection = () => {
    if (isTrue(0.08))
      return `DISTINCT ${[...prefix(partitionKey), ...(isTrue(0.3) ? [anyColumn()] : [])].join(', ') || '*'}`
    return isTrue(0.5) ? '*' : some(() => fill(isTrue(0.6) ? '@' : forms.selector, anyColumn())).join(', ')
  }
  const ordering = () => {
    if (table.needsSai && isTrue(0.7)) return fill('@ ANN OF # LIMIT 3|@ ANN OF #', choose('look|look|look|raw|fare'))
    return (
      prefix(clusteringKey.slice(oneOf([0, 0, 1])))
        .map(column => column + choose('| ASC| DESC'))
        .join(', ') || anyColumn()
    )
  }
  const using = () => maybe(0.15, () => `USING ${choose(forms.using)}`)
  const condition = () => maybe(0.2, () => `IF ${fill(forms.condition, dataColumn())}`)
  const select = () =>
    `SELECT${maybe(0.03, () => 'JSON')} ${selection()} FROM ${name}${where(0.1, 0.4)}` +
    maybe(0.1, () => `GROUP BY ${prefix(key.slice(oneOf([0, 0, 1, 2]))).join(', ') || anyColumn()}`) +
    maybe(table.needsSai ? 0.3 : 0.15, () => `ORDER BY ${ordering()}`) +
    maybe(0.12, () => choose(forms.limit)) +
    maybe(0.3, () => 'ALLOW FILTERING')
  const insert = () => {
    const names = [...(isTrue(0.85) ? key : prefix(key)), ...some(dataColumn)]
    const body = isTrue(0.08)
      ? `JSON '${JSON.stringify(Object.fromEntries(names.map(column => [column, '1'])))}'${maybe(0.3, () => 'DEFAULT UNSET')}`
      : `(${names.join(', ')}) VALUES (${names
          .slice(isTrue(0.03) ? 1 : 0)
          .map(value)
          .join(', ')})`
    return `INSERT INTO ${name} ${body}${maybe(0.15, () => 'IF NOT EXISTS')}${using()}`
  }
  const assignment = () => {
    const isPlain = isTrue(name === 'riders' ? 0.4 : 0.85)
    return fill(isPlain ? (name === 'totals' ? '@ = @ + #' : '@ = #') : forms.assignment, dataColumn())
  }
  const update = () => `UPDATE ${name}${using()} SET ${some(assignment).join(', ')}${where(0.85, 0.04)}${condition()}`
  const remove = () =>
    `DELETE${maybe(0.4, () => fill(forms.deletion, dataColumn()))} FROM ${name}${using()}${where(0.6, 0.04)}${condition()}`
  return { select, using, write: () => oneOf([insert, update, update, remove])() }
}

function mutate({ oneOf, isTrue }: SeededRandom, query: string): string {
  const { index, 0: token } = oneOf([...query.matchAll(/'[^']*'|\w+|[^\w\s]/g)])
  const slip = isTrue(0.6) ? ` ${oneOf(forms.slip.split('|'))} ${isTrue(0.6) ? token : ''}` : ''
  return query.slice(0, index) + slip + query.slice(index + token.length)
}

export function generateQueries(seed: number, count: number): readonly string[] {
  const random = createSeededRandom(seed)
  const { oneOf, isTrue } = random
  const generators = tables.map(table => createGenerator(random, table))
  // The first four tables have the kinds of columns that matter to writes.
  const pickWriter = () => oneOf(isTrue(0.8) ? generators.slice(0, 4) : generators)
  const batch = () => {
    const first = pickWriter()
    const second = isTrue(0.4) ? '' : `${(isTrue(0.6) ? first : pickWriter()).write()} `
    return `BEGIN ${oneOf(['', '', 'UNLOGGED ', 'COUNTER '])}BATCH${first.using()} ${first.write()}; ${second}APPLY BATCH`
  }
  return Array.from({ length: count }, () => {
    const query = isTrue(0.5) ? oneOf(generators).select() : isTrue(0.85) ? pickWriter().write() : batch()
    return isTrue(0.1) ? mutate(random, query) : query
  })
}
