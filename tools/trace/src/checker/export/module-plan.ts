import type { Expression, Modules, StepFormulas } from '@synod/compiler';
import { subexpressions } from '@synod/compiler/internal';
import { rejectWideNumbers } from '@synod/compiler/node/internal';
import type { OpenedModule } from '@synod/conformance/internal';
import type { ExportPlan } from '@synod/tlc';
import type { ExportedInstance } from '@synod/tlc/internal';
import { containsExpression, definitionsOf, enumerateArguments } from './arguments.js';

/**
 * Plans the TLC export of a user's specification.
 *
 * @param cfg the path of the cfg file, unless it is the default one next to the module
 */
export async function planUserExport(
  spec: OpenedModule,
  specsFolder: string,
  cfg?: string,
): Promise<{ readonly plan: ExportPlan; readonly stateDependent: readonly string[] }> {
  const { root, modules } = spec;
  if (spec.config !== undefined) rejectWideNumbers(modules, root, spec.config);
  const { variables, init, next } = spec.formulas;
  const { instances, stateDependent } = await instancesOf(spec);
  const module = moduleOf(root, modules);
  return {
    plan: {
      model: root,
      specsFolder,
      module,
      variables,
      init,
      next,
      instances,
      operators: [],
      ...(cfg === undefined ? {} : { cfg }),
    },
    stateDependent,
  };
}

/** Returns the module that a model instantiates: the only module that declares variables, or else the root. */
function moduleOf(root: string, modules: OpenedModule['modules']): string {
  const withAncestors = (name: string): readonly string[] => [
    name,
    ...(modules.get(name)?.extends ?? []).flatMap((extended) => withAncestors(extended.name)),
  ];
  const declaringModules = withAncestors(root).filter((name) =>
    modules.get(name)?.units.some((unit) => unit.type === 'variables'),
  );
  const [only, second] = new Set(declaringModules);
  return only === undefined || second !== undefined ? root : only;
}

/** The action instances that make up Next. */
interface Instances {
  readonly instances: readonly ExportedInstance[];
  /** Actions whose parameters depend on the state. Their steps are labelled with the action name only. */
  readonly stateDependent: readonly string[];
}

/** Splits Next into one instance per action and argument tuple. The disjunction of the instances is Next. */
export async function instancesOf(spec: OpenedModule): Promise<Instances> {
  const instances: ExportedInstance[] = [];
  const stateDependent: string[] = [];
  for (const action of leafActions(spec.modules, spec.formulas)) {
    const occurrences = spec.formulas.occurrences(action) ?? [];
    const choices = await Promise.all(occurrences.map((occurrence) => enumerateArguments(occurrence, spec)));
    const isEnumerable = choices.every((tuples) => tuples !== undefined);
    if (!isEnumerable) stateDependent.push(action);
    occurrences.forEach((occurrence, i) => {
      for (const parameters of isEnumerable ? (choices[i] ?? []) : [[]]) {
        const conditions = parameters.map((value, index) => `${occurrence.arguments[index]} = ${value}`);
        const condition = conditions.length === 0 ? undefined : `(${conditions.join(' /\\ ')})`;
        instances.push({ action, parameters, formula: occurrence.step(condition) });
      }
    });
  }
  return { instances, stateDependent };
}

/** Expression types that select one of the actions they contain. */
const branchingTypes: ReadonlySet<Expression['type']> = new Set([
  'disjunction',
  'exists',
  'let',
  'if',
  'case',
]);

/** Returns the actions that have no subactions. In a PlusCal translation, these are the actions for the labels. */
function leafActions(modules: Modules, { actions }: StepFormulas): readonly string[] {
  const definitions = definitionsOf(modules);
  const names = new Set(Array.from(actions.keys(), unqualifiedName));
  const changesState = containsExpression(
    modules,
    (expression) =>
      expression.type === 'apply' && (expression.name === "'" || expression.name === 'UNCHANGED'),
  );
  const callsAction = (expression: Expression): boolean => {
    if (expression.type === 'apply') return names.has(expression.name);
    if (expression.type === 'conjunction') {
      const [only, ...rest] = expression.items.filter(changesState);
      return only !== undefined && rest.length === 0 && callsAction(only);
    }
    return branchingTypes.has(expression.type) && subexpressions(expression).some(callsAction);
  };
  return [...actions.keys()].filter(
    (name) => !(definitions.get(unqualifiedName(name)) ?? []).some(({ body }) => callsAction(body)),
  );
}

/** Strips INSTANCE prefixes: `J!Act` becomes `Act`. */
function unqualifiedName(action: string): string {
  return action.slice(action.lastIndexOf('!') + 1);
}
