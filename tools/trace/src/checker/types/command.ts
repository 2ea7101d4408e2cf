import { addSpecification, type CommandDefinition, defineCommand } from '../../terminal/define-command.js';
import type { TypesOptions } from './handler.js';

export const addTypes: CommandDefinition = defineCommand(
  `
Writes a specification's actions, their parameters and its variables as a TypeScript interface.
--out <file>  write there instead of to standard output
synod types --spec synod/Tickets.tla --out tickets-words.ts`,
  async ({ project }, options: TypesOptions) => (await import('./handler.js')).typesCommand(project, options),
  {},
  addSpecification,
);
