import { type CommandDefinition, defineCommand } from '../../terminal/define-command.js';
import type { TranslateFlags } from './handler.js';

export const addTranslate: CommandDefinition = defineCommand(
  `
Translate PlusCal algorithms to TLA+ with the official translator, and update the translation in each file. Requires Java. Exit codes: 0 every translation is up to date, 1 --check found one that is not, 2 error.
<file...>  TLA+ modules that contain a PlusCal algorithm
--check    write nothing, and exit with 1 if a translation is missing, stale or edited
--force    also replace a translation that was edited, or has no checksum
synod translate Bank.tla
synod translate --check Bank.tla Queue.tla`,
  async (_, files: string[], flags: TranslateFlags) =>
    (await import('./handler.js')).translateCommand(files, flags),
);
