import { maxSymbolicElements, type PlanContext, writeLeaves } from '../codegen/plan.js';
import {
  arrayCode,
  assemble,
  type Code,
  type CodeWriter,
  declarationCode,
  objectCode,
} from '../codegen/writer.js';
import type { Engine } from '../engine.js';
import type { Formula } from '../ir/formula.js';
import type { Lowered, Named, Property } from '../ir/model.js';
import { actionPath, type Plan } from '../ir/plan.js';
import type { Value } from '../values/types.js';
import type { Action } from './actions.js';
import { createDeltaWriter } from './writer.js';

/** In place of encoded states, it takes sides of the cursor. */
export type Predicate = (side: number, unused: number, nextSide: number) => boolean;

export interface PropertyCode {
  readonly always: Predicate;
  readonly step: Predicate;
}

/** What the code of {@link emitSearch} returns. The lists are parallel to those of `Engine`. */
export interface SearchCode {
  readonly actions: (add: (action: Action) => void) => void;
  readonly invariants: readonly Predicate[];
  readonly constraints: readonly Predicate[];
  readonly actionConstraints: readonly Predicate[];
  readonly properties: readonly PropertyCode[];
  readonly symmetry: (() => Value) | undefined;
}

/** A longer loop over a computed set is cheaper to record whole. */
const maxComputedElements = 16;

const choices: PlanContext['choices'] = (w, set) => {
  const maxElements = w.analysis.isConstant(set) ? maxSymbolicElements : maxComputedElements;
  return `${w.import('actions')}.choices(${w.value(set)}, ${maxElements}, ${w.span(set.span)})`;
};

export function emitSearch(lowered: Lowered, { actionPaths = [] }: Engine): Code {
  const w = createDeltaWriter(lowered);
  const paths = actionPaths.map((path) => path.join());
  const onState: PlanContext['onState'] = (out, label) => {
    const path = label === undefined ? -1 : paths.indexOf(actionPath(label).join());
    out.push(...w.variables.map((_, index) => `write${index}(y${index});`), `emit(${-2 - path});`);
  };
  const all = (list: readonly Named[]): string => arrayCode(list.map(({ body }) => predicateCode(w, body)));
  return program(
    w,
    objectCode({
      actions: w.function(['add'], (inner) => {
        writeLeaves(inner, lowered.next as Plan, { onState, choices }, () => 'undefined');
      }),
      invariants: all(lowered.invariants),
      constraints: all(lowered.constraints),
      actionConstraints: all(lowered.actionConstraints),
      properties: arrayCode(lowered.properties.map((property) => propertyCode(w, property))),
      symmetry: lowered.symmetry && w.thunk(lowered.symmetry.body),
    }),
  );
}

/** The code returns a {@link PropertyCode}. */
export function emitProperty(lowered: Lowered, property: Property): Code {
  const w = createDeltaWriter(lowered);
  return program(w, propertyCode(w, property));
}

function program(w: CodeWriter, result: string): Code {
  // An unused argument may capture primed variables that are not in its scope. Its thunk then has no key.
  const outOfScope = declarationCode(w.state('p'));
  return assemble(w, [...outOfScope, `return ${result};`], {
    read: w.variables.length,
    write: w.variables.length,
  });
}

function predicateCode(w: CodeWriter, formula: Formula): string {
  return w.stateFunction((inner) => inner.boolean(formula));
}

function propertyCode(w: CodeWriter, { always, steps, span }: Property): string {
  const boxed = steps.map(
    ({ action, unchanged }): Formula => ({ op: 'or', items: [action, unchanged], span }),
  );
  const all = (items: readonly Formula[]): string =>
    predicateCode(w, items.length === 1 ? (items[0] as Formula) : { op: 'and', items, span });
  return objectCode({ always: all(always), step: all(boxed) });
}
