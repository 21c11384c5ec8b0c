/** A first migration, and the code of an application that uses its tables. */

export const baseSchema = `#- db/V1__start.cql
CREATE TYPE place (city text);
CREATE TABLE trips (id uuid, leg int, route text, seat text, origin frozen<place>, PRIMARY KEY (id, leg));
CREATE INDEX ON trips (route);
CREATE TABLE fares (route text PRIMARY KEY, cents int, seat text);
`

/** The first query is on line 3. */
export const writeCode = (...queries: readonly string[]): string =>
  `#- app/store.py\nfrom cassandra.cluster import Cluster\nsession = Cluster().connect()\n${queries.map(query => `session.prepare("${query}")\n`).join('')}`

/** The class is on line 3, and the field on line 5. */
export const writeEntity = (field: string): string => `#- src/Fare.java
import org.springframework.data.cassandra.core.mapping.*;
@Table("fares")
class Fare {
  @PrimaryKey String route;
  ${field}
}
`

/** The method is on line 3. */
export const writeRepository = (method = ''): string => `#- src/Fares.java
import org.springframework.data.cassandra.repository.CassandraRepository;
interface Fares extends CassandraRepository<Fare, String> {
  ${method}
}
`
