import { type CommandDefinition, defineCheckingCommand } from '../../terminal/define-command.js';
import type { TranscribeOptions } from './handler.js';

export const addTranscribe: CommandDefinition = defineCheckingCommand(
  `
Write a TLA+ specification as TypeScript, with a vitest test, and compare the two as "synod conform" does. Exit codes: 0 they conform, 1 they diverge or the model has a violation, 2 inconclusive or error.
<file>               TLA+ module (NAME.tla)
--out <dir>          directory for NAME.ts, NAME.test.ts and the specifications that it refines (required)
--cfg <file>         TLC cfg file (default: NAME.cfg next to NAME.tla)
--library <path>     additional directory or jar to search for modules; can be repeated
--force              overwrite existing files
synod transcribe synod/Tickets.tla --out src`,
  async (_, file: string, options: TranscribeOptions) =>
    (await import('./handler.js')).transcribeCommand(file, options),
);
