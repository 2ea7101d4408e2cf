import { type Add, described } from '../../terminal/command-parts.js';
import type { CheckOptions } from '../check/check-command.js';
import type { LiveOptions } from '../live/live-command.js';

export const addCheck: Add = described(
  `
Compares the specifications of Paxos with the TypeScript code written from them. Both must have the same states and the same steps, and so must the results of TLC. Exit code 0: they are the same. 1: they differ, and the first difference is shown. 2: it could not find out, and says why.
[model...]      the models to check; "synod models" lists them (default: those of Paxos, except the largest)
--tlc           run TLC now, instead of reading the results that come with synod (needs Java) (formerly --live)
--fresh         check everything again, also what has not changed since the last time
--json          print the result as JSON
--junit <file>  write a report for CI servers (JUnit XML)
synod check
synod check MCPaxosTiny --json`,
  async ({ project, color }, models: string[], options: CheckOptions) => {
    const { checkCommand } = await import('../check/check-command.js');
    return checkCommand(await project(), models, { ...options, color });
  },
);

export const addModels: Add = described(
  `
Lists the models that come with synod: of which specification each is, with which constants, and how many states it has.
--json  print the list as JSON
synod models`,
  async ({ project, color }, options: { json?: boolean }) =>
    (await import('./models-command.js')).modelsCommand(await project(), { ...options, color }),
);

export const addShow: Add = described(
  `
Shows one state of a model: the values of its variables, the steps that lead to it and away from it, and the value of every definition there.
<model>  the model
<state>  the number of the state, or values of variables that it must have
--json   print it as JSON
synod show MCPaxosTiny 4
synod show MCPaxosTiny 'msgs = {}'`,
  async ({ project }, model: string, state: string, options: { json?: boolean }) =>
    (await import('./show-command.js')).showCommand(await project(), model, state, options),
);

export const addLive: Add = described(
  `
Checks that Paxos chooses a value in the end, if no possible step waits for ever and nobody begins a higher ballot (round of voting). Then it leaves out one of these conditions after the other, and shows for each a run that never decides. Exit code 1: a check fails.
[model...]  the models to check (default: all that there are)
--tlc       let TLC check the same (needs Java)
--json      print the result as JSON
synod live`,
  async ({ project, color }, models: string[], options: LiveOptions) =>
    (await import('../live/live-command.js')).liveCommand(await project(), models, { ...options, color }),
);
