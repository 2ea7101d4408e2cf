import { type Random, random } from '../../../../tla/fuzz/random.js';
import type { Model } from '../model.js';

/** A small specification with fairness, and a property of its behaviours. */
export interface Live {
  readonly number: number;
  readonly actions: readonly string[];
  readonly fairness: readonly string[];
  readonly property: string;
  /** An instance that the property uses: its definition, and the module `Abstract<number>`. */
  readonly instance?: { readonly unit: string; readonly text: string };
}

const names = ['A', 'B', 'C'] as const;
const states = ['x = 0', 'x = 1', 'y = 1', 'x > y', 'x + y = 2', 'ENABLED <<A>>_vars', 'ENABLED B'] as const;
const subscripts = ['vars', 'vars', 'x', 'y'] as const;

/** @param number those of one seed differ by it */
export function live(seed: number, number: number): Live {
  const chance = random(seed, number);
  return {
    number,
    actions: names.map(() => action(chance)),
    fairness: Array.from({ length: chance.below(4) }, () => fair(chance)),
    property: formula(chance, 1 + chance.below(3)),
  };
}

/** The same, with a property that is a fairness condition or an ENABLED of an instantiated module. */
export function liveWithInstance(seed: number, number: number): Live {
  const chance = random(-seed, number);
  const renamed = (text: string): string => text.replaceAll(/\bx\b/g, 'a').replaceAll(/\by\b/g, 'b');
  const mapped = (): string => chance.pick(['x', 'x', 'y', '0', '1', '(x + y) % 2']);
  const claim = chance.pick([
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
    `Step == ${renamed(action(chance))}${chance.pick(['', " /\\ Fits'"])}`,
    `Claim == ${claim}`,
    '====',
  ].join('\n');
  const unit = `I${number} == INSTANCE Abstract${number} WITH a <- ${mapped()}, b <- ${mapped()}`;
  return { ...live(seed, number), property: `I${number}!Claim`, instance: { unit, text } };
}

function action(chance: Random): string {
  const guard = chance.pick(['TRUE', 'x = 0', 'x = 1', 'x > 0', 'y = 0', 'y < 2', 'x # y']);
  const next = chance.pick([
    "x' = (x + 1) % 3",
    "x' = 0",
    "x' \\in {y, 1}",
    "x' = y",
    'UNCHANGED x',
    "x' \\in 0..1",
  ]);
  const other = chance.pick(["y' = y", 'UNCHANGED y', "y' = 1 - y", "y' = x % 2", "y' \\in {0, y}"]);
  return `${guard} /\\ ${next} /\\ ${other}`;
}

function fair(chance: Random): string {
  return `${chance.pick(['WF', 'SF'])}_${chance.pick(subscripts)}(${chance.pick(['A', 'B', 'C', 'A \\/ B', 'Next'])})`;
}

/** TLC refuses actions below other temporal operators than `[]<>` and `<>[]`: they stand outside of all. */
function formula(chance: Random, depth: number, isOutside = true): string {
  if (depth === 0) return chance.pick(states);
  const inside = (): string => `(${formula(chance, depth - 1, false)})`;
  const beside = (): string => `(${formula(chance, depth - 1, isOutside)})`;
  const [step, bound] = [chance.pick(names), `i${depth}`];
  const forms = [
    () => `[]${inside()}`,
    () => `<>${inside()}`,
    () => `[]<>${inside()}`,
    () => `<>[]${inside()}`,
    () => `${inside()} ~> ${inside()}`,
    () => `${beside()} => ${beside()}`,
    () => `${beside()} /\\ ${beside()}`,
    () => `${beside()} \\/ ${beside()}`,
    () => `~${beside()}`,
    () => `\\A ${bound} \\in 0..1 : ((x = ${bound}) ~> ${inside()})`,
    () => `\\E ${bound} \\in 0..1 : <>[](x = ${bound} \\/ ${chance.pick(states)})`,
  ];
  const withActions = [
    () => `[]<><<${step}>>_${chance.pick(subscripts)}`,
    () => `<>[][${step}]_${chance.pick(subscripts)}`,
    () => fair(chance),
  ];
  return chance.pick(isOutside ? [...forms, ...withActions] : forms)();
}

/** Some of them side by side, each in states of its own. */
export function liveModel(all: readonly Live[]): Model {
  const choice = (of: (one: Live, index: number) => string): string =>
    all.map((one, index) => `(id = ${index} /\\ ${of(one, index)})`).join(' \\/ ');
  const text = [
    '---- MODULE Live ----',
    'EXTENDS Integers',
    'VARIABLES id, x, y',
    'vars == <<x, y>>',
    ...names.map((name, at) => `${name} == id' = id /\\ (${choice(({ actions }) => actions[at] as string)})`),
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
