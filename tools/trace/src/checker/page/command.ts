import { type CommandDefinition, defineCommand } from '../../terminal/define-command.js';
import type { PageOptions } from './handler.js';

export const addPage: CommandDefinition = defineCommand(
  `
Open the web UI, which steps through a run alongside its specification and implementation. It works offline. A specification's cfg file and the modules it extends are loaded from the same directory.
[file...]     traces, a log mapping file, a specification, a cfg file, a saved schedule, or the name of a model or story to open
--out <file>  write the page to this file instead of opening a browser
synod page
synod page synod/trace.ndjson synod/Tickets.tla
synod page duel --out duel.html`,
  async (_, args: readonly string[], options: PageOptions) =>
    (await import('./handler.js')).pageCommand(args, options),
);
