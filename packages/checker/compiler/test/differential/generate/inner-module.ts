import { action, type Variable } from './action.js';
import { expression } from './expression.js';
import { leaf, modelValuesInOrder } from './leaf.js';
import type { ActionUse } from './next.js';
import { boolean, scalars, type Type } from './type.js';
import { newName, oneIn, someType, type Term, type Writer, withTerms } from './writer.js';

/** A constant or variable of an instantiated module, and its substitution. */
export interface Declaration {
  readonly name: string;
  readonly replacement: string;
  /** The terms that the module's expressions use to read this constant or variable. */
  readonly termsOf: (name: string) => readonly Term[];
  /** Set if the module's action assigns it. */
  readonly variable?: Variable;
}

/** An instantiated module and its nested instance, with the terms and the action that the root module may use. */
export interface InnerModule {
  readonly modules: { readonly [name: string]: string };
  readonly stateTerms: (prefix: string) => readonly Term[];
  readonly stepTerms: (prefix: string) => readonly Term[];
  readonly action: Pick<ActionUse, 'parameter'>;
  readonly termType: Type;
}

export interface ModuleOutline {
  readonly number: number;
  readonly constant: Declaration;
  readonly declared: readonly Declaration[];
  readonly hasAction: boolean;
}

const head: readonly string[] = [`CONSTANTS ${modelValuesInOrder.join(', ')}`, 'LOCAL INSTANCE Helpers'];

function moduleText(name: string, units: readonly string[]): string {
  return [`---- MODULE ${name} ----`, ...units, '===='].join('\n');
}

/** Module `I_n`, in which `K_n` is an instance of `N_n`. */
export function innerModule(
  writer: Writer,
  { number, constant, declared, hasAction }: ModuleOutline,
): InnerModule {
  const state = (prime: '' | "'"): readonly Term[] =>
    declared.flatMap(({ name, termsOf }) => termsOf(`${name}${prime}`));
  const base: Writer = { ...writer, terms: [...constant.termsOf(constant.name), ...state('')] };
  const nested = nestedModule(base, number);
  const stateWriter = withTerms(base, ...nested.terms);
  const stepWriter = withTerms(stateWriter, ...state("'"));
  const parameter = newName(writer, 'u');
  const [parameterType, termType] = [writer.random.pick(scalars), someType({ ...writer, depth: 1 })];
  const withParameter = (outer: Writer): Writer => withTerms(outer, { text: parameter, type: parameterType });
  const remaining = declared.flatMap(({ variable }) => (variable === undefined ? [] : [variable]));
  const goal = { prime: "'", remaining } as const;
  const units = [
    ...head,
    `CONSTANT ${constant.name}`,
    `VARIABLES ${declared.map(({ name }) => name).join(', ')}`,
    nested.unit,
    `Test_${number}(${parameter}) == ${expression({ ...withParameter(stateWriter), depth: 2 }, boolean)}`,
    `Term_${number} == ${expression({ ...stateWriter, depth: 2 }, termType)}`,
    `Move_${number}(${parameter}) == ${expression({ ...withParameter(stepWriter), depth: 2 }, boolean)}`,
    ...(hasAction
      ? [`Act_${number}(${parameter}) == ${action({ ...withParameter(stateWriter), depth: 2 }, goal)}`]
      : []),
  ];
  const simple = leaf({ ...writer, depth: 0, terms: [] }, parameterType, expression);
  return {
    modules: { [`I_${number}`]: moduleText(`I_${number}`, units), ...nested.modules },
    stateTerms: (prefix) => [
      {
        text: `${prefix}Test_${number}(${expression({ ...writer, depth: 1 }, parameterType)})`,
        type: boolean,
      },
      { text: `${prefix}Term_${number}`, type: termType },
      ...nested.terms.map(({ text, type }) => ({ text: `${prefix}${text}`, type })),
    ],
    stepTerms: (prefix) => [
      { text: `${prefix}Move_${number}(${simple})`, type: boolean },
      { text: `(${prefix}Term_${number})'`, type: termType },
    ],
    action: { parameter: { text: `{${simple}}`, type: parameterType } },
    termType,
  };
}

/** A module with one variable, and an instance of it that may have a parameter. */
function nestedModule(
  writer: Writer,
  number: number,
): { readonly modules: InnerModule['modules']; readonly unit: string; readonly terms: readonly Term[] } {
  const [type, parameterType, variableType] = [
    writer.random.pick(scalars),
    writer.random.pick(scalars),
    someType(writer),
  ];
  const parameter = newName(writer, 'u');
  const isParameterised = oneIn(writer, 3);
  const inner = withTerms(
    { ...writer, terms: [] },
    { text: 'vx', type: variableType },
    { text: parameter, type: parameterType },
  );
  const name = isParameterised ? newName(writer, 'w') : undefined;
  const replacement = expression(
    { ...(name === undefined ? writer : withTerms(writer, { text: name, type })), depth: 1 },
    variableType,
  );
  const simple = (of: Type): string => leaf({ ...writer, depth: 0, terms: [] }, of, expression);
  const units = [
    ...head,
    'VARIABLE vx',
    `Deep_${number}(${parameter}) == ${expression({ ...inner, depth: 2 }, boolean)}`,
  ];
  return {
    modules: { [`N_${number}`]: moduleText(`N_${number}`, units) },
    unit: `K_${number}${name === undefined ? '' : `(${name})`} == INSTANCE N_${number} WITH vx <- ${replacement}`,
    terms: [
      {
        text: `K_${number}${name === undefined ? '' : `(${simple(type)})`}!Deep_${number}(${simple(parameterType)})`,
        type: boolean,
      },
    ],
  };
}
