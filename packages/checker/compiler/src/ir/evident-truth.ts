import type { Formula } from './formula.js';

/** Undefined if the form of a formula does not determine its value. */
type Truth = boolean | undefined;

const truthOfBody = new WeakMap<Formula, Truth>();

/** The value of a formula that its form alone determines, as in `FALSE /\ P`, `x \in {}` or `x # x`. */
export function evidentTruth(formula: Formula): Truth {
  switch (formula.op) {
    case 'constant':
      return typeof formula.value === 'boolean' ? formula.value : undefined;
    case 'and':
    case 'or':
      return junction(formula.op === 'and', formula.items.map(evidentTruth));
    case 'always':
    case 'eventually':
    case 'prime':
      return evidentTruth(formula.of);
    case 'if': {
      const condition = evidentTruth(formula.condition);
      const consequent = evidentTruth(formula.consequent);
      const alternative = evidentTruth(formula.alternative);
      if (condition !== undefined) return condition ? consequent : alternative;
      return consequent === alternative ? consequent : undefined;
    }
    case 'let':
      return evidentTruth(formula.body);
    case 'forall':
    case 'exists': {
      const ifEmpty = formula.op === 'forall';
      const isDecided =
        formula.bounds.some(({ set }) => isEmpty(set)) || evidentTruth(formula.body) === ifEmpty;
      return isDecided ? ifEmpty : undefined;
    }
    case 'call':
      return cachedTruth(formula.definition.body);
    case 'builtin':
      return truthOfBuiltin(formula);
    default:
      return undefined;
  }
}

function cachedTruth(body: Formula): Truth {
  if (!truthOfBody.has(body)) {
    // The first entry answers recursive calls.
    truthOfBody.set(body, undefined);
    truthOfBody.set(body, evidentTruth(body));
  }
  return truthOfBody.get(body);
}

function truthOfBuiltin({ name, arguments: operands }: Formula<'builtin'>): Truth {
  const [left, right] = operands as [Formula, Formula];
  switch (name) {
    case '~':
      return not(evidentTruth(left));
    case '=>':
      return junction(false, [not(evidentTruth(left)), evidentTruth(right)]);
    case '\\in':
    case '\\notin':
      return isEmpty(right) ? name === '\\notin' : undefined;
    case '=':
    case '<=':
    case '>=':
      return isSameVariable(left, right) ? true : undefined;
    case '#':
    case '<':
    case '>':
      return isSameVariable(left, right) ? false : undefined;
    default:
      return undefined;
  }
}

const not = (truth: Truth): Truth => (truth === undefined ? undefined : !truth);

/** @param unit TRUE for a conjunction, FALSE for a disjunction */
function junction(unit: boolean, items: readonly Truth[]): Truth {
  if (items.includes(!unit)) return !unit;
  return items.includes(undefined) ? undefined : unit;
}

const isEmpty = (set: Formula): boolean => set.op === 'set' && set.elements.length === 0;

const isSameVariable = (a: Formula, b: Formula): boolean =>
  a.op === 'variable' && b.op === 'variable' && a.index === b.index;
