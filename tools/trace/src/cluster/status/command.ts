import { type CommandDefinition, defineCommand } from '../../terminal/define-command.js';
import { addStoreOptions } from '../client/options.js';
import type { StatusOptions } from './handler.js';

export const addStatus: CommandDefinition = defineCommand(
  `
Shows the members of a store: who leads, how many commands each of them has executed, the room on its disk, and what is wrong. Exit code 0: all is well. 1: something is wrong, and it is named. 2: no member answers.
--watch  look again each second, until you press Ctrl-C
--json   print everything that the members say as JSON
synod status --config synod.json
synod status --endpoints 10.0.0.1:7501 --watch`,
  async ({ color }, options: StatusOptions) => (await import('./handler.js')).statusCommand(options, color),
  {},
  (command) => addStoreOptions(command, 2),
);
