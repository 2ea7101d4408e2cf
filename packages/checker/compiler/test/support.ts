import { readFile } from 'node:fs/promises';
import { key, modelValue, parseConfig, set, type TlaValue } from '@synod/tla';
import {
  type CompiledModel,
  compileModel,
  type Engine,
  type Evaluator,
  evaluator,
  exploreEngine,
  loadModules,
  type Modules,
} from '../src/index.js';

const specs = new URL('../../../../specs/', import.meta.url);

/** A module of the repository's specs, and those that it needs; `edit` changes the text of one of them. */
export function loadSpec(
  root: string,
  edit: (name: string, text: string) => string = (_, text) => text,
): Promise<Modules> {
  return loadModules(root, async (name) => {
    const text = await readFile(new URL(`${name}.tla`, specs), 'utf8').catch(() => undefined);
    return text === undefined ? undefined : { text: edit(name, text), file: `specs/${name}.tla` };
  });
}

/** A model of the repository's specs. */
export async function compiledSpec(model: string): Promise<CompiledModel> {
  const config = parseConfig(await readFile(new URL(`${model}.cfg`, specs), 'utf8'), `${model}.cfg`);
  return compileModel({ modules: await loadSpec(model), root: model, config, labels: true });
}

/** The constants of MCPaxosOne. */
export const onePaxos: { readonly [name: string]: TlaValue } = {
  Value: set([modelValue('v1')]),
  Acceptor: set([modelValue('a1')]),
  Quorum: set([set([modelValue('a1')])]),
  Ballot: set([0, 1]),
  None: modelValue('None'),
};

type Texts = Readonly<Record<string, string>>;

const usual = 'Integers, Sequences, FiniteSets, TLC';

/** A module with these units; x and y are its variables. */
function modulesOf(units: string, declared: string, others: Texts, extend: string = usual): Promise<Modules> {
  const head = `---- MODULE T ----\nEXTENDS ${extend}`;
  const texts: Texts = { T: [head, declared, units, '===='].join('\n'), ...others };
  return loadModules('T', (name) => Promise.resolve(texts[name]));
}

/** A module with these units, compiled: x and y are its variables, both 0 unless `Init` says so, m1 and m2 model values, P is {1, 2}. */
export async function compiledUnits(
  units: string,
  cfg: string = 'INIT Init NEXT Next',
  others: Texts = {},
): Promise<CompiledModel> {
  const init = /^Init ==/m.test(units) ? '' : 'Init == x = 0 /\\ y = 0';
  const next = /^Next ==/m.test(units) ? '' : 'Next == UNCHANGED vars';
  const declared = 'CONSTANTS m1, m2, P\nVARIABLES x, y\nvars == <<x, y>>';
  const modules = await modulesOf([units, init, next].join('\n'), declared, others);
  const config = parseConfig(`CONSTANTS m1 = m1 m2 = m2 P = {1, 2}\n${cfg}`, 'T.cfg');
  return compileModel({ modules, root: 'T', config, labels: true });
}

/** How an exploration ends, and its figures: distinct and generated states, and the depth. */
export async function figuresOf(engine: Engine): Promise<string> {
  const { ending, distinct, generated, uncounted, depth } = await exploreEngine(engine);
  return `${ending.type} ${distinct} ${uncounted === undefined ? generated : '?'} ${depth}`;
}

/** A module with these units, in which the constants m1 and m2 are model values; x and y are its variables. */
export async function moduleOf(units: string, others: Texts = {}, extend?: string): Promise<Evaluator> {
  const modules = await modulesOf(units, 'CONSTANTS m1, m2\nVARIABLES x, y', others, extend);
  return evaluator(modules, 'T', { m1: modelValue('m1'), m2: modelValue('m2') });
}

/** The texts of the values of expressions, in a state where x is 1 and y is <<2, 3>>; of one that has none, the error. */
export async function valuesOf(
  expressions: readonly string[],
  extend: string = usual,
  units: string = '',
): Promise<readonly unknown[]> {
  const results = expressions.map((expression, index) => `result${index} ==\n  ${expression}`);
  const spec = await moduleOf([units, ...results].join('\n'), {}, extend);
  return expressions.map((_, index) => {
    try {
      return key(spec.evaluate(`result${index}`, { x: 1, y: [2, 3] }));
    } catch (error) {
      return error;
    }
  });
}
