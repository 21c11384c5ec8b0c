/** A short cassandra-env.sh with the constructs of the shipped one. It is only parsed, never run. */

const formulas = {
  quarter: `  if [ "$half_memory_in_mb" -gt 1024 ]; then half_memory_in_mb=1024; fi
  if [ "$quarter_memory_in_mb" -gt 8192 ]; then quarter_memory_in_mb=8192; fi
  MAX_HEAP_SIZE=\${max_heap_size_in_mb}M
  if few_cores; then HEAP_NEWSIZE=\${max_sensible_yg_in_mb}M; else HEAP_NEWSIZE=\${desired_yg_in_mb}M; fi`,
  half: `  if has_flag ConcMarkSweep; then heap_limit=15872; else heap_limit=31744; fi
  MAX_HEAP_SIZE=$CALCULATED_MAX_HEAP_SIZE
  HEAP_NEWSIZE=$CALCULATED_CMS_HEAP_NEWSIZE`,
}

export const createStartupScript = (formula: keyof typeof formulas = 'quarter'): string => `pick_sizes() {
  case $(uname) in
    Linux) system_memory_in_mb=$(read_memory) ;;
    *) system_memory_in_mb=2048 ;;
  esac
${formulas[formula]}
}
has_flag Xlog || JVM_OPTS="$JVM_OPTS -Xlog:gc:$LOGS/gc.log"
has_flag Xmx; DEFINED_XMX=$?
has_flag Xms; DEFINED_XMS=$?
has_flag +UseG1GC; USING_G1=$?
#MAX_HEAP_SIZE=1G
if [ -z "$MAX_HEAP_SIZE$HEAP_NEWSIZE" ]; then pick_sizes; elif lacks_partner; then exit 1; fi
if [ $DEFINED_XMX -ne $DEFINED_XMS ]; then
  exit 1
elif [ $DEFINED_XMX -ne 0 ]; then
  JVM_OPTS="$JVM_OPTS -Xms\${MAX_HEAP_SIZE} -Xmx\${MAX_HEAP_SIZE}"
fi
if has_flag ConcMarkSweep; then JVM_OPTS="$JVM_OPTS -Xmn\${HEAP_NEWSIZE} -XX:+UseCondCardMark"; fi
JVM_OPTS="$JVM_OPTS -javaagent:$CASSANDRA_HOME/agent.jar $MX4J_PORT $JVM_EXTRA_OPTS"
`
