import { InputError } from '@synod/tla';
import { type Add, described } from '../../terminal/command-parts.js';
import type { ExportOptions } from '../export/export-command.js';
import type { ExportOwnOptions } from '../export/export-own.js';
import type { GraphOptions } from '../graph/graph-command.js';

export const addTlc: Add = described(
  `
Runs TLC in the current folder, with its own arguments, output and exit code (needs Java).
[arguments...]  as TLC takes them
synod tlc -config synod/Tickets.cfg synod/Tickets.tla`,
  async (_, given: string[]) => (await import('./tlc-command.js')).tlcCommand(given),
  {},
  (command) =>
    command.allowUnknownOption().helpOption('--help', 'show this help; with -help, TLC shows its own'),
);

export const addExport: Add = described(
  `
Lets TLC find all states and steps of a specification, and writes them into a folder that the other commands read with --graph (needs Java).
[model...]      without --spec: models that come with synod (default: all but the largest)
--spec <file>   a specification of your own: its TLA+ module, NAME.tla; needs --out
--out <folder>  write into this folder
--cfg <file>    the constants of --spec, as TLC reads them (default: NAME.cfg beside NAME.tla)
--plain         with --spec: leave the files as TLC wrote them, uncompressed
--compare       write nothing, but compare with the last export: exit code 1 if it differs (formerly --check)
--or-manifests  where there is no TLC, check the checksums of the last export instead of failing
synod export --spec synod/Tickets.tla --out tickets-export`,
  async ({ project }, models: string[], options: ExportOptions & Partial<ExportOwnOptions>) => {
    const { spec } = options;
    if (spec !== undefined)
      return (await import('../export/export-own.js')).exportOwnCommand(models, { ...options, spec });
    if ((options.cfg ?? options.config) !== undefined)
      throw new InputError('options', '--cfg is for --spec: name that too');
    return (await import('../export/export-command.js')).exportCommand(await project(), models, options);
  },
);

export const addGraph: Add = described(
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
    const { graphCommand } = await import('../graph/graph-command.js');
    const { cfgOf } = await import('../open/named-specification.js');
    const cfg = cfgOf(options);
    return graphCommand(file, { ...options, ...(cfg === undefined ? {} : { cfg }), color });
  },
);
