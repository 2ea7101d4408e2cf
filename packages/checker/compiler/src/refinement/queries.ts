import type { TlaSet, TlaValue } from '@synod/tla';
import { bindInternTable } from '../codegen/run.js';
import { missingValue, type State, stateReader } from '../explain/evaluator.js';
import { explain, type Verdict } from '../explain/explainers.js';
import { compileQuery, type QueryInputs } from '../explain/query.js';
import { type Formula, type Local, localUse, newDefinition, newLocal } from '../ir/formula.js';
import { substitute } from '../ir/substitute.js';
import type { Lowering } from '../lower/environment.js';
import type { Span } from '../parse/syntax.js';
import { withContext } from '../values/context.js';
import { fromTla, toTla } from '../values/convert.js';
import { InternTable } from '../values/intern-table.js';

/** The states and the values of the free locals. A constant formula needs no state. */
export interface Inputs {
  readonly now?: State | undefined;
  readonly next?: State | undefined;
  /** The label of the concrete step, if it is known. */
  readonly step?: string | undefined;
  readonly values?: readonly TlaValue[];
}

/** A compiled formula. Its methods throw `EvaluationError`. */
export interface Query {
  value(inputs: Inputs): TlaValue;
  explain(inputs: Inputs, effects?: ReadonlySet<Span>): Verdict;
}

/** Compiles the formulas of one specification. */
export interface Queries {
  readonly lowering: Lowering;
  compile(formula: Formula, free?: readonly Local[]): Query;
}

/** Puts a formula back inside the LETs that enclose it. */
export type Wrap = (formula: Formula) => Formula;

/** Like `evaluator`, but for formulas that have no name in the root module, such as `V(1)!Next`. */
export function createQueries(
  lowering: Lowering,
  variables: readonly string[],
  texts: readonly string[],
): Queries {
  const nowPlaceholders = variables.map(missingValue);
  const nextPlaceholders = variables.map((name) => missingValue(`${name}'`));
  const read = stateReader(variables);
  const withTable = bindInternTable(new InternTable(texts));
  const run = <T>({ now, next, values = [] }: Inputs, work: (...inputs: QueryInputs) => T): T =>
    withTable(() =>
      withContext({ print: undefined }, () =>
        work(
          values.map((value) => fromTla(value)),
          now ? read(now) : nowPlaceholders,
          next ? read(next) : nextPlaceholders,
        ),
      ),
    );
  return {
    lowering,
    compile(formula, free = []) {
      const { span } = formula;
      const parameters = free.map(({ name }) => newLocal(lowering, name, 0));
      const uses = free.map((local, index) => [local, localUse(parameters[index] as Local, span)] as const);
      const body = substitute(formula, new Map(uses), lowering);
      // An explanation descends only into a definition that has an action name.
      const definition = { ...newDefinition(lowering, '', body), parameters, inner: false, action: '' };
      const { value, explainer } = compileQuery(definition, { lowering, variables, texts, nextPlaceholders });
      return {
        value: (inputs) => run(inputs, (...all) => toTla(value(...all), span)),
        explain: (inputs, effects) =>
          run(inputs, (...all) => explain(explainer(...all), { bindings: {}, guardsOnly: false, effects })),
      };
    },
  };
}

/** `{<<x, y>>}`, for the locals x and y. */
export function singletonOf(locals: readonly Local[], { span }: Formula): Formula {
  const elements = locals.map((local) => localUse(local, span));
  return { op: 'set', elements: [{ op: 'tuple', elements, span }], span };
}

/** The union of a set over all values of a quantifier's variables. */
export function unionOver({ bounds, span }: Formula<'forall' | 'exists'>, body: Formula): Formula {
  return { op: 'builtin', name: 'UNION', arguments: [{ op: 'map', bounds, body, span }], span };
}

/** Evaluates a set of tuples. */
export function tuplesOf(query: Query, inputs: Inputs): readonly (readonly TlaValue[])[] {
  return (query.value(inputs) as TlaSet<readonly TlaValue[]>).elements;
}
