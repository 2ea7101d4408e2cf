import {
  type Config,
  configValue,
  exactExport,
  InputError,
  isTuple,
  key,
  nameOf,
  parseConfig,
  TlaSet,
  type TlaValue,
} from '@synod/tla';
import type { ActionInstance, ExportedOperator, Figures, StepLabel } from '@synod/tla/node';
import type { SourceFile } from './model-sources.js';
import { identifiers } from './spec-text.js';

/** A module and its cfg, generated to make TLC write what it finds. */
export interface Wrapper {
  /** The module's name. */
  readonly name: string;
  readonly module: string;
  readonly cfg: string;
  readonly labels: readonly StepLabel[];
}

/**
 * Writes the module that exports a model. It extends the model's own and gives each instance of an action a
 * name, by which TLC then labels the step; its invariant prints each state with the operators' values; and its
 * action constraint has TLC confirm that each step so named is a step of Next. That none is missing shows in
 * the number of steps.
 *
 * @param sources the files of the model, see {@link sourcesOf}
 * @throws InputError `wrong-cfg`, `unsupported-cfg`, `unknown-constant`
 */
export function exportWrapper(plan: ExportPlan, sources: readonly SourceFile[]): Wrapper {
  const cfg = modelCfg(plan, sources);
  const taken = new Set(sources.flatMap(({ text }) => [...identifiers(text)]));
  const fresh = (wanted: string): string => {
    let name = wanted;
    while (taken.has(name)) name += '_';
    taken.add(name);
    return name;
  };
  const name = fresh(`${plan.model}Export`);
  const labels = plan.instances.map((instance) => ({ label: fresh(labelOf(instance)), instance }));
  const names = { next: fresh('ExportNext'), emit: fresh('EmitS'), within: fresh('StepOfNext') };
  const definitions: string[] = [];
  // A cfg takes a name only.
  const named = (formula: string, wanted: string): string => {
    if (/^\w+$/.test(formula)) return formula;
    const given = fresh(wanted);
    definitions.push(`${given} == ${formula}`);
    return given;
  };
  const init = named(cfg.init ?? plan.init ?? 'Init', 'ModelInit');
  const next = named(cfg.next ?? plan.next ?? 'Next', 'ModelNext');
  const modelValues = modelValuesOf(cfg);
  const bound = (formal: string): string => (taken.has(formal) ? bound(`${formal}_`) : formal);
  const emitted = [
    '"S"',
    `<<${plan.variables.join(', ')}>>`,
    ...plan.operators.map((operator) => valueOf(operator, bound)),
  ];
  const steps = labels.map(({ label }) => label).join(' \\/ ');
  const module = [
    `---- MODULE ${name} ----`,
    `EXTENDS ${plan.model}, TLC`,
    ...(modelValues.length === 0 ? [] : [`CONSTANTS ${modelValues.join(', ')}`]),
    // TLC labels a step by a named conjunction, and looks through a name for anything else.
    ...labels.map(({ label, instance }) => `${label} == TRUE /\\ ${instance.formula ?? applied(instance)}`),
    ...definitions,
    `${names.next} == ${steps || `FALSE /\\ UNCHANGED <<${plan.variables.join(', ')}>>`}`,
    `${names.emit} == PrintT(<<${emitted.join(',\n  ')}>>)`,
    `${names.within} == Assert(${next}, "a step of the export is not a step of ${next}")`,
    '====',
    '',
  ];
  const assignments = [...constantLines(cfg), ...modelValues.map((value) => `${value} = ${value}`)];
  const settings = [
    ...(assignments.length === 0 ? [] : ['CONSTANTS']),
    ...assignments.map((line) => `    ${line}`),
    `INIT ${init}`,
    `NEXT ${names.next}`,
    `INVARIANT ${names.emit}`,
    `ACTION_CONSTRAINT ${names.within}`,
    'CHECK_DEADLOCK FALSE',
    '',
  ];
  return {
    name,
    module: module.join('\n'),
    cfg: settings.join('\n'),
    labels: labels.map(({ label, instance: { action, parameters } }) => ({ label, action, parameters })),
  };
}

/** The model's cfg, if the whole graph can be exported under it. */
export function modelCfg(plan: ExportPlan, sources: readonly SourceFile[]): Config {
  const source = sources.find(({ name }) => name.endsWith('.cfg'));
  const file = source?.name ?? `${plan.model}.cfg`;
  const cfg = parseConfig(source?.text ?? '', file);
  exactExport(cfg);
  const [constraint] = [...cfg.constraints, ...cfg.actionConstraints];
  if (constraint !== undefined) {
    const message = `the constraint ${constraint} hides states or steps, which an export must have: take it out, and bound the model by its constants`;
    throw new InputError('unsupported-cfg', message, { file, ...cfg.places.get(constraint) });
  }
  const modules = sources.filter(({ name }) => name.endsWith('.tla'));
  const known = new Set(modules.flatMap(({ text }) => [...identifiers(text)]));
  // TLC takes such a line for granted, and a misspelt constant with it.
  const unknown = Object.keys(cfg.constants).find((name) => name.split('!').some((part) => !known.has(part)));
  if (unknown !== undefined) {
    const message = `${unknown} is not a constant of ${modules.map(({ name }) => name).join(', ')}: correct its name, or take it out`;
    throw new InputError('unknown-constant', message, { file, ...cfg.places.get(unknown) });
  }
  return cfg;
}

function labelOf({ action, parameters }: ActionInstance): string {
  return [action, ...parameters].map((part) => part.replace(/\W+/g, '_').replace(/^_|_$/g, '')).join('_');
}

function applied({ action, parameters }: ActionInstance): string {
  return parameters.length === 0 ? action : `${action}(${parameters.join(', ')})`;
}

/** The TLA+ expression of what is written for an operator. */
function valueOf({ name, formals }: ExportedOperator, bound: (formal: string) => string): string {
  if (formals.length === 0) return name;
  const names = formals.map((formal) => bound(formal.name));
  const domain = formals.map((formal) => formal.constant).join(' \\X ');
  const call = `${name}(${names.join(', ')})`;
  // For one formal, <<x>> \in S would need a set of 1-tuples, which \X does not make.
  const [only] = names;
  if (only !== undefined && names.length === 1) {
    const outer = bound(`${only}_`);
    return `{<<${outer}>> : ${outer} \\in {${only} \\in ${domain} : ${call}}}`;
  }
  return `{<<${names.join(', ')}>> \\in ${domain} : ${call}}`;
}

/** The lines with which a cfg gives the constants their values again, canonical: `Value = {v1, v2}`. */
export function constantLines({ constants, substitutions }: Config): readonly string[] {
  const assigned = Object.entries(constants).map(([name, value]) => {
    const text = configValue(value);
    if (text === undefined) throw new InputError('cfg', `no cfg file can say ${name} = ${key(value)}`);
    return `${name} = ${text}`;
  });
  const substituted = substitutions.map(({ constant, module, operator }) => {
    return `${constant} <- ${module === undefined ? '' : `[${module}]`}${operator}`;
  });
  return [...assigned, ...substituted];
}

/** The names that stand in values and are not constants: model values that only the cfg knows. */
export function modelValuesOf({ constants, substitutions }: Config): readonly string[] {
  const names = new Set<string>();
  for (const value of Object.values(constants)) addModelValues(value, names);
  for (const name of [...Object.keys(constants), ...substitutions.map(({ constant }) => constant)]) {
    names.delete(name);
  }
  return [...names];
}

function addModelValues(value: TlaValue, names: Set<string>): void {
  if (typeof value === 'symbol') names.add(nameOf(value));
  else if (value instanceof TlaSet) for (const element of value) addModelValues(element, names);
  else if (isTuple(value)) for (const element of value) addModelValues(element, names);
}

/** The parts of a model to export. All names and parameters are TLA+ text. */
export interface ExportPlan {
  /** The model's name: `MCPaxosTiny` for `MCPaxosTiny.tla` and `MCPaxosTiny.cfg`. */
  readonly model: string;
  /** The folder in which these and the modules that they use lie. */
  readonly specsFolder: string;
  /** The path of its cfg file, if it is not the one of the model's name in this folder. */
  readonly cfg?: string;
  /** The module that the model is of: `Paxos`. */
  readonly module: string;
  /** Its variables, in the order in which states are to be written. */
  readonly variables: readonly string[];
  /** The initial predicate and the next-state relation, where the cfg does not name them: `Init` and `Next` by default. */
  readonly init?: string;
  readonly next?: string;
  /** The steps: every action with every choice of parameters. Together they must be Next. */
  readonly instances: readonly ExportedInstance[];
  readonly operators: readonly ExportedOperator[];
  /**
   * The figures that TLC must find, if they are known; `generated` counts as TLC does, including initial
   * states. Without them, the instances must give the same figures as TLC's run of the model itself. If that
   * run is left out, the reader of the export must make sure that the instances cover all of Next.
   */
  readonly expected?: Figures;
}

/** An instance of an action, and which steps it takes. */
export interface ExportedInstance extends ActionInstance {
  /** The formula of these steps; nothing if it is the action applied to the parameters. */
  readonly formula?: string;
}
