// The options of `synod check`, by the input that they apply to.

export const headings = { models: 'Options for models:', traces: 'Options for traces:' } as const;

export const commonHelp = `
--exclude <glob>     leave out the matching files and directories, such as '*Large.cfg'; can be repeated
--shard <i/n>        check only the i-th of n parts of the files, such as 2/4, in one job of a CI matrix
--engine <name>      tlc uses TLC, which requires Java, and keeps a model's states on disk. By default, models use synod, and traces one of these: a TLC export (graph), the TypeScript transcription (model), the compiled specification (spec), or the enabling conditions of ReplicatedLog.tla over a sliding window of slots (window)
--timeout <seconds>  stop each search, or the validation of the traces, after this many seconds
--json               print the result as JSON
--junit <file>       write a JUnit XML report to this file
--html <file>        write an HTML report with each counterexample, and where each trace diverges`;

export const modelHelp = `
--invariant <formula>     also check this invariant, a definition's name or an expression; can be repeated
--no-deadlock             allow states without a successor, like CHECK_DEADLOCK FALSE or TLC's -deadlock
--watch                   check again whenever a module or the cfg file is saved, until Ctrl-C
--check <checks>          comma-separated checks to run: invariants, refinement (the cfg file's PROPERTY entries), or none
--workers <n>             number of threads (default: start with one, and scale up to one per CPU for long searches)
--depth-first             explore the most recently found state first, in one thread, like TLC's StateDeque; useful for trace validation specifications that stop at the first matching behaviour; counterexamples may not be the shortest
--no-memo                 use the plain evaluator, single-threaded and without memoization; slower, for cross-checking a result
--symmetry                enable symmetry reduction over model values; SYMMETRY in the cfg file works without this option
--always-possible <name>  check that a state in which this definition is TRUE is reachable from every state; a non-empty set counts as TRUE
--without <actions>       with --always-possible: actions that may occur but must not be needed to reach that state, such as crashes
--unfair                  for each liveness property: show a cycle that would violate it, and the fairness condition that excludes the cycle
--continue                after a violation, search again without that check; reports each violated invariant and property, and a deadlock
--coverage                print the number of steps that each action took
--conditions              list the conditions of the actions that this model is too small to test, or that are redundant
--until <formula>         instead of checking, find the shortest path to a state in which this definition or expression is TRUE; exit with 0 if there is one, 1 if not
--limit <n>               stop after this many distinct states
--memory <percent>        percentage of the machine's memory that the states may fill (default: 50)
--checkpoint <dir>        with --engine tlc: keep the states in this directory, and write checkpoints there
--checkpoint-every <minutes>  with --checkpoint: time between checkpoints (default: 30)
--recover                 with --checkpoint: continue from the last checkpoint
--distributed <address>   with --engine tlc: listen on this IP[:PORT] for "synod tlc-worker", without authentication; properties are not checked
--save-trace <file>       write the counterexample as a trace, for "synod check" and "synod drive --replay"
--simulate                run random walks instead of an exhaustive search; can find violations in very large models, but cannot prove their absence
--duration <seconds>      with --simulate: take guided walks on all cores beside an exhaustive search, for at most this long; pass if neither finds a violation
--walks <n>               with --simulate: number of walks (default: 1000, or no limit with --duration)
--depth <n>               with --simulate: maximum number of states per walk (default: 100)
--seed <n>                with --simulate: random seed (default: 0)`;

export const traceHelp = `
--map <file>         mapping file that converts log lines in another format to events
--together           treat the inputs as one run: one trace per process, or a store's trace directory
--separately         treat each file as a run of its own, even if the files may be one run
--per-directory      treat the files of each directory as one run, as --together does
--models <path>      also check these modules, cfg files or directories, and take each trace's model from them; can be repeated
--no-models          as --models, but with none: check only the traces
--follow             keep reading as the trace grows, until it diverges or you press Ctrl-C
--no-invariants      do not evaluate invariants and safety properties
--ballots <n>        with --engine model: highest allowed ballot number
--max-frontier <n>   stop when more than n states match the trace so far
--suggest-hidden     check whether a missing event would explain a divergence
--shrink             shrink a diverging trace to a minimal one that diverges for the same reason`;
