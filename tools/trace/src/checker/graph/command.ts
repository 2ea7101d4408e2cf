import { type CommandDefinition, defineCommand } from '../../terminal/define-command.js';
import type { GraphOptions } from './handler.js';

export const addGraph: CommandDefinition = defineCommand(
  `
Convert a TLC state graph of any specification to another format, or print its statistics.
<file>               a TLC dump, an error trace, an export directory, or - for standard input
--to <format>        output format: ndjson (default), json, itf or dot
--out <file>         write to this file
--path <state>       with --to itf: write the path to this state, given by number or by variable values
--stats              print statistics, such as the number of states and transitions, and the depth
--json               with --stats: print the statistics as JSON
--tlc-output <file>  TLC's console output, used to determine whether the graph is complete
--variables <names>  comma-separated variable names, in order, if the file does not name them
--cfg <file>         cfg file of the TLC run, used to determine whether SYMMETRY or VIEW merged states
synod graph states.dot --stats
synod graph states.dot --to json --out states.json`,
  async ({ color }, file: string, options: Omit<GraphOptions, 'color'> & { readonly config?: string }) => {
    const { graphCommand } = await import('./handler.js');
    const { cfgOf } = await import('../open/specification.js');
    const cfg = cfgOf(options);
    return graphCommand(file, { ...options, ...(cfg === undefined ? {} : { cfg }), color });
  },
);
