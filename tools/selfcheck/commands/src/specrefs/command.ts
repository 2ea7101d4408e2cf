import { type CommandDefinition, defineCommand } from '@synod/trace/internal';
import type { SpecrefsOptions } from './handler.js';

export const addSpecrefs: CommandDefinition = defineCommand(
  `
Check that the comments in the TypeScript transcriptions still quote the TLA+ specifications verbatim, and that every definition is transcribed. Each transcribed line has its TLA+ source line as a comment. The exit code is 1 if there is a mismatch.
--table  print a Markdown table that maps definitions to code
--write  write that table into the documentation
--json   print the result as JSON
npm run selfcheck -- specrefs`,
  async ({ project }, options: SpecrefsOptions) =>
    (await import('./handler.js')).specrefsCommand(await project(), options),
);
