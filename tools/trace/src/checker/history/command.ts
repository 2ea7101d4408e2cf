import { type CommandDefinition, defineCheckingCommand } from '../../terminal/define-command.js';
import type { HistoryOptions } from './check-file.js';

export const addHistory: CommandDefinition = defineCheckingCommand(
  `
Check histories of concurrent client operations for linearizability. A history is linearizable if a sequential service could have returned the same responses, with each operation taking effect between its invocation and its response. Exit codes: 0 linearizable, 1 not linearizable (a minimized counterexample is printed), 2 inconclusive or error.
<file...>                 history files in JSON Lines, Jepsen EDN or Jepsen log format; - for standard input
--object <name>           object type: register, store, lock, mutex, queue, unordered-queue, set, or a .js file with a custom model (default: inferred from the operation names)
--initial <value>         initial value of the register, or of each key
--independent             treat values as [key value] pairs, and check each key separately
--together                treat the files as one run, and merge them by their timestamps
--separately              treat each file as a run of its own, even if the files may be one run
--picture <file>          write a diagram of the counterexample to this SVG file
--timeout <seconds>       stop after this many seconds (default: 60)
--max-configurations <n>  stop when the search must store more than n search states (default: 1000000)
--json                    print the result as JSON
--junit <file>            write a JUnit XML report to this file
synod history history.edn --picture violation.svg`,
  async ({ color }, files: string[], options: Omit<HistoryOptions, 'color'>) =>
    (await import('./handler.js')).historyCommand(files, { ...options, color }),
);
