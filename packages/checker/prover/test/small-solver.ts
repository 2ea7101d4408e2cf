// Stands in for Z3 in the quick tests. It tries every interpretation over a few integers, so `unsat` means only that there
// is no model among them: a test must choose formulas whose counterexamples are that small.
import { createDeadline } from '../dist/deadline.js';
import type { Solver, SolverResult } from '../dist/smt/solver.js';

type Expression = string | readonly Expression[];
type Value = number | boolean;
type Bound = Readonly<Record<string, Value>>;

function parse(text: string): readonly Expression[] {
  const open: Expression[][] = [[]];
  for (const token of text.match(/[()]|[^\s()]+/g) ?? []) {
    if (token === '(') open.push([]);
    else {
      const item = token === ')' ? (open.pop() as Expression) : token;
      open.at(-1)?.push(item);
    }
  }
  return open[0] ?? [];
}

const operators: Readonly<Record<string, (...args: number[]) => Value>> = {
  true: () => true,
  false: () => false,
  not: (a) => !a,
  ite: (condition, a, b) => (condition ? a : b),
  distinct: (...args) => new Set(args).size === args.length,
  '=': (a, b) => a === b,
  '<=': (a, b) => a <= b,
  '+': (a, b) => a + b,
  '-': (a, b?: number) => (b === undefined ? -a : a - b),
  '*': (a, b) => a * b,
  div: (a, b) => (b > 0 ? Math.floor(a / b) : 0),
  mod: (a, b) => (b > 0 ? a - b * Math.floor(a / b) : 0),
};

/** Decides SMT-LIB declarations and assertions. Every sort but `Bool` has the elements of `domain`. */
export function solve(
  text: string,
  domain: readonly number[] = [0, 1, 2, 3, 4, -1],
  requested: readonly string[] = [],
): SolverResult {
  const elementsOf = (sort: Expression | undefined): readonly Value[] =>
    sort === 'Bool' ? [false, true] : domain;
  const symbols = new Map<string, readonly Value[]>();
  const assertions: Expression[] = [];
  for (const [command, subject = '', ...rest] of parse(text) as Expression[][]) {
    if (command === 'declare-datatypes') return { status: 'unknown', values: [] };
    if (command === 'assert') assertions.push(subject);
    else if (command !== 'declare-sort') symbols.set(subject as string, elementsOf(rest.at(-1)));
  }
  // The candidates left for each application, in the order in which they were first read. The first is its value.
  const choices = new Map<string, readonly Value[]>();
  const evaluate = (expression: Expression, bound: Bound): Value => {
    const [head, ...args] = (typeof expression === 'string' ? [expression] : expression) as [
      string,
      ...Expression[],
    ];
    if (/^\d/.test(head)) return Number(head);
    if (head in bound) return bound[head] as Value;
    if (head === 'and') return args.every((arg) => evaluate(arg, bound));
    if (head === 'or') return args.some((arg) => evaluate(arg, bound));
    if (head === 'forall' || head === 'exists') {
      const [[first, ...others], body] = args as [[string, string][], Expression];
      if (first === undefined) return evaluate(body, bound);
      return elementsOf(first[1])[head === 'forall' ? 'every' : 'some']((value) =>
        evaluate([head, others, body], { ...bound, [first[0]]: value }),
      );
    }
    const values = args.map((arg) => evaluate(arg, bound));
    const operator = operators[head];
    if (operator !== undefined) return operator(...(values as number[]));
    const cell = `${head} ${values.join()}`;
    const candidates = choices.get(cell) ?? symbols.get(head);
    if (candidates === undefined) throw new Error(`${head} is not declared`);
    choices.set(cell, candidates);
    return candidates[0] as Value;
  };
  const advance = (): boolean => {
    for (const [cell, candidates] of [...choices].toReversed()) {
      if (candidates.length > 1) {
        choices.set(cell, candidates.slice(1));
        return true;
      }
      choices.delete(cell);
    }
    return false;
  };
  while (!assertions.every((assertion) => evaluate(assertion, {})))
    if (!advance()) return { status: 'unsat', values: [] };
  return { status: 'sat', values: parse(requested.join(' ')).map((term) => String(evaluate(term, {}))) };
}

export const smallSolver = (): Solver => ({
  deadline: createDeadline({}),
  check: ({ text, values }) => Promise.resolve(solve(text, undefined, values)),
  close: () => Promise.resolve(),
});
