import { Command } from 'commander';
import { addExplore } from './checker/explore/command.js';
import type { ExploreFlags } from './checker/explore/flags.js';
import type { Plan } from './checker/models/plan.js';
import type { CheckOptions } from './paxos/check/handler.js';
import { type CommandDefinition, defineCheckingCommand, repeatable } from './terminal/define-command.js';

/** The options of `explore` that also apply to several models, besides those in the help. */
const searchOptions = new Set(
  'invariant no-deadlock check workers depth-first no-memo symmetry continue coverage limit memory engine simulate duration walks depth seed'.split(
    ' ',
  ),
);

export const addCheck: CommandDefinition = defineCheckingCommand(
  `
Check models or traces, as a CI job should. Each cfg file is a model; with the comment "\\* synod: expect NAME", it must violate that invariant or property. A trace must conform to its specification, and keep its invariants. More options are listed by "synod help explore" for models, and by "synod help validate" for traces. Without files, this compares Synod's own TypeScript versions of the Paxos specifications with their TLA+ and with TLC's state graphs. Exit codes: 0 passed, 1 violation found (the report shows where and why), 2 inconclusive or error.
[file...]            modules, cfg files, traces, logs, directories or glob patterns; or bundled models from "synod models" (default: the Paxos models, except the largest)
--cfg <file>         cfg file of the module (default: NAME.cfg next to NAME.tla)
--spec <file>        for traces: TLA+ module (default: the one that each trace names, next to the trace)
--map <file>         for logs: mapping file that converts their lines to events
--together           for traces: treat the files as one run, with one trace per process
--library <path>     additional directory or jar to search for modules; can be repeated
--constant <name=value>  override a constant of every cfg file, such as N=3; can be repeated
--exclude <glob>     leave out the matching files and directories, such as '*Large.cfg'; can be repeated
--timeout <seconds>  time limit for each model, or for all traces
--shard <i/n>        check only the i-th of n parts of the files, such as 2/4, in one job of a CI matrix
--json               print the result as JSON
--junit <file>       write a JUnit XML report
--html <file>        write an HTML report
--tlc                for bundled models: run TLC instead of using its bundled results (requires Java) (formerly --live)
--fresh              for bundled models: ignore cached results and check everything again
synod check synod/Tickets.tla
synod check synod --junit reports/models.xml
synod check synod/trace.ndjson --spec synod/Tickets.tla --junit report.xml --html report.html
synod check MCPaxosTiny --json`,
  async (
    { project, color },
    operands: string[],
    {
      plan,
      cfg,
      exclude: _,
      ...options
    }: CheckOptions &
      ExploreFlags & { readonly plan?: Plan; readonly cfg?: string; readonly exclude?: unknown },
  ) => {
    if (plan === undefined)
      return (await import('./paxos/check/handler.js')).checkCommand(await project(), operands, {
        ...options,
        color,
      });
    // It rejects --cfg together with another --config.
    if (cfg !== undefined) (await import('./checker/open/specification.js')).cfgOf({ ...options, cfg });
    return (await import('./checker/models/handler.js')).checkModelsCommand(plan, { ...options, color });
  },
  { exclude: repeatable },
  (command) => {
    const explore = new Command();
    addExplore(explore, () => Promise.resolve());
    for (const option of explore.options)
      if (searchOptions.has(option.name())) command.addOption(option.hideHelp());
    return command;
  },
);
