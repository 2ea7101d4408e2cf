import { type CommandDefinition, defineCommand } from '../../terminal/define-command.js';
import type { SpecrefsOptions } from './handler.js';

export const addSpecrefs: CommandDefinition = defineCommand(
  `
Each line of code that was written from a specification has the line of the specification as its comment. This command checks that the comments are still word for word the same, and that no definition is missing. It needs a clone of synod: an installed package has no sources. Exit code 1: something differs.
--table  print which code belongs to which definition, as Markdown
--write  write this table into the documentation
--json   print the result as JSON
synod specrefs`,
  async ({ project }, options: SpecrefsOptions) =>
    (await import('./handler.js')).specrefsCommand(await project(), options),
);
