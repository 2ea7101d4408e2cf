import { modelValuesInOrder } from './generate/leaf.js';
import { type Specification, symmetries, variableNames } from './generate/specification.js';
import type { Model } from './model.js';
import { helpers } from './tlc-results.js';

/** The tuple of the variables. */
const vars = `<<${variableNames.join(', ')}>>`;
const primed = `<<${variableNames.map((name) => `${name}'`).join(', ')}>>`;

/** The definitions that every module shares: those that expressions use, and the sets of permutations. */
const helperModule = [
  '---- MODULE Helpers ----',
  ...helpers,
  ...symmetries.map(([name, body]) => `${name} == ${body}`),
  '====',
].join('\n');

const constants = `CONSTANTS ${modelValuesInOrder.map((name) => `${name} = ${name}`).join(' ')}`;

function modelOf(
  root: string,
  specifications: readonly Specification[],
  parts: {
    readonly variables: readonly string[];
    readonly units: readonly string[];
    readonly cfg: readonly string[];
  },
): Model {
  const text = [
    `---- MODULE ${root} ----`,
    'EXTENDS Helpers',
    // Mentioning the record fields in the root module fixes the order in which TLC sorts them.
    'Fields == [f1 |-> 1, f2 |-> 2]',
    `VARIABLES ${parts.variables.join(', ')}`,
    ...parts.units,
    '====',
  ].join('\n');
  const instanceModules = specifications.map(({ modules }) => modules);
  return {
    root,
    texts: Object.assign({ [root]: text, Helpers: helperModule }, ...instanceModules) as Model['texts'],
    cfg: [constants, ...specifications.flatMap(({ cfg }) => cfg), ...parts.cfg].join('\n'),
  };
}

/** One specification without instrumentation, with all its checks in the cfg file. */
export function standaloneModel(specification: Specification): Model {
  const { number: n, units, symmetry, hasView, checksDeadlock } = specification;
  const property = `Property_${n} == First_${n} /\\ [][Step_${n}]_${vars}`;
  const spec = `Spec_${n} == Init_${n} /\\ [][Next_${n}]_${vars}`;
  const cfg = [
    ...(n % 2 === 0 ? [`SPECIFICATION Spec_${n}`] : [`INIT Init_${n}`, `NEXT Next_${n}`]),
    `INVARIANTS InvA_${n} InvB_${n}`,
    `CONSTRAINT Constraint_${n}`,
    `ACTION_CONSTRAINT StepConstraint_${n}`,
    `PROPERTY Property_${n}`,
    ...(hasView ? [`VIEW View_${n}`] : []),
    ...(symmetry === undefined ? [] : [`SYMMETRY ${symmetry}`]),
    `CHECK_DEADLOCK ${checksDeadlock ? 'TRUE' : 'FALSE'}`,
  ];
  const texts = [...units({ action: (body) => body, part: (text) => text }), property, spec];
  return modelOf('Specification', [specification], { variables: variableNames, units: texts, cfg });
}

/**
 * Many specifications in one module, with disjoint state spaces, instrumented to print these tagged lines:
 *
 * - `B`: TLC starts to generate the initial states or the successors of one specification.
 * - `I`: an initial state, and whether the property holds in it.
 * - `T`: a step, whether it satisfies `Step`, and its action.
 * - `S`: a state, and the values of the invariants in it.
 * - `P`: a step over which the property is checked.
 */
export function batchModel(specifications: readonly Specification[]): Model {
  const numbers = specifications.map(({ number }) => number);
  const disjunction = (of: (number: number) => string): string =>
    numbers.map((number) => `(${of(number)})`).join(`\n  \\/ `);
  const caseOnId = (of: (number: number) => string): string =>
    `CASE ${numbers.map((number) => `id = ${number} -> ${of(number)}`).join('\n  [] ')}`;
  const views = new Set(specifications.filter(({ hasView }) => hasView).map(({ number }) => number));
  const symmetry = specifications[0]?.symmetry;
  const units = [
    ...specifications.flatMap(instrumented),
    `Init == ${disjunction((n) => `id = ${n} /\\ PrintT(<<"B", ${n}>>) /\\ Init_${n} /\\ PrintT(<<"I", ${n}, ${vars}, First_${n}>>)`)}`,
    `Next == ${numbers.map((n) => `Next_${n}`).join(' \\/ ')}`,
    `Inv == ${caseOnId((n) => `PrintT(<<"S", ${n}, ${vars}, InvA_${n}, InvB_${n}>>)`)}`,
    `Constraint == ${caseOnId((n) => `Constraint_${n}`)}`,
    `StepConstraint == ${caseOnId((n) => `StepConstraint_${n}`)}`,
    `Property == [][${caseOnId((n) => `PrintT(<<"P", ${n}, ${vars}, ${primed}, [Step_${n}]_${vars}>>)`)}]_<<id, ${variableNames.join(', ')}>>`,
    `View == <<id, ${caseOnId((n) => (views.has(n) ? `View_${n}` : vars))}>>`,
  ];
  const cfg = [
    'INIT Init',
    'NEXT Next',
    'INVARIANT Inv',
    'CONSTRAINT Constraint',
    'ACTION_CONSTRAINT StepConstraint',
    'PROPERTY Property',
    ...(views.size > 0 ? ['VIEW View'] : []),
    ...(symmetry === undefined ? [] : [`SYMMETRY ${symmetry}`]),
  ];
  return modelOf('Batch', specifications, { variables: [...variableNames, 'id'], units, cfg });
}

/** A specification's definitions, with each action restricted to its own states and printing its steps. */
function instrumented({ number: n, units }: Specification): readonly string[] {
  return [
    `In_${n} == id = ${n} /\\ PrintT(<<"B", ${n}>>) /\\ id' = ${n}`,
    ...units({
      part: (text) => `(id = ${n} /\\ (${text}))`,
      action: (body, action, parameters) =>
        `In_${n} /\\ ${body} /\\ PrintT(<<"T", ${n}, ${vars}, ${primed}, [Step_${n}]_${vars}, "${action}", <<${parameters.join(', ')}>>>>)`,
    }),
  ];
}

/** Formats a specification for a failure message: its modules, except Helpers, and its cfg file. */
export function textOf(specification: Specification): string {
  const { Helpers: _, ...texts } = standaloneModel(specification).texts;
  return [...Object.values(texts), standaloneModel(specification).cfg].join('\n');
}
