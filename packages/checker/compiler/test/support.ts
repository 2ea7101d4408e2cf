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

/** Loads a module from the repository's specs, with its dependencies. `edit` can change the source of each. */
export function loadSpec(
  root: string,
  edit: (name: string, text: string) => string = (_, text) => text,
): Promise<Modules> {
  return loadModules(root, async (name) => {
    const text = await readFile(new URL(`${name}.tla`, specs), 'utf8').catch(() => undefined);
    return text === undefined ? undefined : { text: edit(name, text), file: `specs/${name}.tla` };
  });
}

/** Compiles a model from the repository's specs. */
export async function compiledSpec(model: string): Promise<CompiledModel> {
  const config = parseConfig(await readFile(new URL(`${model}.cfg`, specs), 'utf8'), `${model}.cfg`);
  return compileModel({ modules: await loadSpec(model), root: model, config, labels: true });
}

/** The constants of MCPaxosOne. */
export const paxosOneConstants: { readonly [name: string]: TlaValue } = {
  Value: set([modelValue('v1')]),
  Acceptor: set([modelValue('a1')]),
  Quorum: set([set([modelValue('a1')])]),
  Ballot: set([0, 1]),
  None: modelValue('None'),
};

type Texts = Readonly<Record<string, string>>;

const defaultExtends = 'Integers, Sequences, FiniteSets, TLC';

/** Loads a module T with these declarations and units. */
function modulesOf(
  units: string,
  declared: string,
  otherModules: Texts,
  extend: string = defaultExtends,
): Promise<Modules> {
  const head = `---- MODULE T ----\nEXTENDS ${extend}`;
  const texts: Texts = { T: [head, declared, units, '===='].join('\n'), ...otherModules };
  return loadModules('T', (name) => Promise.resolve(texts[name]));
}

/**
 * Compiles a module with these units. Its variables x and y are 0 unless it defines `Init`, m1 and m2 are model values,
 * and P is {1, 2}.
 */
export async function compiledUnits(
  units: string,
  cfg: string = 'INIT Init NEXT Next',
  otherModules: Texts = {},
): Promise<CompiledModel> {
  const init = /^Init ==/m.test(units) ? '' : 'Init == x = 0 /\\ y = 0';
  const next = /^Next ==/m.test(units) ? '' : 'Next == UNCHANGED vars';
  const declared = 'CONSTANTS m1, m2, P\nVARIABLES x, y\nvars == <<x, y>>';
  const modules = await modulesOf([units, init, next].join('\n'), declared, otherModules);
  const config = parseConfig(`CONSTANTS m1 = m1 m2 = m2 P = {1, 2}\n${cfg}`, 'T.cfg');
  return compileModel({ modules, root: 'T', config, labels: true });
}

/** The outcome of a search, its distinct and generated states, and its depth. */
export async function countsOf(engine: Engine): Promise<string> {
  const { ending, distinct, generated, uncounted, depth } = await exploreEngine(engine);
  return `${ending.type} ${distinct} ${uncounted === undefined ? generated : '?'} ${depth}`;
}

/** An evaluator for a module with these units, the variables x and y, and the model values m1 and m2. */
export async function moduleOf(units: string, otherModules: Texts = {}, extend?: string): Promise<Evaluator> {
  const modules = await modulesOf(units, 'CONSTANTS m1, m2\nVARIABLES x, y', otherModules, extend);
  return evaluator(modules, 'T', { m1: modelValue('m1'), m2: modelValue('m2') });
}

/** The canonical text of each expression's value, or its error, in the state where x is 1 and y is <<2, 3>>. */
export async function valuesOf(
  expressions: readonly string[],
  extend: string = defaultExtends,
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
