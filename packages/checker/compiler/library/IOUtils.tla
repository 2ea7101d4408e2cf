---- MODULE IOUtils ----
LOCAL INSTANCE Integers
LOCAL INSTANCE Sequences
LOCAL INSTANCE SequencesExt
LOCAL INSTANCE TLC

\* The result of running a command or writing a file.
LOCAL Results == [exitValue : Int, stdout : STRING, stderr : STRING]

Serialize(v, file, options) == CHOOSE result \in Results : TRUE

Deserialize(file, options) == CHOOSE result \in Results : TRUE

IOSerialize(v, file, compress) == TRUE

IODeserialize(file, compressed) == CHOOSE v \in {} : TRUE

IOExec(command) == CHOOSE result \in Results : TRUE

IOEnvExec(env, command) == CHOOSE result \in Results : TRUE

IOExecTemplate(command, parameters) == CHOOSE result \in Results : TRUE

IOEnvExecTemplate(env, command, parameters) == CHOOSE result \in Results : TRUE

\* The environment of the process, as a record.
IOEnv == CHOOSE variables \in {} : TRUE

atoi(text) == CHOOSE n \in Int : ToString(n) = text

\* A number, padded with leading zeros to `width` characters.
zeroPadN(n, width) ==
  LET digits == ToString(n)
  IN FoldLeft(LAMBDA text, i : "0" \o text, digits, [i \in 1..(width - Len(digits)) |-> i])
====
