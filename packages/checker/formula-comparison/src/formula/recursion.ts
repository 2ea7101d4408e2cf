// Terms for operators as arguments, and for recursion. Both are built again until the shapes of their variables settle.
import { isSameFormula } from './normalise.js';
import { forms, functionOf, none, partOf, type Shape, widened } from './shape.js';
import { anything, bind, mentions, type Origin, operands, type Term, term } from './term.js';

export type Operator = (args: readonly Term[]) => Term;

function lambda([first, ...rest]: readonly Shape[], body: Operator, at: Origin | undefined): Term {
  if (first === undefined) return body([]);
  return bind('lambda', anything(first), (x) => lambda(rest, (others) => body([x, ...others]), at), at);
}

/** @param build gives a term whose shape must be included in the one that it assumes */
function settled(build: (assumed: Shape) => Term, assumed: Shape = none): Term {
  const result = build(assumed);
  const wider = widened(assumed, result.shape);
  return wider === assumed ? result : settled(build, wider);
}

/** `f[x \in domain] == value(x, f)` */
export function recursiveFunction(
  domain: Term,
  value: (x: Term, f: Term) => Term,
  at: Origin | undefined,
): Term {
  const fix = settled((shape) => {
    const body = (f: Term): Term => {
      const whole = bind('function', domain, (x) => value(x, f), at);
      return { ...whole, shape: functionOf(forms.function, domain.shape.element, whole.shape.entry) };
    };
    return bind('fix', anything(shape), body, at);
  });
  const [, body] = operands(fix);
  return mentions(body, fix.variable) ? fix : body;
}

/** The operators that take one of their own, with its position. */
export const operatorPositions: ReadonlyMap<string, number> = new Map(
  Object.entries({ SelectSeq: 1, SortSeq: 1, FoldSet: 0, FoldFunctionOnSet: 0 }),
);

/** @param args the other arguments */
export function higherOrder(
  op: string,
  operator: Operator,
  args: readonly Term[],
  at: Origin | undefined,
): Term {
  const [first, second] = args as [Term, Term];
  if (operatorPositions.get(op) === 1) {
    const item = partOf(first.shape);
    return term(op, [first, lambda(op === 'SortSeq' ? [item, item] : [item], operator, at)], at);
  }
  const item = op === 'FoldSet' ? second.shape.element : partOf(second.shape);
  return settled((sum) => term(op, [lambda([item, sum], operator, at), ...args], at), first.shape);
}

/** A call that is being evaluated. */
interface Frame<Argument> {
  readonly args: readonly Argument[];
  /** By position, the shapes of the arguments that a recursive call changes. */
  readonly varying: Map<number, Shape>;
  self: Term;
  isSettled: boolean;
}

/** What `recursion` must know about the values of one side. */
export interface Values<Value> {
  readonly toTerm: (value: Value) => Term;
  /** Whether an operator or a state differs, which makes it a call of another function. Undefined for a value. */
  readonly differs: (value: Value, other: Value) => boolean | undefined;
}

/** Evaluates the calls of one function. If it calls itself, it becomes a fixed point of the arguments that change. */
export function recursion<Value>({
  toTerm,
  differs,
}: Values<Value | Term>): (
  args: readonly (Value | Term)[],
  run: (args: readonly (Value | Term)[]) => Value | Term,
  at: Origin,
) => Value | Term {
  type Arguments = readonly (Value | Term)[];
  const frames: Frame<Value | Term>[] = [];
  const changed = ({ varying }: Frame<unknown>, args: Arguments): readonly Term[] =>
    args.filter((_, index) => varying.has(index)).map(toTerm);

  const reenter = (frame: Frame<Value | Term>, args: Arguments, at: Origin): Term => {
    for (const [index, arg] of args.entries()) {
      const [first, known] = [frame.args[index] as Value, frame.varying.get(index)];
      if (
        known === undefined &&
        (arg === first || differs(arg, first) === false || isSameFormula(toTerm(arg), toTerm(first)))
      )
        continue;
      const shape = widened(known ?? toTerm(first).shape, toTerm(arg).shape);
      frame.varying.set(index, shape);
      frame.isSettled &&= shape === known;
    }
    frame.isSettled &&= frame.self.op === 'bound';
    return { ...term('call', [frame.self, ...changed(frame, args)], at), shape: frame.self.shape };
  };

  const fixedPoint = (
    frame: Frame<Value | Term>,
    run: (args: Arguments) => Value | Term,
    at: Origin,
  ): Term => {
    const body = (self: Term): Term => {
      Object.assign(frame, { self, isSettled: true });
      const varying = [...frame.varying].toSorted(([a], [b]) => a - b);
      const withVariables = (xs: readonly Term[]): Arguments =>
        frame.args.map((arg, index) => xs[varying.findIndex(([position]) => position === index)] ?? arg);
      const result = lambda(
        varying.map(([, shape]) => shape),
        (xs) => toTerm(run(withVariables(xs))),
        at,
      );
      return frame.isSettled ? result : body(self);
    };
    const fix = settled((shape) => bind('fix', anything(shape), body, at));
    return { ...term('call', [fix, ...changed(frame, frame.args)], at), shape: fix.shape };
  };

  return (args, run, at) => {
    const outer = frames.findLast(
      (frame) => !args.some((arg, index) => differs(arg, frame.args[index] as Value)),
    );
    if (outer !== undefined) return reenter(outer, args, at);
    const frame = { args, varying: new Map(), self: term('fail', [], at), isSettled: true };
    frames.push(frame);
    try {
      const result = run(args);
      return frame.isSettled ? result : fixedPoint(frame, run, at);
    } finally {
      frames.pop();
    }
  };
}
