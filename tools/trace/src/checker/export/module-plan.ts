import { type Expression, type Modules, type StepFormulas, subexpressions } from '@synod/compiler';
import type { OpenedModule } from '@synod/conformance/internal';
import type { ExportedInstance, ExportPlan } from '@synod/tlc';
import { argumentsOf, definitionsOf, mentions } from './arguments.js';

/**
 * The plan for TLC's export of a user's own specification.
 *
 * @param cfg the path of its cfg file, if it is not the one beside the module
 */
export async function planOfOwn(
  spec: OpenedModule,
  specsFolder: string,
  cfg?: string,
): Promise<{ readonly plan: ExportPlan; readonly open: readonly string[] }> {
  const { root, modules } = spec;
  const { variables, init, next } = spec.formulas;
  const { instances, open } = await instancesOf(spec);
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
    open,
  };
}

/** The module that a model is of: the one with the variables, if there is one such. */
function moduleOf(root: string, modules: OpenedModule['modules']): string {
  const reached = (name: string): readonly string[] => [
    name,
    ...(modules.get(name)?.extends ?? []).flatMap((extended) => reached(extended.name)),
  ];
  const declaring = reached(root).filter((name) =>
    modules.get(name)?.units.some((unit) => unit.type === 'variables'),
  );
  const [only, another] = new Set(declaring);
  return only === undefined || another !== undefined ? root : only;
}

/** The actions of which Next is made. */
interface Instances {
  readonly instances: readonly ExportedInstance[];
  /** The actions whose parameters range over what only a state tells: their steps are labelled with the name alone. */
  readonly open: readonly string[];
}

/** Each action of Next with each choice of parameters: together, and each by itself, they are its steps. */
export async function instancesOf(spec: OpenedModule): Promise<Instances> {
  const instances: ExportedInstance[] = [];
  const open: string[] = [];
  for (const action of leavesOf(spec.modules, spec.formulas)) {
    const occurrences = spec.formulas.occurrences(action) ?? [];
    const choices = await Promise.all(occurrences.map((occurrence) => argumentsOf(occurrence, spec)));
    const known = choices.every((tuples) => tuples !== undefined);
    if (!known) open.push(action);
    occurrences.forEach((occurrence, i) => {
      for (const parameters of known ? (choices[i] ?? []) : [[]]) {
        const conditions = parameters.map((value, at) => `${occurrence.arguments[at]} = ${value}`);
        const condition = conditions.length === 0 ? undefined : `(${conditions.join(' /\\ ')})`;
        instances.push({ action, parameters, formula: occurrence.step(condition) });
      }
    });
  }
  return { instances, open };
}

/** Expressions that take one of the actions inside them. */
const branches: ReadonlySet<Expression['type']> = new Set(['disjunction', 'exists', 'let', 'if', 'case']);

/** The actions that are not themselves made of others: `Next` is made of them, as a process of PlusCal is of its labels. */
function leavesOf(modules: Modules, { actions }: StepFormulas): readonly string[] {
  const definitions = definitionsOf(modules);
  const names = new Set(Array.from(actions.keys(), withoutInstances));
  const changes = mentions(
    modules,
    (expression) =>
      expression.type === 'apply' && (expression.name === "'" || expression.name === 'UNCHANGED'),
  );
  const takes = (expression: Expression): boolean => {
    if (expression.type === 'apply') return names.has(expression.name);
    if (expression.type === 'conjunction') {
      const [only, ...others] = expression.items.filter(changes);
      return only !== undefined && others.length === 0 && takes(only);
    }
    return branches.has(expression.type) && subexpressions(expression).some(takes);
  };
  return [...actions.keys()].filter(
    (name) => !(definitions.get(withoutInstances(name)) ?? []).some(({ body }) => takes(body)),
  );
}

/** `Act` of `J!Act`: what its module calls an action of an INSTANCE. */
function withoutInstances(action: string): string {
  return action.slice(action.lastIndexOf('!') + 1);
}
