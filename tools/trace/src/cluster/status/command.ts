import { type CommandDefinition, defineCommand } from '../../terminal/define-command.js';
import { addStoreOptions } from '../client/options.js';
import type { StatusOptions } from './handler.js';

export const addStatus: CommandDefinition = defineCommand(
  `
Show the health of a store: the leader, each member's applied index and free disk space, and any problems. Exit codes: 0 healthy, 1 unhealthy (the problems are listed), 2 no member reachable.
--watch  refresh every second until you press Ctrl-C
--json   print the members' full reports as JSON
synod status --config synod.json
synod status --endpoints 10.0.0.1:7501 --watch`,
  async ({ color }, options: StatusOptions) => (await import('./handler.js')).statusCommand(options, color),
  {},
  (command) => addStoreOptions(command, 2),
);
