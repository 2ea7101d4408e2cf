import { builtin, constant, type Formula, type Local, localUse, newLocal } from '../ir/formula.js';
import type { Property } from '../ir/model.js';
import type { Plan } from '../ir/plan.js';
import { actionTerms, computeReadSet } from '../memo/read-set.js';
import { declareLocal } from './definitions.js';
import type { Constants } from './plan.js';
import { arrayCode, type CodeWriter, objectCode } from './writer.js';

const none: Constants = new Set();

/**
 * The code of a read set. Running it evaluates nothing of the specification: filters and sets of arguments are functions, which the
 * engine calls speculatively. Two filters with the same key are the same.
 *
 * @param constants the names that are bound to constants
 */
export function readSetCode(w: CodeWriter, of: Formula | Plan, constants: Constants = none): string {
  const { whole, parts, applied } = computeReadSet(of, w, constants);
  const filters = parts.map(({ variable, ignores }) => {
    const parameters = ignores.parameters.map((element) => declareLocal(w, element));
    const name = w.temporary(
      w.function(parameters, (inner) => inner.boolean(ignores.body)),
      'ignores',
    );
    const bound = Array.from(w.facts.free(ignores), (local) => w.locals.get(local as Local)?.name);
    return objectCode({ variable, ignores: name, key: arrayCode([JSON.stringify(name), ...bound]) });
  });
  const to = applied.map(({ variable, to: set }) => objectCode({ variable, to: w.thunk(set) }));
  return objectCode({
    whole: arrayCode(Array.from(whole, String)),
    parts: arrayCode(filters),
    applied: arrayCode(to),
  });
}

/**
 * Splits a formula into checks that are memoized separately. The generated code passes each check to `add`, with its
 * read set and an identifier of its site in the source. It passes checks that apply to every element of a growing set
 * to `each`.
 */
export function writeChecks(w: CodeWriter, formula: Formula, constants: Constants = none): void {
  const inner = (next: Formula): void => writeChecks(w, next, constants);
  if (formula.op === 'and') return formula.items.forEach(inner);
  if (formula.op === 'call' && formula.arguments.length === 0 && !formula.definition.inner) {
    if (!w.facts.isRecursive(formula.definition)) return inner(formula.definition.body);
  }
  if (formula.op === 'builtin') {
    const { name, span } = formula;
    const [left, right] = formula.arguments as [Formula, Formula];
    if (name === '=>' && w.facts.isFixed(left, constants))
      return w.block(`if (${w.boolean(left)})`, () => inner(right));
    if (name === '\\subseteq' && isGrowing(w, left) && constants.size === 0) {
      // `S \subseteq T` is `\A element \in S : element \in T`, but T is evaluated even if S is empty.
      inner(builtin(name, [{ op: 'set', elements: [], span }, right], span));
      const element = newLocal(w.lowering, 'element');
      const body = builtin('\\in', [localUse(element, span), right], span);
      const bounds = [{ locals: [element], tuple: false, set: left, span }];
      return inner({ op: 'forall', bounds, body, span });
    }
  }
  if (formula.op === 'forall' && constants.size === 0) {
    const [bound, ...others] = formula.bounds;
    const [local, second] = bound?.locals ?? [];
    if (bound && !bound.tuple && isGrowing(w, bound.set) && local !== undefined && second === undefined) {
      // The other sets are evaluated even if the first one is empty.
      for (const other of others) inner({ ...formula, bounds: [other], body: constant(true, formula.span) });
      const rest = others.length === 0 ? formula.body : { ...formula, bounds: others };
      const tests = w.function([declareLocal(w, local), 'add'], (out) => {
        writeChecks(out, rest, new Set([local]));
      });
      return w.push(`each(${bound.set.index}, ${tests});`);
    }
  }
  const test = w.stateFunction((out) => out.boolean(formula));
  w.push(`add(${test}, ${readSetCode(w, formula, constants)}, ${JSON.stringify(w.fresh('test'))});`);
}

/** Whether a formula is a variable that holds a growing set. */
function isGrowing({ sets }: CodeWriter, formula: Formula): formula is Formula & { readonly op: 'variable' } {
  return formula.op === 'variable' && sets.has(formula.index);
}

/** The code of the terms that the actions of a property depend on; undefined if they are not known. */
export function termsCode(w: CodeWriter, steps: Property['steps']): string | undefined {
  const actions = steps.flatMap(({ action, unchanged }) => [action, unchanged]);
  const terms = actionTerms(actions, w.lowering);
  if (terms === undefined) return undefined;
  return w.function([], (inner) => {
    const codes = terms.map(({ formula, now, next }) => {
      const variable = formula.op === 'variable' ? formula.index : undefined;
      const value = inner.stateFunction((out) => out.concrete(formula));
      return objectCode({ variable, value, reads: readSetCode(inner, formula), now, next });
    });
    return arrayCode(codes);
  });
}
