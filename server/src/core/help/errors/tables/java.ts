/** The errors of Java, and of the runtimes that kill it. */
import { cause, type KnownError } from '../known-error.ts'

const heapTooLarge = cause(
  'The heap is too large for the memory of the container or host. Without `MAX_HEAP_SIZE`, each node sizes its heap as if it were alone.',
  'Set `MAX_HEAP_SIZE` to at most half of what the node may use, with `HEAP_NEWSIZE` unless it uses G1, or give it more memory.',
  'jvm/heap-beyond-memory',
)

const wrongJava = cause(
  'This version of Java does not fit this version of Cassandra.',
  'Check `java -version`, and set `JAVA_HOME`. Cassandra 3.11 needs Java 8, 4.x needs 8 or 11, and 5.0 needs 11 or 17.',
  'jvm/startup-refused',
)

export const javaErrors: readonly KnownError[] = [
  {
    kind: 'node',
    precedence: 'broad',
    messages: [
      'OOMKilled',
      'exited with code 137',
      'Exited (137)',
      'Exit Code: 137',
      'Out of memory: Kill',
      'Out of memory: Killed',
      'killed as a result of limit of',
      'code=killed, status=9/KILL',
    ],
    meaning: 'The process was killed, which usually means that the container or the host ran out of memory.',
    causes: [
      heapTooLarge,
      cause(
        'The runtime killed it after a failed probe or a slow shutdown.',
        'Look for OOMKilled in `docker inspect` or `kubectl describe pod`, or check `dmesg`.',
      ),
    ],
  },
  {
    kind: 'startup',
    messages: [
      'insufficient memory for the Java Runtime Environment',
      'Could not reserve enough space for',
      'os::commit_memory … failed',
    ],
    meaning: 'Java did not get the memory that it asked for.',
    causes: [heapTooLarge],
  },
  {
    kind: 'node',
    messages: ['OutOfMemoryError: Java heap space', 'OutOfMemoryError: GC overhead limit exceeded'],
    meaning: 'The Java heap is full.',
    causes: [
      cause(
        'The heap is too small for the load.',
        'Compare `nodetool info` with the memory of the host, and raise `MAX_HEAP_SIZE`.',
        'jvm/size-without-unit',
      ),
      cause('A partition or a request is very large.', 'Look at the largest partitions in `nodetool tablestats`.'),
    ],
  },
  {
    kind: 'node',
    messages: ['OutOfMemoryError: Direct buffer memory', 'bytes of direct buffer memory', 'OutOfDirectMemoryError'],
    meaning: 'Java has reached its limit for buffers outside the heap.',
    causes: [
      cause(
        'The limit, by default the size of the heap, is too low for the caches and the connections.',
        'Raise `-XX:MaxDirectMemorySize` if the host has room, or lower `file_cache_size`.',
      ),
    ],
  },
  {
    kind: 'node',
    messages: ['OutOfMemoryError: Map failed'],
    meaning: 'Java could not map another file into memory.',
    causes: [
      cause(
        'The process has reached `vm.max_map_count` or its limit of address space.',
        'Set `vm.max_map_count` to 1048575, and check `/proc/PID/limits`.',
      ),
    ],
  },
  {
    kind: 'node',
    messages: ['unable to create new native thread', 'unable to create native thread'],
    meaning: 'The operating system refused Java another thread.',
    causes: [
      cause(
        'The limit of processes is too low, or no memory is left outside the heap.',
        'Check `/proc/PID/limits`, `TasksMax` or the PID limit of the container, and `free`.',
      ),
    ],
  },
  {
    kind: 'startup',
    messages: ['stack size specified is too small'],
    meaning: 'Java will not start with this thread stack size.',
    causes: [cause('`-Xss` is too low for this Java version or processor.', 'Raise it to the size in the message.')],
  },
  {
    kind: 'startup',
    messages: [
      'Unrecognized VM option',
      'Improperly specified VM option',
      'Unrecognized option: -Xlog',
      'Unrecognized option: --add',
    ],
    meaning: 'Java will not start, because it does not accept an option.',
    causes: [
      wrongJava,
      cause('The option is misspelled.', 'Correct it in the jvm options files or `JVM_OPTS`.', 'jvm/startup-refused'),
    ],
  },
  {
    kind: 'startup',
    messages: ['Unsupported Java … Supported are'],
    meaning: "Cassandra's start script refuses this version of Java.",
    causes: [wrongJava],
  },
  {
    kind: 'startup',
    messages: [
      'UnsupportedClassVersionError',
      'InaccessibleObjectException',
      'UnsupportedOperationException: The Security Manager is deprecated',
      'Enabling a Security Manager is not supported',
      'Cassandra *.* requires Java',
      'Cassandra *.* requires either Java',
      'Cassandra *.* and later require Java',
    ],
    meaning: 'The program does not run on this version of Java, or without its options for that version.',
    causes: [
      wrongJava,
      cause(
        'Java lacks the `--add-opens` options, as when Cassandra is embedded in tests.',
        'Pass the options of jvm11-server.options or jvm17-server.options.',
      ),
    ],
  },
  {
    kind: 'startup',
    messages: ['Unable to find java executable'],
    meaning: 'The start script finds no Java.',
    causes: [
      cause(
        'Java is not installed, or `JAVA_HOME` is wrong.',
        'Point `JAVA_HOME` to the directory that has `bin/java`.',
      ),
    ],
  },
  {
    kind: 'startup',
    messages: [
      'set or unset MAX_HEAP_SIZE and HEAP_NEWSIZE in pairs',
      'Please set or unset -Xmx and -Xms flags in pairs',
    ],
    meaning: 'The start script needs both sizes of the heap, or neither.',
    causes: [cause('Only one of the two is set.', 'Set the other one too.', 'jvm/startup-refused')],
  },
  {
    kind: 'startup',
    messages: [
      'Initial heap size set to a larger value than the maximum',
      'Invalid maximum heap size',
      'Invalid initial heap size',
      'Too small maximum heap',
      'Too small initial heap',
    ],
    meaning: 'Java will not start with these sizes of the heap.',
    causes: [
      cause(
        'A size has no unit or a wrong one, or `-Xms` is above `-Xmx`.',
        'Give both the same value, such as `4G`.',
        'jvm/startup-refused',
        'jvm/size-without-unit',
      ),
    ],
  },
  {
    kind: 'startup',
    messages: ['Multiple garbage collectors selected', 'Conflicting collector combinations'],
    meaning: 'Java will not start with two garbage collectors.',
    causes: [
      cause(
        'One was added while the shipped options still select another.',
        'Remove the other from the jvm options files.',
        'jvm/startup-refused',
      ),
    ],
  },
  {
    kind: 'startup',
    messages: [
      'UnsatisfiedLinkError … jna',
      'Could not initialize class com.sun.jna.Native',
      'The native library could not be initialized properly',
    ],
    meaning: 'The node cannot load the native library of JNA.',
    causes: [
      cause(
        'The temporary directory is mounted with `noexec`.',
        'Point `-Djna.tmpdir` and `-Djava.io.tmpdir` to one that allows programs.',
      ),
      cause(
        'The bundled JNA does not support this processor, such as Apple silicon.',
        'Use a newer Cassandra, or an image for this processor.',
      ),
    ],
  },
  {
    kind: 'startup',
    precedence: 'outer',
    messages: ['NullPointerException … anyController'],
    meaning: 'Java failed while it read the control groups of the container.',
    causes: [
      cause('This build of Java does not understand the cgroup layout of the host.', 'Use an image with a newer Java.'),
    ],
  },
  {
    kind: 'startup',
    messages: ['Error opening zip file or JAR manifest missing'],
    meaning: 'Java cannot load the jar of a `-javaagent` option.',
    causes: [
      cause(
        'The jar is missing, or cassandra-env.sh comes from another version and names another jamm.',
        'Compare the path in the message with the files in `lib`.',
      ),
    ],
  },
  {
    kind: 'node',
    messages: ['A fatal error has been detected by the Java Runtime Environment'],
    meaning: 'Java crashed in native code.',
    causes: [
      { ...wrongJava, text: 'A native library or this version of Java does not fit Cassandra or the processor.' },
      cause('The disk or the memory is faulty.', 'Read "Problematic frame" in the hs_err file, and check `dmesg`.'),
    ],
  },
  {
    kind: 'unknown',
    messages: [
      'NoSuchMethodError',
      'NoClassDefFoundError',
      'ClassNotFoundException',
      'NoSuchFieldError',
      'AbstractMethodError',
      'Detected incompatible version of Guava',
      'Detected Guava issue',
    ],
    within: ['cassandra', 'datastax', 'Guava'],
    precedence: 'broad',
    meaning: 'Java does not find a class or a member that the code was compiled against.',
    causes: [
      cause(
        'A jar is missing, or two libraries or a plugin need different versions of it.',
        'Find the jar of the class in the message, for example with `mvn dependency:tree`, and align the versions.',
      ),
    ],
  },
  {
    kind: 'startup',
    messages: ['Could not find or load main class org.apache.cassandra'],
    meaning: "Java does not find Cassandra's jar.",
    causes: [
      cause(
        'This is the source archive, or `CASSANDRA_HOME` or cassandra.in.sh points elsewhere.',
        'Use the binary archive, and check that `lib` has apache-cassandra-VERSION.jar.',
      ),
    ],
  },
]
