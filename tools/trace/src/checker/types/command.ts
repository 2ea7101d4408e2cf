import { addSpecification, type CommandDefinition, defineCommand } from '../../terminal/define-command.js';
import type { TypesOptions } from './handler.js';

export const addTypes: CommandDefinition = defineCommand(
  `
Generate a TypeScript interface for a specification's actions, parameters and state.
--out <file>  write to this file instead of standard output
synod types --spec synod/Tickets.tla --out tickets-types.ts`,
  async ({ project }, options: TypesOptions) => (await import('./handler.js')).typesCommand(project, options),
  {},
  addSpecification,
);
