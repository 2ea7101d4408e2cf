import { type CommandDefinition, defineCommand } from '../../terminal/define-command.js';
import type { GraphOptions } from './handler.js';

export const addGraph: CommandDefinition = defineCommand(
  `
Converts the states and steps that TLC wrote down, of any specification, into a format that other programs read, or prints figures of them.
<file>               what TLC wrote: a dump, an error trace, the folder of an export, or - for standard input
--to <format>        ndjson (default), json, itf or dot
--out <file>         write into this file
--path <state>       with --to itf: write the steps to this state (its number, or values)
--stats              print figures: how many states, steps and levels there are
--json               with --stats: print them as JSON
--tlc-output <file>  a file with what TLC printed; it shows whether the graph is complete (formerly --log)
--variables <names>  the variables in their order, separated by commas, if the file lacks them
--cfg <file>         the cfg file that TLC ran with; it says whether SYMMETRY or VIEW merged states
synod graph states.dot --stats
synod graph states.dot --to json --out states.json`,
  async ({ color }, file: string, options: Omit<GraphOptions, 'color'> & { readonly config?: string }) => {
    const { graphCommand } = await import('./handler.js');
    const { cfgOf } = await import('../open/specification.js');
    const cfg = cfgOf(options);
    return graphCommand(file, { ...options, ...(cfg === undefined ? {} : { cfg }), color });
  },
);
