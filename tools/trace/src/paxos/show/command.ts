import { type CommandDefinition, defineCommand } from '../../terminal/define-command.js';

export const addShow: CommandDefinition = defineCommand(
  `
Show one state of a model: its variables, its incoming and outgoing transitions, and the value of every definition.
<model>  the model name
<state>  a state number, or variable values that identify the state
--json   print the result as JSON
synod show MCPaxosTiny 4
synod show MCPaxosTiny 'msgs = {}'`,
  async ({ project }, model: string, state: string, options: { json?: boolean }) =>
    (await import('./handler.js')).showCommand(await project(), model, state, options),
);
