import type { Config } from '@synod/tla';
import type { Formula } from '../ir/formula.js';
import type { Lowering } from '../lower/environment.js';
import type { Modules } from '../resolve/load-modules.js';
import { compileActionTree } from './action-tree.js';
import { prepareEvaluation, type State, stateReader, traceSpecAction } from './evaluator.js';
import type { Conjunct } from './explainers.js';
import { nearestFailure } from './nearest-step.js';
import { asDefinition } from './query.js';

/** A disjunct of the next-state relation, within its quantifiers. It has no name if no definition of its own encloses it. */
interface Action {
  readonly name?: string | undefined;
  readonly formula: Formula;
}

/**
 * The first false guard of each action in a state without successors, for the parameters that pass the most guards.
 * The actions that pass the most come first: in PlusCal, those are the labels at which a process waits.
 */
export function explainDeadlock(
  modules: Modules,
  root: string,
  config: Config,
  state: State,
): readonly { readonly name: string; readonly conjuncts: readonly Conjunct[] }[] {
  const next = config.specification ?? config.next;
  if (next === undefined) return [];
  const { linked, context, withTable, withRun } = prepareEvaluation(modules, root, config.constants, config);
  const { body } = traceSpecAction({ ...config, next }, linked.scope, context).action;
  const failureOf = (formula: Formula): ReturnType<typeof nearestFailure> => {
    const tree = compileActionTree({ action: asDefinition(formula, context) }, context);
    const start = { state: stateReader(linked.variables)(state), parameters: [], shortCircuits: true };
    return tree && nearestFailure(tree, [start]);
  };
  return splitActions(body, context.lowering, true)
    .map(({ name = next, formula }) => {
      const failure = withTable(() => withRun(() => failureOf(formula)));
      return { name, conjuncts: failure?.conjuncts ?? [], passes: failure?.path.leadingPasses ?? 0 };
    })
    .toSorted((a, b) => b.passes - a.passes);
}

/** @param isWhole whether no disjunction encloses the formula. Only then is `guard /\ (A \/ B)` two actions. */
function splitActions(formula: Formula, lowering: Lowering, isWhole: boolean): readonly Action[] {
  const within = (part: Formula, enclose: (inner: Formula) => Formula): readonly Action[] =>
    splitActions(part, lowering, isWhole).map((action) => ({ ...action, formula: enclose(action.formula) }));
  const unsplit = [{ formula }];
  if (lowering.facts.reads(formula).next.size === 0) return unsplit;
  switch (formula.op) {
    case 'or':
      return formula.items.flatMap((item) => splitActions(item, lowering, false));
    case 'and': {
      if (!isWhole) return unsplit;
      const { items } = formula;
      const splits = items.map((item, index) =>
        within(item, (inner) => ({ ...formula, items: items.with(index, inner) })),
      );
      return splits.find((actions) => actions.length > 1) ?? unsplit;
    }
    case 'exists':
    case 'let':
      return within(formula.body, (body) => ({ ...formula, body }));
    case 'call': {
      const { definition } = formula;
      if (definition.inner || definition.action === undefined || lowering.facts.isRecursive(definition))
        return unsplit;
      const callWith = (body: Formula): Formula => ({
        ...formula,
        definition: { ...definition, id: lowering.nextId(), body },
      });
      return within(definition.body, callWith).map((action) => ({
        ...action,
        name: action.name ?? definition.action,
      }));
    }
    default:
      return unsplit;
  }
}
