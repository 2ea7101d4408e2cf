import { Command, Option } from 'commander';
import { addExplore } from './checker/explore/command.js';
import type { ExploreFlags } from './checker/explore/flags.js';
import type { Plan } from './checker/models/plan.js';
import { addValidate, type ValidateOptions } from './checker/validate/command.js';
import type { CheckOptions } from './paxos/check/handler.js';
import { findOption } from './terminal/arguments.js';
import {
  type CommandDefinition,
  defineCheckingCommand,
  hasTag,
  remarkHelp,
} from './terminal/define-command.js';

const bundledHelp = `--json               print the result as JSON
--junit <file>       write a JUnit XML report
--tlc                for bundled models: run TLC instead of using its bundled results (requires Java)
--fresh              for bundled models: ignore cached results and check everything again`;

export const isForBundledModels = (option: Option | undefined): boolean =>
  `${bundledHelp}\n${remarkHelp}`.split('\n').some((line) => line.startsWith(`${option?.long} `));

function optionsOf(add: CommandDefinition): readonly Option[] {
  const command = new Command();
  add(command, () => Promise.resolve());
  return command.options;
}

/** An option is declared by the command for its input: `explore` for a model, and `validate` for traces. */
function inheritOptions(command: Command): Command {
  const engines = [addExplore, addValidate].flatMap(
    (add) => findOption(optionsOf(add), '--engine')?.argChoices ?? [],
  );
  command.addOption(new Option('--engine <name>').choices([...new Set(engines)]).hideHelp());
  for (const [prefix, add] of [
    ['', addExplore],
    ['for traces: ', addValidate],
  ] as const)
    for (const option of optionsOf(add)) {
      if (isForBundledModels(option) || findOption(command.options, option.long ?? '') !== undefined)
        continue;
      if (hasTag(option, 'selects')) option.description = prefix + option.description;
      command.addOption(option.helpGroup('Options:').hideHelp(!hasTag(option, 'common')));
    }
  return command;
}

function valuesFor(add: CommandDefinition, values: object, omitted: readonly string[]): object {
  const names = new Set(['color', ...optionsOf(add).map((option) => option.attributeName())]);
  return Object.fromEntries(
    Object.entries(values).filter(([name]) => names.has(name) && !omitted.includes(name)),
  );
}

export const addCheck: CommandDefinition = defineCheckingCommand(
  `
Check models or traces, as a CI job should. Each cfg file is a model; with the comment "\\* synod: expect NAME", it must violate that invariant or property. A trace must conform to its specification, and keep its invariants. More options are listed by "synod help explore" for models, and by "synod help validate" for traces. Without files, this compares Synod's own TypeScript versions of the Paxos specifications with their TLA+ and with TLC's state graphs. Exit codes: 0 passed, 1 violation found (the report shows where and why), 2 inconclusive or error.
[file...]            modules, cfg files, traces, logs, directories or glob patterns; or bundled models from "synod models" (default: the Paxos models, except the largest)
${bundledHelp}
synod check synod/Tickets.tla
synod check synod --junit reports/models.xml
synod check specs traces --together
synod check synod/trace.ndjson --spec synod/Tickets.tla --junit report.xml --html report.html
synod check MCPaxosTiny --json`,
  async (
    { project, color },
    operands: string[],
    { plan, ...options }: CheckOptions & ValidateOptions & { readonly plan?: Plan },
  ) => {
    const values = { ...options, color };
    if (plan === undefined)
      return (await import('./paxos/check/handler.js')).checkCommand(await project(), operands, values);
    // It rejects --cfg together with another --config.
    (await import('./checker/open/specification.js')).cfgOf(options);
    const engine: string = options.engine ?? 'synod';
    const cfg = ['cfg', 'config'];
    return (await import('./checker/models/handler.js')).checkModelsCommand(
      plan,
      valuesFor(addExplore, values, engine === 'tlc' ? cfg : [...cfg, 'engine']) as ExploreFlags,
      valuesFor(addValidate, values, [
        ...((options.spec ?? options.graph ?? options.models) === undefined ? cfg : []),
        ...(engine === 'synod' ? ['engine'] : []),
      ]) as ValidateOptions,
    );
  },
  {},
  inheritOptions,
);
