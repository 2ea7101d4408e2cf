import { type CommandDefinition, defineCommand } from '../../terminal/define-command.js';
import type { PageOptions } from './handler.js';

export const addPage: CommandDefinition = defineCommand(
  `
Opens a page in your browser that shows a specification, the code and a run: step by step, and without a network. Logs, a specification (with what lies beside it: its cfg file, and the modules that it extends), a saved play, or the name of a model or a story can be given, and are shown first.
[file...]     what it shows first
--out <file>  write the page there, and open nothing
synod page
synod page synod/trace.ndjson synod/Tickets.tla
synod page duel --out duel.html`,
  async (_, named: readonly string[], options: PageOptions) =>
    (await import('./handler.js')).pageCommand(named, options),
);
