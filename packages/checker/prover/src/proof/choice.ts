// The axiom of choice, which replaces a quantifier over functions with one over their values:
// `\E f : \A i : P(i, f[i])` follows from `\A i : \E y : P(i, y)`.
import { sharedBoxSort } from '../encode/symbolic.js';
import { linearEquation } from '../smt/linear.js';
import {
  type Application,
  allOf,
  anyOf,
  childrenOf,
  exists,
  forall,
  freeIn,
  implies,
  is,
  isQuantifier,
  newVariable,
  quantifier,
  rebuild,
  type SmtSymbol,
  sameLists,
  type Term,
  type Variable,
  walk,
} from '../smt/term.js';

/**
 * The symbols of a function that can be chosen independently of each other: its length, and the scalars in its value at
 * a key. Nested sets and functions are excluded, because their symbols constrain each other. The group is the key's layout.
 */
const contentSymbol = /^box\$\d+#content(?:#length|(\[(?:[\][,\w]|"\w+")*?\])(?:\.\w+|\|\d+|#is\d+)*)$/;

const variablesFor = (list: readonly Application[]): Map<SmtSymbol, Variable> =>
  new Map(list.map(({ symbol }) => [symbol, newVariable('y', symbol.sort)]));

/** A formula without the function `box` that implies `\E box : body`. Undefined if `body` relates the values at two keys. */
export function eliminateFunction(box: Variable, body: Term): Term | undefined {
  const uses = box.sort.startsWith(sharedBoxSort) ? usesOf(box, body) : undefined;
  if (uses === undefined) return undefined;
  const keyed = uses.filter(({ args }) => args.length > 1);
  const unkeyed = uses.filter(({ args }) => args.length === 1);
  // A key such as `<<>>` has no scalars, so it is not an argument, but it may equal another key.
  if (unkeyed.some(({ symbol }) => !symbol.name.endsWith('#content#length'))) return undefined;
  const signatures = new Set(
    keyed.map(({ symbol }) => `${contentSymbol.exec(symbol.name)?.[1]} ${symbol.parameters.join()}`),
  );
  // Keys with different representations may be equal, so the values at them are not independent.
  if (signatures.size > 1 || [...signatures].some((signature) => signature.includes(']['))) return undefined;
  const [lengths, values] = [variablesFor(unkeyed), variablesFor(keyed)];
  const key = (keyed[0]?.symbol.parameters.slice(1) ?? []).map((sort) => newVariable('key', sort));
  const replace = (root: Term, variables: ReadonlyMap<SmtSymbol, Variable>): Term => {
    const visit = (term: Term): Term => {
      if (!freeIn(term).includes(box)) return term;
      if (isQuantifier(term)) return quantifier(term.op, term.variables, visit(term.body));
      const variable = is('apply', term) && term.args[0] === box ? variables.get(term.symbol) : undefined;
      return (
        variable ?? (typeof term === 'object' && 'args' in term ? rebuild(term, term.args.map(visit)) : term)
      );
    };
    return visit(root);
  };
  /** What `term` says about the value at `key`. The conjunction of this over all keys is `term`. */
  const atKey = (term: Term): Term | undefined => {
    const [first, ...others] = (usesOf(box, term) ?? []).map(({ args }) => args.slice(1));
    if (first === undefined) return term;
    const isOneKey =
      others.every((other) => sameLists(other, first)) &&
      first.flatMap(freeIn).every((variable) => variable !== box && !bindsVariable(term, variable));
    if (isOneKey)
      return implies(
        allOf(first.map((part, index) => isEqual(key[index] as Variable, part))),
        replace(term, values),
      );
    const children = childrenOf(term);
    const distributes =
      is('and', term) ||
      is('forall', term) ||
      (is('or', term) && children.filter((child) => freeIn(child).includes(box)).length === 1);
    const parts = distributes ? children.map(atKey) : [undefined];
    if (!parts.every((part) => part !== undefined)) return undefined;
    if (is('forall', term)) return forall(term.variables, allOf(parts));
    return is('and', term) ? allOf(parts) : anyOf(parts);
  };
  const pointwise = atKey(replace(body, lengths));
  if (pointwise === undefined) return undefined;
  return exists([...lengths.values()], forall(key, exists([...values.values()], pointwise)));
}

/** `key = term`, solved for the variable of an index such as `i - n`, so that the one-point rule removes its quantifier. */
function isEqual(key: Variable, term: Term): Term {
  const [index] = freeIn(term).toSorted((a, b) => b.id - a.id);
  return linearEquation(key, term, index);
}

function bindsVariable(term: Term, variable: Variable): boolean {
  let isBound = false;
  walk([term], (part) => (isBound ||= isQuantifier(part) && part.variables.includes(variable)));
  return isBound;
}

/** The applications of a box's content symbols. Undefined if the box is used in any other way. */
function usesOf(box: Variable, body: Term): readonly Application[] | undefined {
  const uses: Term[] = [];
  walk([body], (term) => childrenOf(term).includes(box) && uses.push(term));
  const isContent = (term: Term): term is Application =>
    is('apply', term) && term.args.lastIndexOf(box) === 0 && contentSymbol.test(term.symbol.name);
  return uses.every(isContent) ? uses : undefined;
}
