// Recognizes folds that are sums. Addition is commutative and associative, so the order of such a fold does not matter.
import type { Formula, Local } from '@synod/compiler';
import type { Theory } from '@synod/compiler/internal';
import { InputError } from '@synod/tla';
import { add, freeIn, is, newVariable, substitute, type Term, type Variable } from '../smt/term.js';
import { asInteger, asSet } from './core.js';
import type { Encoding } from './encoding.js';
import { applyFunction } from './functions.js';
import { sumOver } from './sum.js';
import { integer, type Value } from './value.js';

type Definition = Formula<'call'>['definition'];

/** The value of a fold over a set. Undefined for any other formula. */
export function evaluateFold(
  encoding: Encoding,
  theory: Theory,
  formula: Formula,
  evaluate: (operand: Formula, bound?: readonly (readonly [Local, Value])[]) => Value,
): Value | undefined {
  if (!isFold(formula)) return undefined;
  if (formula.op === 'builtin' && !hasStandardMeaning(theory, formula.name))
    encoding.unsupported(`${formula.name} with a definition other than that of the community modules`);
  const [op, base, third] = formula.arguments as [Formula, Formula, Formula];
  const call = (lambda: Formula, ...values: Value[]): Value => {
    if (lambda.op !== 'lambda') return encoding.unsupported('this operator argument');
    const bound = lambda.parameters.map((local, index) => [local, values[index] as Value] as const);
    return evaluate(lambda.body, bound);
  };
  const operand = (element: Value): Value => {
    if (formula.op === 'call') return call(third, element);
    return formula.name === 'FoldSet' ? element : applyFunction(encoding, evaluate(third), element);
  };
  const summand = (element: Value): Term => {
    const total = newVariable('total', 'Int');
    const step = encoding.withGuard([total], true, () => call(op, operand(element), integer(total)));
    return step.kind === 'scalar' && step.sort === 'Int' && addsTo(total, step.term)
      ? substitute(step.term, new Map([[total, 0]]))
      : encoding.unsupported('a fold that is not a sum of integers');
  };
  const sum = sumOver(encoding, asSet(encoding, evaluate(formula.arguments.at(-1) as Formula)), summand);
  return integer(add(asInteger(encoding, evaluate(base)), sum));
}

/** The outlines of the native folds as the community modules define them, with `MapThenFoldSet`. */
const standardFolds: Readonly<Record<string, string>> = {
  FoldSet: '#3(lambda #4,#5 :(#0(#4 #5)) #1 lambda #6 :(#6) lambda #7 :(choose #8(#7) :(TRUE)) #2)',
  FoldFunctionOnSet:
    '#4(lambda #5,#6 :(#0(#5 #6)) #1 lambda #7 :(apply(#2 #7)) lambda #8 :(choose #9(#8) :(TRUE)) #3)',
};

/** A native fold replaces the definition in the user's copy of its module. A proof holds for that text only if they agree. */
function hasStandardMeaning(theory: Theory, name: string): boolean {
  try {
    return theory
      .replacedDefinitions(name)
      .every((definition) => isFold(definition.body) && outline(definition) === standardFolds[name]);
  } catch (error) {
    if (error instanceof InputError) return false;
    throw error;
  }
}

/** Whether a term is `total` plus something that does not depend on it. */
function addsTo(total: Variable, term: Term): boolean {
  if (term === total) return true;
  if (!is('+', term) && !is('-', term) && !is('ite', term)) return false;
  const [a = 0, b = 0, c = 0] = term.args;
  const isIndependent = (part: Term): boolean => !freeIn(part).includes(total);
  if (term.op === 'ite') return isIndependent(a) && addsTo(total, b) && addsTo(total, c);
  return (addsTo(total, a) && isIndependent(b)) || (term.op === '+' && isIndependent(a) && addsTo(total, b));
}

/**
 * Many specifications come with a copy of the community module Folds, which may have been edited. So its `MapThenFoldSet`
 * is recognized by its definition, and not by its name.
 */
const mapThenFoldSet = String.raw`let #5(function#6 #7(SUBSET(#4)) :(if(=(#7 set()) #1 let #8(#3(#7)) in(#0(#2(#8()) apply(#6 \(#7 set(#8())))))))) in(apply(#5() #4))`;

/** `LAMBDA s : CHOOSE x \in s : TRUE`. Another operator might return a value that is not in the set. */
const chooseAny = 'choose #1(#0) :(TRUE)';

function isFold(formula: Formula): formula is Formula<'builtin'> | Formula<'call'> {
  if (formula.op === 'builtin') return formula.name === 'FoldSet' || formula.name === 'FoldFunctionOnSet';
  if (formula.op !== 'call' || formula.arguments.length !== 5) return false;
  const choose = formula.arguments[3] as Formula;
  return (
    choose.op === 'lambda' && outline(choose) === chooseAny && outline(formula.definition) === mapThenFoldSet
  );
}

/** An operator's body, with its names numbered in order of appearance, parameters first. Constructs that no fold has are `?`. */
function outline({ parameters, body }: Pick<Definition, 'parameters' | 'body'>): string {
  const names: (Local | Definition)[] = [...parameters];
  const nameOf = (name: Local | Definition): string =>
    `#${names.includes(name) ? names.indexOf(name) : names.push(name) - 1}`;
  const list = (head: string, parts: readonly Formula[]): string => `${head}(${parts.map(write).join(' ')})`;
  const write = (formula: Formula): string => {
    switch (formula.op) {
      case 'constant':
        return formula.value === true ? 'TRUE' : '?';
      case 'local':
        return nameOf(formula.local);
      case 'operator':
        return list(nameOf(formula.local), formula.arguments);
      case 'call':
        return list(nameOf(formula.definition), formula.arguments);
      case 'builtin':
        return list(formula.name, formula.arguments);
      case 'lambda':
        return list(`lambda ${formula.parameters.map(nameOf).join()} :`, [formula.body]);
      case 'set':
        return list('set', formula.elements);
      case 'apply':
        return list('apply', [formula.function, formula.argument]);
      case 'if':
        return list('if', [formula.condition, formula.consequent, formula.alternative]);
      case 'let': {
        const definitions = formula.definitions.map((item) => list(nameOf(item), [item.body]));
        return list(`let ${definitions.join(' ')} in`, [formula.body]);
      }
      case 'choose':
      case 'function': {
        const self = formula.op === 'function' && formula.self ? nameOf(formula.self) : '';
        const bounds = (formula.op === 'choose' ? [formula.bound] : formula.bounds).map(
          ({ locals, tuple, set }) => (tuple ? '?' : list(locals.map(nameOf).join(), [set])),
        );
        return list(`${formula.op}${self} ${bounds.join(' ')} :`, [formula.body]);
      }
      default:
        return '?';
    }
  };
  return write(body);
}
