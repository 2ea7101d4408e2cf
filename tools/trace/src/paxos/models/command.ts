import { type CommandDefinition, defineCommand } from '../../terminal/define-command.js';

export const addModels: CommandDefinition = defineCommand(
  `
Lists the models that come with synod: of which specification each is, with which constants, and how many states it has.
--json  print the list as JSON
synod models`,
  async ({ project, color }, options: { json?: boolean }) =>
    (await import('./handler.js')).modelsCommand(await project(), { ...options, color }),
);
