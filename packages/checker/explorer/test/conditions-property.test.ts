// On generated models, the option `conditions` must agree with editing the text and searching again.
import { compileModel, loadModules } from '@synod/compiler';
import { traverseStateSpace } from '@synod/compiler/internal';
import { randomNumbers } from '@synod/spec/internal';
import { EvaluationError, key, parseConfig } from '@synod/tla';
import { expect, it } from 'vitest';
import { checkModel } from '../src/index.js';
import { writeModel } from './write-model.js';

const { raw } = String;
const seeds = Math.ceil(10 * Number(process.env['SYNOD_RUNS'] ?? 1));
const cfg = 'INIT Init NEXT Next CONSTRAINT Bound CHECK_DEADLOCK FALSE';

/** Each condition is between « and ». Above 300 states, the search packs `f` and `msgs`, and memoizes. */
function generate(seed: number): string {
  const random = randomNumbers(seed);
  const pick = <Item>(...items: Item[]): Item => items[Math.floor(random() * items.length)] as Item;
  const term = (): string => pick('x', 'f[p]', 'f[1]', 'p', 'Cardinality(msgs)');
  const comparison = (left = term()): string =>
    `«${left} ${pick('<', '<=', '=', '#', '#', '>=')} ${pick('0', '1', '2', '4', term())}»`;
  const flag = (index = term()): string => `${pick('Small', 'Even')}[${index}]`;
  const guard = (): string =>
    pick<() => string>(
      comparison,
      comparison,
      () => `(${comparison()} ${pick('\\/', '=>', '<=>')} ${comparison()})`,
      () => raw`~(\E m \in msgs : «m.t = "b"» /\ ${comparison('m.v')})`,
      () => raw`(\A m \in {n \in msgs : «n.t = "a"»} : ${comparison('m.p')})`,
      () => `(LET c == ${comparison()} IN ~c)`,
      () => `«Shared(${term()})»`,
      () => `«ENABLED Reset»`,
      () => raw`(\E i \in 1..Pick(«${flag()}», 1, 0) : TRUE)`,
      () => raw`(\E i \in DOMAIN SelectSeq(<<${term()}>>, LAMBDA n : «${flag('n')}») : TRUE)`,
    )();
  const update = (): string =>
    pick<() => string>(
      () => raw`x' = (IF ${comparison()} THEN x + 1 ELSE Max(x, f[p])) /\ UNCHANGED <<f, msgs>>`,
      () => raw`«f[p] < 3» /\ f' = [f EXCEPT ![p] = @ + ${pick(1, 1, 9)}] /\ UNCHANGED <<x, msgs>>`,
      () => raw`msgs' = msgs \cup {[t |-> "a", p |-> p]} /\ UNCHANGED <<x, f>>`,
      () => raw`«f[p] < 2» /\ msgs' = msgs \cup {[t |-> "b", v |-> f[p]]} /\ UNCHANGED <<x, f>>`,
      () => raw`(\E m \in msgs : «m.t = "b"» /\ x' = m.v) /\ UNCHANGED <<f, msgs>>`,
    )();
  const action = (): string =>
    random() < 0.25
      ? raw`${guard()} /\ ((${update()}) \/ (${guard()} /\ ${update()}))`
      : raw`${guard()} /\ ${update()}`;
  return raw`---- MODULE M ----
EXTENDS Integers, FiniteSets, Sequences
VARIABLES x, f, msgs
Init == x \in 0..${pick(0, 2)} /\ f \in [1..2 -> 0..${pick(0, 2, 2)}] /\ msgs = {}
Bound == x <= 2 /\ f[1] + f[2] <= 6
Max(a, b) == IF «a > b» THEN a ELSE b
Small == [n \in 0..99 |-> n < 7]
Even == [n \in 0..99 |-> n % 2 = 0]
Pick(b, yes, no) == IF b THEN yes ELSE no
Shared(n) == «n # ${pick(1, 2, 7)}»
Reset == «x = ${pick(1, 2, 7)}» /\ x' = Max(0, x - 2) /\ UNCHANGED <<f, msgs>>
Send(p) == «Shared(x)» /\ «Shared(f[p])» /\ msgs' = msgs \cup {[t |-> "b", v |-> p], [t |-> "a", p |-> x]} /\ UNCHANGED <<x, f>>
A(p) == ${action()}
B(p) == ${action()}
C(p) == ${action()}
Next == Reset \/ \E p \in 1..2 : Send(p) \/ A(p) \/ B(p) \/ C(p)
====`;
}

const unmarked = (text: string): string => text.replaceAll('«', '(').replaceAll('»', ')');

/** The steps of a search with the plain evaluator. Undefined if it fails, or takes a step that is not `allowed`. */
async function stepsOf(
  text: string,
  allowed?: ReadonlySet<string>,
): Promise<ReadonlySet<string> | undefined> {
  const modules = await loadModules('M', async (name) => (name === 'M' ? unmarked(text) : undefined));
  const { engine } = compileModel({ modules, root: 'M', config: parseConfig(cfg), memo: false });
  const names = new Map<string, string>();
  const successor = (): string => {
    const words = engine.successor.join();
    if (!names.has(words)) names.set(words, key(engine.decode(engine.successor, 0)));
    return names.get(words) as string;
  };
  const states: string[] = [];
  const steps = new Set<string>();
  const add = (from: number): void => {
    const step = `${states[from]} ${successor()}`;
    if (allowed?.has(step) === false) throw new EvaluationError('a new step', {});
    steps.add(step);
  };
  try {
    traverseStateSpace(
      engine,
      {},
      { state: () => states.push(successor()), from: () => undefined, step: add, excluded: add },
    );
  } catch (error) {
    if (error instanceof EvaluationError) return undefined;
    throw error;
  }
  return steps;
}

async function untestedByEditing(text: string): Promise<readonly string[]> {
  const steps = (await stepsOf(text)) as ReadonlySet<string>;
  const untested: string[] = [];
  for (const { index, 0: marked } of text.matchAll(/«.*?»/g)) {
    const before = text.slice(0, index);
    for (const value of [true, false]) {
      const edited = `${before}${String(value).toUpperCase()}${text.slice(index + marked.length)}`;
      if ((await stepsOf(edited, steps))?.size !== steps.size) continue;
      untested.push(`${before.split('\n').length} ${marked.slice(1, -1)} ${value}`);
    }
  }
  return untested;
}

it.each(Array.from({ length: seeds }, (_, seed) => seed + 1))(
  'agrees with editing the text, for seed %i',
  async (seed) => {
    const text = generate(seed);
    const { verdict, conditions } = await checkModel(writeModel('M', { M: unmarked(text) }, cfg), {
      conditions: true,
    });
    const found = conditions?.untested.flatMap(({ place, text: condition, values }) =>
      values.map((value) => `${place.line} ${condition.replace(/^\((.*)\)$/, '$1')} ${value}`),
    );
    expect({ verdict, ...conditions, untested: found }, text).toEqual({
      verdict: 'holds',
      total: text.match(/«/g)?.length,
      undecided: 0,
      untested: await untestedByEditing(text),
    });
  },
);
