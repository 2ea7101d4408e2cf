import { type CommandDefinition, defineCommand } from '../../terminal/define-command.js';
import type { HistoryOptions } from './check-file.js';

export const addHistory: CommandDefinition = defineCommand(
  `
Judges histories: the calls that clients made at the same time, and the answers that they got. A history is right (linearizable) if a service that handles one call after the other could have given the same answers, each between call and return. Exit code 0: it is right. 1: it is wrong, and the shortest wrong part is shown. 2: it could not find out, and says why.
<file...>                 the histories: JSON lines, Jepsen's EDN, or what Jepsen prints; - for standard input
--object <name>           what the clients used: register, store, lock, mutex, queue, unordered-queue or set, or a file .js with your own (default: by the names of the operations) (formerly --model)
--initial <value>         the initial value of a register, or of each key
--independent             values are pairs [key value], and each key is judged by itself
--picture <file>          draw what is wrong into this file, as SVG
--timeout <seconds>       give up after this time (default: 60)
--max-configurations <n>  give up when it must remember more than n configurations (default: 1000000)
--json                    print the result as JSON
synod history history.edn --picture wrong.svg`,
  async ({ color }, files: string[], options: Omit<HistoryOptions, 'color'>) =>
    (await import('./handler.js')).historyCommand(files, { ...options, color }),
);
