// `synod check`, and its two other names: `explore` for only models, and `validate` for only traces.
import { InvalidArgumentError, type Option } from 'commander';
import {
  applyHelpText,
  type CommandDefinition,
  moduleHelp,
  remarkHelp,
  repeatable,
  specificationHelp,
} from '../../terminal/define-command.js';
import type { ExploreFlags } from '../explore/flags.js';
import { traceEngines } from '../validate/options.js';
import { commonHelp, headings, modelHelp, traceHelp } from './help.js';

const exitCodes =
  'Exit codes: 0 checked and holds, 1 violation found (the report shows where and why), 2 inconclusive or error.';

const inputs = {
  models: { help: modelHelp, engines: ['synod', 'tlc'] },
  traces: { help: specificationHelp + traceHelp, engines: traceEngines },
} as const;

function define(help: string, ...kinds: readonly (keyof typeof inputs)[]): CommandDefinition {
  const overrides: Readonly<Record<string, (option: Option) => Option>> = {
    check: (option) => option.argParser(parseChecks),
    engine: (option) => option.choices([...new Set(kinds.flatMap((kind) => inputs[kind].engines))]),
    exclude: repeatable,
    invariant: repeatable,
  };
  return (command, run) => {
    applyHelpText(command, `${help}${moduleHelp}${commonHelp}\n${remarkHelp}`, overrides);
    for (const kind of kinds)
      applyHelpText(command.optionsGroup(headings[kind]), inputs[kind].help, overrides);
    command.action(() => run(async () => (await import('./start.js')).startCheck(command)));
  };
}

export const addCheck: CommandDefinition = define(
  `
Check models and traces. Each cfg file is a model, whose states are all explored; with the comment "\\* synod: expect NAME", it must violate that invariant or property. Each trace must be a behaviour of its specification, and keep its invariants. ${exitCodes}
<file...>  modules, cfg files, traces, logs, directories or glob patterns
synod check synod/Tickets.tla
synod check synod --junit reports/models.xml
synod check specs traces --together
synod check synod/trace.ndjson --spec synod/Tickets.tla --junit report.xml --html report.html`,
  'models',
  'traces',
);

export const addExplore: CommandDefinition = define(
  `
Run "synod check" for only models: explore all reachable states, and check the invariants and properties of each cfg file. ${exitCodes}
<model...>  modules (NAME.tla), cfg files, directories or glob patterns, or the name of a bundled model
synod explore synod/Tickets.tla
synod explore MCPaxosTiny
synod explore MCPaxosOne --until 'V!chosen'`,
  'models',
);

export const addValidate: CommandDefinition = define(
  `
Run "synod check" for only traces: every event must be a step that the specification allows, and keep its invariants. ${exitCodes}
<trace...>  trace files (one JSON event per line, or an ITF or TLC JSON error trace), directories of them, or - for standard input
synod validate synod/trace.ndjson --spec synod/Tickets.tla
synod validate synod/trace.ndjson --spec synod/Tickets.tla --shrink --html report.html
synod validate --together traces --follow`,
  'traces',
);

function parseChecks(text: string): ExploreFlags['check'] {
  const names = text === 'none' ? [] : text.split(',').map((name) => name.trim());
  if (names.some((name) => name !== 'invariants' && name !== 'refinement'))
    throw new InvalidArgumentError('Expected none, or a comma-separated list of invariants and refinement.');
  return { invariants: names.includes('invariants'), refinement: names.includes('refinement') };
}
