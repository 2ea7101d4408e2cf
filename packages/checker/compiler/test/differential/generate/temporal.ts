import { type Random, random } from '../../../../tla/fuzz/random.js';
import type { Model } from '../model.js';

/** A small specification with fairness, and a temporal property. */
export interface LivenessSpec {
  readonly number: number;
  readonly actions: readonly string[];
  readonly fairness: readonly string[];
  readonly property: string;
  /** An instance that the property uses: its definition, and the module `Abstract<number>`. */
  readonly instance?: { readonly unit: string; readonly text: string };
}

const actionNames = ['A', 'B', 'C'] as const;
const statePredicates = [
  'x = 0',
  'x = 1',
  'y = 1',
  'x > y',
  'x + y = 2',
  'ENABLED <<A>>_vars',
  'ENABLED B',
] as const;
const subscripts = ['vars', 'vars', 'x', 'y'] as const;

/** @param number distinguishes the specifications of one seed */
export function livenessSpec(seed: number, number: number): LivenessSpec {
  const rng = random(seed, number);
  return {
    number,
    actions: actionNames.map(() => action(rng)),
    fairness: Array.from({ length: rng.below(4) }, () => fairnessCondition(rng)),
    property: formula(rng, 1 + rng.below(3)),
  };
}

/** Like {@link livenessSpec}, but the property is a fairness condition or an ENABLED of an instantiated module. */
export function livenessSpecWithInstance(seed: number, number: number): LivenessSpec {
  const rng = random(-seed, number);
  const renamed = (text: string): string => text.replaceAll(/\bx\b/g, 'a').replaceAll(/\by\b/g, 'b');
  const mapped = (): string => rng.pick(['x', 'x', 'y', '0', '1', '(x + y) % 2']);
  const claim = rng.pick([
    'WF_<<a, b>>(Step)',
    'SF_<<a, b>>(Step)',
    'WF_b(Step)',
    '[]<>~ENABLED <<Step>>_<<a, b>>',
  ]);
  const text = [
    `---- MODULE Abstract${number} ----`,
    'EXTENDS Integers',
    'VARIABLES a, b',
    'Fits == a + b < 2',
    `Step == ${renamed(action(rng))}${rng.pick(['', " /\\ Fits'"])}`,
    `Claim == ${claim}`,
    '====',
  ].join('\n');
  const unit = `I${number} == INSTANCE Abstract${number} WITH a <- ${mapped()}, b <- ${mapped()}`;
  return { ...livenessSpec(seed, number), property: `I${number}!Claim`, instance: { unit, text } };
}

function action(rng: Random): string {
  const guard = rng.pick(['TRUE', 'x = 0', 'x = 1', 'x > 0', 'y = 0', 'y < 2', 'x # y']);
  const next = rng.pick([
    "x' = (x + 1) % 3",
    "x' = 0",
    "x' \\in {y, 1}",
    "x' = y",
    'UNCHANGED x',
    "x' \\in 0..1",
  ]);
  const other = rng.pick(["y' = y", 'UNCHANGED y', "y' = 1 - y", "y' = x % 2", "y' \\in {0, y}"]);
  return `${guard} /\\ ${next} /\\ ${other}`;
}

function fairnessCondition(rng: Random): string {
  return `${rng.pick(['WF', 'SF'])}_${rng.pick(subscripts)}(${rng.pick(['A', 'B', 'C', 'A \\/ B', 'Next'])})`;
}

/**
 * TLC accepts actions only directly under `[]<>` and `<>[]`, so they are generated only outside all temporal operators.
 */
function formula(rng: Random, depth: number, allowsActions = true): string {
  if (depth === 0) return rng.pick(statePredicates);
  const temporalOperand = (): string => `(${formula(rng, depth - 1, false)})`;
  const booleanOperand = (): string => `(${formula(rng, depth - 1, allowsActions)})`;
  const [step, bound] = [rng.pick(actionNames), `i${depth}`];
  const forms = [
    () => `[]${temporalOperand()}`,
    () => `<>${temporalOperand()}`,
    () => `[]<>${temporalOperand()}`,
    () => `<>[]${temporalOperand()}`,
    () => `${temporalOperand()} ~> ${temporalOperand()}`,
    () => `${booleanOperand()} => ${booleanOperand()}`,
    () => `${booleanOperand()} /\\ ${booleanOperand()}`,
    () => `${booleanOperand()} \\/ ${booleanOperand()}`,
    () => `~${booleanOperand()}`,
    () => `\\A ${bound} \\in 0..1 : ((x = ${bound}) ~> ${temporalOperand()})`,
    () => `\\E ${bound} \\in 0..1 : <>[](x = ${bound} \\/ ${rng.pick(statePredicates)})`,
  ];
  const withActions = [
    () => `[]<><<${step}>>_${rng.pick(subscripts)}`,
    () => `<>[][${step}]_${rng.pick(subscripts)}`,
    () => fairnessCondition(rng),
  ];
  return rng.pick(allowsActions ? [...forms, ...withActions] : forms)();
}

/** Combines specifications in one module. The variable `id` keeps their state spaces disjoint. */
export function livenessModel(all: readonly LivenessSpec[]): Model {
  const choice = (of: (spec: LivenessSpec, index: number) => string): string =>
    all.map((spec, index) => `(id = ${index} /\\ ${of(spec, index)})`).join(' \\/ ');
  const text = [
    '---- MODULE Live ----',
    'EXTENDS Integers',
    'VARIABLES id, x, y',
    'vars == <<x, y>>',
    ...actionNames.map(
      (name, position) => `${name} == id' = id /\\ (${choice(({ actions }) => actions[position] as string)})`,
    ),
    'Next == A \\/ B \\/ C',
    `Init == id \\in 0..${all.length - 1} /\\ x = 0 /\\ y = 0`,
    'Spec == Init /\\ [][Next]_<<id, x, y>>',
    ...all.flatMap(({ instance }) => instance?.unit ?? []),
    ...all.map(
      ({ fairness, property }, index) =>
        `P${index} == (${[`id = ${index}`, ...fairness].join(' /\\ ')}) => (${property})`,
    ),
    '====',
  ].join('\n');
  const modules = all.flatMap(({ number, instance }) =>
    instance ? [[`Abstract${number}`, instance.text] as const] : [],
  );
  const properties = all.map((_, index) => `P${index}`).join(' ');
  return {
    root: 'Live',
    texts: { Live: text, ...Object.fromEntries(modules) },
    cfg: `SPECIFICATION Spec PROPERTIES ${properties} CHECK_DEADLOCK FALSE`,
  };
}
