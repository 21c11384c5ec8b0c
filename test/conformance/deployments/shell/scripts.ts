/**
 * Shell scripts that pass CQL to cqlsh in the ways that real scripts do. `answers.json` records what cqlsh receives.
 */
const createKeyspace = "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};"

export const cqlshScripts: Readonly<Record<string, string>> = {
  'a quoted here-document': `cqlsh db <<'EOF'\n${createKeyspace}\nCREATE TABLE shop.a (id int PRIMARY KEY, note text) WITH comment = '$5 \\$';\nEOF\necho done\n`,
  'an expanded here-document': `cqlsh <<EOF\n${createKeyspace.replace('shop', 'a\\$b')}\nCREATE TABLE x.y (\\\n  a int PRIMARY KEY);\nEOF\n`,
  'a here-document with tabs': `if true; then\n\tcqlsh <<-EOF\n\t\t${createKeyspace}\n\tEOF\nfi\n`,
  'two here-documents of one line': `cat <<A | cqlsh; cqlsh <<"B"\n${createKeyspace}\nA\nDROP KEYSPACE old;\nB\n`,
  'an end that is escaped': `cqlsh <<\\EOF\n${createKeyspace}\nEOF\n`,
  'an option': `cqlsh -u cassandra -p secret -e "${createKeyspace}"\n`,
  'a long option': `cqlsh --execute="${createKeyspace}" db 9042\n`,
  'single quotes inside of single quotes': `cqlsh -e '${createKeyspace.replaceAll("'", `'"'"'`)}'\n`,
  'escapes between double quotes': `cqlsh -e "CREATE TABLE shop.\\"Items\\" (id int PRIMARY KEY) WITH comment = 'a \\\\ b';"\n`,
  'an echo': `echo "${createKeyspace}" | cqlsh db\n`,
  'an echo with breaks': `echo -e "${createKeyspace}\\nDROP KEYSPACE old;" | cqlsh\n`,
  'a printf': `printf "${createKeyspace}\\n" | cqlsh\n`,
  'a text of its own': `cqlsh <<< "${createKeyspace}"\n`,
  'a variable': `CQL="${createKeyspace}"\nuntil echo $CQL | cqlsh; do sleep 1; done &\nwait\n`,
  'a shell inside of a shell': `bash -c "cqlsh -e \\"${createKeyspace}\\""\n`,
  'a shell inside of a shell, in single quotes': `sh -c 'cqlsh -e "DROP KEYSPACE old;" && cqlsh -e "CREATE KEYSPACE IF NOT EXISTS a WITH replication = {}"'\n`,
  'what is only asked': `until cqlsh -e 'DESCRIBE KEYSPACES' > /dev/null 2>&1; do sleep 2; done\ncqlsh -e "SELECT now() FROM system.local"\n`,
  'what is only said': `echo "Run: cqlsh -e '${createKeyspace}'"\n# cqlsh -e "${createKeyspace}"\n`,
  'lines that go on': `cqlsh db \\\n  --request-timeout=60 \\\n  -e "${createKeyspace}" \\\n  2>/dev/null || exit 1\n`,
}
