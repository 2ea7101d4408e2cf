import { type CommandDefinition, defineCommand } from '../../terminal/define-command.js';

export const addShow: CommandDefinition = defineCommand(
  `
Shows one state of a model: the values of its variables, the steps that lead to it and away from it, and the value of every definition there.
<model>  the model
<state>  the number of the state, or values of variables that it must have
--json   print it as JSON
synod show MCPaxosTiny 4
synod show MCPaxosTiny 'msgs = {}'`,
  async ({ project }, model: string, state: string, options: { json?: boolean }) =>
    (await import('./handler.js')).showCommand(await project(), model, state, options),
);
