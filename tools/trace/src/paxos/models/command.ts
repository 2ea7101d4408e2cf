import { type CommandDefinition, defineCommand } from '../../terminal/define-command.js';

export const addModels: CommandDefinition = defineCommand(
  `
List the bundled models with their specifications, constants and state counts.
--json  print the list as JSON
synod models`,
  async ({ project, color }, options: { json?: boolean }) =>
    (await import('./handler.js')).modelsCommand(await project(), { ...options, color }),
);
