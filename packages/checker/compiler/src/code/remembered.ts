import type { Formula, Local } from '../formula/formula.js';
import { builtin, constant, localUse, newLocal } from '../formula/formula.js';
import type { Property } from '../formula/lower-specification.js';
import type { Plan } from '../steps/step-plan.js';
import { readsOf, termsOf } from '../steps/step-reads.js';
import { bind } from './definition-code.js';
import { type Constants } from './plan-code.js';
import { listOf, objectOf, type Writer } from './writer.js';

const none: Constants = new Set();

/**
 * The code of a read set. Running it evaluates nothing of the specification: filters and sets of arguments are functions, which the
 * engine calls speculatively. Two filters with the same key are the same.
 *
 * @param constants the names that are bound to constants
 */
export function readsText(w: Writer, of: Formula | Plan, constants: Constants = none): string {
  const { whole, parts, applied } = readsOf(of, w, constants);
  const filters = parts.map(({ variable, ignores }) => {
    const parameters = ignores.parameters.map((element) => bind(w, element));
    const name = w.named(
      w.function(parameters, (inner) => inner.truth(ignores.body)),
      'ignores',
    );
    const bound = Array.from(w.facts.free(ignores), (local) => w.locals.get(local as Local)?.text);
    return objectOf({ variable, ignores: name, key: listOf([JSON.stringify(name), ...bound]) });
  });
  const to = applied.map(({ variable, to: set }) => objectOf({ variable, to: w.later(set) }));
  return objectOf({ whole: listOf(Array.from(whole, String)), parts: listOf(filters), applied: listOf(to) });
}

/**
 * Writes a formula as tests that can be remembered one by one: `add` is given each with what it reads and the name of its place in the
 * text; `each` is given those of every element of a set.
 */
export function writeTests(w: Writer, formula: Formula, constants: Constants = none): void {
  const inner = (next: Formula): void => writeTests(w, next, constants);
  if (formula.op === 'and') return formula.items.forEach(inner);
  if (formula.op === 'call' && formula.arguments.length === 0 && !formula.definition.inner) {
    if (!w.facts.isRecursive(formula.definition)) return inner(formula.definition.body);
  }
  if (formula.op === 'builtin') {
    const { name, span } = formula;
    const [left, right] = formula.arguments as [Formula, Formula];
    if (name === '=>' && w.facts.isFixed(left, constants))
      return w.block(`if (${w.truth(left)})`, () => inner(right));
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
      const tests = w.function([bind(w, local), 'add'], (own) => {
        writeTests(own, rest, new Set([local]));
      });
      return w.push(`each(${bound.set.index}, ${tests});`);
    }
  }
  const test = w.ofStates((own) => own.truth(formula));
  w.push(`add(${test}, ${readsText(w, formula, constants)}, ${JSON.stringify(w.fresh('test'))});`);
}

/** Whether a formula is a variable that is a set to which something is added. */
function isGrowing({ sets }: Writer, formula: Formula): formula is Formula & { readonly op: 'variable' } {
  return formula.op === 'variable' && sets.has(formula.index);
}

/** The code of the terms that the actions of a property depend on; undefined if they are not known. */
export function termsText(w: Writer, steps: Property['steps']): string | undefined {
  const actions = steps.flatMap(({ action, unchanged }) => [action, unchanged]);
  const terms = termsOf(actions, w.lowering);
  if (terms === undefined) return undefined;
  return w.function([], (inner) => {
    const texts = terms.map(({ formula, now, next }) => {
      const variable = formula.op === 'variable' ? formula.index : undefined;
      const value = inner.ofStates((own) => own.stored(formula));
      return objectOf({ variable, value, reads: readsText(inner, formula), now, next });
    });
    return listOf(texts);
  });
}
