/**
 * Descriptions of the CQL types that hold a surprise. A type such as `int` has none.
 *
 * The wording is original to this project. It is based on the Apache Cassandra documentation (Data Types), and on the
 * classes CQL3Type, CreateTableStatement and Operation.
 */

const descriptions: Readonly<Record<string, string>> = {
  ascii: 'A string of ASCII characters only. Use `text` for any other.',
  blob: 'Any bytes, which Cassandra does not validate. A literal is hexadecimal, such as `0xcafe`.',
  counter:
    'A 64-bit integer that can be increased or decreased, but not set, and that has no TTL. ' +
    'All other columns outside the key must be counters too, and a retry after a timeout may count twice.',
  date: "A day without a time, written as `'2025-03-31'`.",
  decimal: 'An exact decimal number with any number of digits.',
  duration:
    'A number of months, days and nanoseconds, such as `1mo2d` or `90m`. ' +
    'Durations have no order, so they cannot be in a primary key.',
  frozen:
    'Stores a collection or a user-defined type as one value, which an update can only replace as a whole. ' +
    'Only a frozen one can be in a primary key or inside a collection.',
  inet: 'An IPv4 or IPv6 address, written as a string.',
  list:
    'Values in the order of their positions, with duplicates. ' +
    'A retry after a timeout may append twice, and a change by position must read the list first.',
  map: 'Pairs of a key and a value, sorted by their unique keys. It is meant for few entries, and is not read in pages.',
  set: 'Unique values in sorted order. It is meant for few values, and is not read in pages.',
  time: "A time of day in nanoseconds, without a date, written as `'08:30:00'`.",
  timestamp:
    'An instant, stored as milliseconds since 1970 without a time zone. ' +
    "A literal without a zone is read in the coordinator's.",
  timeuuid:
    'A version 1 UUID, which sorts by the time that it contains. ' +
    'Unlike a timestamp, it keeps two events of the same millisecond apart.',
  tuple: 'A fixed number of values without names. It is always frozen, so an update replaces all of them.',
  uuid: 'A UUID of any version. For one that is always ordered by time, use `timeuuid`.',
  varchar: 'Another name for `text`: a string in UTF-8.',
  varint: 'An integer with any number of digits.',
  vector:
    'A fixed number of values of one type, none of them null, which are read and written as a whole. ' +
    'It needs Cassandra 5.0 or later.',
}

export function findCqlTypeDescription(name: string): string | undefined {
  return Object.hasOwn(descriptions, name) ? descriptions[name] : undefined
}
