// Finds the shapes that the variables have in every reachable state, from what the code's Init and Next yield.

import { toEach } from '../code/convert.js';
import { observing, silent } from '../code/observer.js';
import { call, fieldsOf, toTerm, type Value } from '../code/value.js';
import { none, type Shape, unknown, widened } from '../formula/shape.js';
import { bounded, literal, Refusal, TooLarge } from '../formula/term.js';
import type { Judge } from './judge.js';
import { type Subject, worldOf } from './subject.js';

/** @returns the shape of a state, as a record */
export function stateShape(subject: Subject, judge: Judge): Shape {
  const { table, k, at } = subject;
  const each = (field: string, args: readonly Value[], visit: (yielded: Value) => Value): unknown =>
    bounded(() =>
      toEach(call(table.fields.get(field), args, at), at)((yielded) => toTerm(visit(yielded), at)),
    );
  const settle = (): Shape => {
    let shape = none;
    const add = (state: Value | undefined): Value => {
      shape = widened(shape, toTerm(state, at).shape);
      return literal(true, at);
    };
    each('Init', [k], add);
    for (let known; known !== shape;) {
      known = shape;
      each('Next', [k, worldOf(subject, shape).s], (step) => add(fieldsOf(step)?.get('state')));
    }
    return shape;
  };
  return shapeFrom(judge, settle);
}

/** Code that is not understood is taken to give the forms that its definition would, or else any. */
export function shapeFrom(judge: Judge, work: () => Shape): Shape {
  for (const observer of [silent, { ...silent, call: judge.lenientCall }])
    try {
      return observing(observer, work);
    } catch (error) {
      if (!(error instanceof Refusal || error instanceof RangeError || error instanceof TooLarge))
        throw error;
    }
  return unknown;
}
