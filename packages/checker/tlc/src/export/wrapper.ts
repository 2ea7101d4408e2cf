import {
  assertExactExport,
  type Config,
  InputError,
  isTuple,
  key,
  nameOf,
  parseConfig,
  TlaSet,
  type TlaValue,
} from '@synod/tla';
import { configValue } from '@synod/tla/internal';
import type { ExportedOperator, StepLabel } from '@synod/tla/node';
import type { ActionInstance } from '@synod/tla/node/internal';
import type { SourceFile } from '../model-sources.js';
import { identifiers } from '../spec-text.js';
import type { ExportPlan } from './plan.js';

/** A generated module and cfg file that make TLC export a model's state graph. */
export interface Wrapper {
  /** The module's name. */
  readonly name: string;
  readonly module: string;
  readonly cfg: string;
  readonly labels: readonly StepLabel[];
}

/**
 * Generates the wrapper module, which extends the model's module. It defines a name for each action instance, which
 * TLC uses as the transition label. Its invariant prints each state with the exported operators' values, and its action
 * constraint asserts that each transition is a Next step. Missing transitions are detected separately, by comparing
 * counts with the original model.
 *
 * @param sources the model's files; see {@link sourcesOf}
 * @throws InputError `cfg`, `syntax`, `inexact`, `unsupported-cfg`, `unknown-constant`
 */
export function exportWrapper(plan: ExportPlan, sources: readonly SourceFile[]): Wrapper {
  const cfg = modelCfg(plan, sources);
  const usedNames = new Set(sources.flatMap(({ text }) => [...identifiers(text)]));
  const fresh = (preferred: string): string => {
    let name = preferred;
    while (usedNames.has(name)) name += '_';
    usedNames.add(name);
    return name;
  };
  const name = fresh(`${plan.model}Export`);
  const labels = plan.instances.map((instance) => ({ label: fresh(labelOf(instance)), instance }));
  const names = { next: fresh('ExportNext'), emit: fresh('EmitS'), stepCheck: fresh('StepOfNext') };
  const definitions: string[] = [];
  // A cfg file accepts only names, so any other formula needs a named definition.
  const nameFormula = (formula: string, preferred: string): string => {
    if (/^\w+$/.test(formula)) return formula;
    const definedName = fresh(preferred);
    definitions.push(`${definedName} == ${formula}`);
    return definedName;
  };
  const init = nameFormula(cfg.init ?? plan.init ?? 'Init', 'ModelInit');
  const next = nameFormula(cfg.next ?? plan.next ?? 'Next', 'ModelNext');
  const modelValues = modelValuesOf(cfg);
  const boundName = (formal: string): string => (usedNames.has(formal) ? boundName(`${formal}_`) : formal);
  const emitted = [
    '"S"',
    `<<${plan.variables.join(', ')}>>`,
    ...plan.operators.map((operator) => operatorExpression(operator, boundName)),
  ];
  const steps = labels.map(({ label }) => label).join(' \\/ ');
  const module = [
    `---- MODULE ${name} ----`,
    `EXTENDS ${plan.model}, TLC`,
    ...(modelValues.length === 0 ? [] : [`CONSTANTS ${modelValues.join(', ')}`]),
    // TLC uses a definition's name as the label only if the body is a conjunction. TLC inlines any other definition.
    ...labels.map(
      ({ label, instance }) => `${label} == TRUE /\\ ${instance.formula ?? actionCall(instance)}`,
    ),
    ...definitions,
    `${names.next} == ${steps || `FALSE /\\ UNCHANGED <<${plan.variables.join(', ')}>>`}`,
    `${names.emit} == PrintT(<<${emitted.join(',\n  ')}>>)`,
    `${names.stepCheck} == Assert(${next}, "a step of the export is not a step of ${next}")`,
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
    `ACTION_CONSTRAINT ${names.stepCheck}`,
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

/** Parses the model's cfg file, and checks that it allows an exact export of the whole graph. */
export function modelCfg(plan: ExportPlan, sources: readonly SourceFile[]): Config {
  const source = sources.find(({ name }) => name.endsWith('.cfg'));
  const file = source?.name ?? `${plan.model}.cfg`;
  const cfg = parseConfig(source?.text ?? '', file);
  assertExactExport(cfg);
  const [condition] = cfg.possible ?? [];
  if (condition !== undefined) {
    const message = `an export cannot check _POSSIBLE ${condition}: check it with "synod explore", and export a cfg file without it`;
    throw new InputError('unsupported-cfg', message, { file, ...cfg.places.get(condition) });
  }
  const [constraint] = [...cfg.constraints, ...cfg.actionConstraints];
  if (constraint !== undefined) {
    const message = `the constraint ${constraint} excludes states or transitions, but an export must be complete: remove it, and bound the model with its constants`;
    throw new InputError('unsupported-cfg', message, { file, ...cfg.places.get(constraint) });
  }
  const modules = sources.filter(({ name }) => name.endsWith('.tla'));
  const moduleNames = new Set(modules.flatMap(({ text }) => [...identifiers(text)]));
  // TLC silently accepts an assignment to an unknown name, which would hide a misspelt constant.
  const unknown = Object.keys(cfg.constants).find((name) =>
    name.split('!').some((part) => !moduleNames.has(part)),
  );
  if (unknown !== undefined) {
    const message = `${unknown} is not a constant of ${modules.map(({ name }) => name).join(', ')}: correct the name, or remove it`;
    throw new InputError('unknown-constant', message, { file, ...cfg.places.get(unknown) });
  }
  return cfg;
}

function labelOf({ action, parameters }: ActionInstance): string {
  return [action, ...parameters].map((part) => part.replace(/\W+/g, '_').replace(/^_|_$/g, '')).join('_');
}

function actionCall({ action, parameters }: ActionInstance): string {
  return parameters.length === 0 ? action : `${action}(${parameters.join(', ')})`;
}

/** The TLA+ expression whose value is exported for an operator. */
function operatorExpression(
  { name, formals }: ExportedOperator,
  boundName: (formal: string) => string,
): string {
  if (formals.length === 0) return name;
  const names = formals.map((formal) => boundName(formal.name));
  const domain = formals.map((formal) => formal.constant).join(' \\X ');
  const call = `${name}(${names.join(', ')})`;
  // With one parameter, `<<x>> \in S` would need a set of 1-tuples, which `\X` cannot build.
  const [only] = names;
  if (only !== undefined && names.length === 1) {
    const outer = boundName(`${only}_`);
    return `{<<${outer}>> : ${outer} \\in {${only} \\in ${domain} : ${call}}}`;
  }
  return `{<<${names.join(', ')}>> \\in ${domain} : ${call}}`;
}

/** The cfg's constant assignments and substitutions in canonical form, such as `Value = {v1, v2}`. */
export function constantLines({ constants, substitutions }: Config): readonly string[] {
  const assigned = Object.entries(constants).map(([name, value]) => {
    const text = configValue(value);
    if (text === undefined)
      throw new InputError('cfg', `${name} = ${key(value)} cannot be expressed in a cfg file`);
    return `${name} = ${text}`;
  });
  const substituted = substitutions.map(({ constant, module, operator }) => {
    return `${constant} <- ${module === undefined ? '' : `[${module}]`}${operator}`;
  });
  return [...assigned, ...substituted];
}

/** The model values that occur only in the cfg file, and are not also the names of constants. */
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
