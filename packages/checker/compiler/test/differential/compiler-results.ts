import { type Config, InputError, key, parseConfig, type TlaValue } from '@synod/tla';
import { compileModel } from '../../src/compile.js';
import type { Engine } from '../../src/engine.js';
import type { Lowered } from '../../src/ir/model.js';
import { loadModules, type Modules } from '../../src/resolve/load-modules.js';
import { engineVerdict, searchOutcome } from './behaviour.js';
import type { Specification } from './generate/specification.js';
import type { Model } from './model.js';
import { standaloneModel } from './modules.js';
import { type EvalResult, resultOfError } from './result.js';
import { expressionModel } from './tlc-results.js';
import type { Verdict } from './verdict.js';

export function modulesOf({ root, texts }: Model): Promise<Modules> {
  return loadModules(root, (name) => Promise.resolve(texts[name]));
}

export function configOf({ root, cfg }: Model): Config {
  return parseConfig(cfg, `${root}.cfg`);
}

/** Returns a function that evaluates the model's operators in its only state. */
async function operatorsOf(model: Model): Promise<(operator: string) => TlaValue> {
  const { engine, lowered } = compileModel({
    modules: await modulesOf(model),
    root: model.root,
    config: configOf(model),
  });
  const words = new Int32Array(engine.width);
  engine.init(() => words.set(engine.successor));
  return (name) => {
    const operator = engine.operator(name);
    if (operator === undefined) throw loweringError(lowered, name);
    return operator.value(words, 0, []);
  };
}

/** The error that prevented an operator from being lowered. */
function loweringError(lowered: Lowered, name: string): Error {
  try {
    lowered.operators.get(name)?.definition();
  } catch (error) {
    if (error instanceof InputError) return error;
    throw error;
  }
  return new Error(`the engine has no operator ${name}`);
}

/** The compiler's result for each expression. */
export async function compilerResults(expressions: readonly string[]): Promise<readonly EvalResult[]> {
  try {
    const valueOf = await operatorsOf(expressionModel(expressions));
    return expressions.map((_, index) => resultOf(() => valueOf(`E${index}`)));
  } catch (error) {
    const rejection = resultOfError(error);
    if (expressions.length === 1) return [rejection];
    // One rejected expression makes the whole module fail, so bisect.
    const middle = Math.ceil(expressions.length / 2);
    return [
      ...(await compilerResults(expressions.slice(0, middle))),
      ...(await compilerResults(expressions.slice(middle))),
    ];
  }
}

function resultOf(evaluate: () => TlaValue): EvalResult {
  try {
    return { value: key(evaluate()) };
  } catch (error) {
    return resultOfError(error);
  }
}

/** The behaviour of a specification or, with `isStandalone`, only its outcome. */
export async function compilerVerdict(specification: Specification, isStandalone: boolean): Promise<Verdict> {
  const model = standaloneModel(specification);
  try {
    const modules = await modulesOf(model);
    const engineOf = (labels: boolean): Engine =>
      compileModel({ modules, root: model.root, config: configOf(model), labels }).engine;
    const verdict = await (isStandalone ? searchOutcome(engineOf(false), {}) : engineVerdict(engineOf(true)));
    // The memoizing engine must have the same outcome.
    const searchEngine = engineOf(false).forSearch?.();
    const memoizedOutcome = searchEngine && (await searchOutcome(searchEngine, {}));
    const isSame =
      !memoizedOutcome ||
      !('ending' in memoizedOutcome) ||
      !('ending' in verdict) ||
      memoizedOutcome.ending === verdict.ending;
    return isSame ? verdict : { ending: `${verdict.ending}, but ${memoizedOutcome.ending} with memoization` };
  } catch (error) {
    return resultOfError(error) as Verdict;
  }
}
