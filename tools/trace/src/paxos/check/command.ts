import { rejectOptions } from '@synod/tla/internal';
import type { ConformFileOptions } from '../../checker/conform/handler.js';
import { isCodeFile } from '../../terminal/arguments.js';
import { type CommandDefinition, defineCheckingCommand } from '../../terminal/define-command.js';
import type { ConformOptions } from './handler.js';

const fileOptions = ['spec', 'cfg', 'config', 'library', 'graph'];

export const addConform: CommandDefinition = defineCheckingCommand(
  `
Compare a TypeScript specification with its TLA+ module: the one that your file exports, or Synod's own versions of Paxos, which are also compared with TLC's state graphs. Exit codes: 0 they conform, 1 they diverge (the report shows where and why), 2 inconclusive or error.
[model...]           your FILE.ts, or bundled models from "synod models" (default: the Paxos models, except the largest)
--spec <file>        with FILE.ts: TLA+ module (default: the specification's "source")
--cfg <file>         with FILE.ts: TLC cfg file (default: that of "source", or NAME.cfg next to --spec)
--library <path>     with FILE.ts: additional directory or jar to search for modules; can be repeated
--graph <file>       with FILE.ts: also compare with this export of TLC
--json               print the result as JSON
--junit <file>       write a JUnit XML report
--tlc                with bundled models: run TLC instead of using its bundled results (requires Java)
--fresh              ignore cached results and check everything again
synod conform src/Tickets.ts
synod conform
synod conform MCPaxosTiny --json`,
  async (
    { project, color },
    models: string[],
    options: Omit<ConformOptions, 'color'> & ConformFileOptions,
  ) => {
    if (models.some(isCodeFile))
      return (await import('../../checker/conform/handler.js')).conformFileCommand(models, options);
    const stray = fileOptions.find((name) => name in options);
    if (stray !== undefined) rejectOptions(`--${stray} requires a TypeScript file: synod conform FILE.ts`);
    return (await import('./handler.js')).conformCommand(await project(), models, { ...options, color });
  },
);
