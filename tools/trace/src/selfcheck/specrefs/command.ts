import { type CommandDefinition, defineCommand } from '../../terminal/define-command.js';
import type { SpecrefsOptions } from './handler.js';

export const addSpecrefs: CommandDefinition = defineCommand(
  `
Check that the comments in the TypeScript transcriptions still quote the TLA+ specifications verbatim, and that every definition is transcribed. Each transcribed line has its TLA+ source line as a comment. This requires a clone of synod, because the installed package has no sources. The exit code is 1 if there is a mismatch.
--table  print a Markdown table that maps definitions to code
--write  write that table into the documentation
--json   print the result as JSON
synod specrefs`,
  async ({ project }, options: SpecrefsOptions) =>
    (await import('./handler.js')).specrefsCommand(await project(), options),
);
