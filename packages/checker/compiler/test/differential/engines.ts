import { type Config, InputError, key, parseConfig, type TlaValue } from '@synod/tla';
import { compileModel } from '../../src/compile.js';
import type { Engine } from '../../src/engine.js';
import type { Lowered } from '../../src/ir/model.js';
import { loadModules, type Modules } from '../../src/resolve/load-modules.js';
import { type Answer, thrown } from './answer.js';
import { endedBy, judgedBy } from './behaviour.js';
import { expressionModel } from './expressions.js';
import type { Specification } from './generate/specification.js';
import type { Judgement } from './judgement.js';
import type { Model } from './model.js';
import { aloneModel } from './modules.js';

export function modulesOf({ root, texts }: Model): Promise<Modules> {
  return loadModules(root, (name) => Promise.resolve(texts[name]));
}

export function configOf({ root, cfg }: Model): Config {
  return parseConfig(cfg, `${root}.cfg`);
}

/** Finds the values of the model's operators, in its one state. */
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
    if (operator === undefined) throw notThere(lowered, name);
    return operator.value(words, 0, []);
  };
}

/** Why an engine lacks an operator: it could not be lowered. */
function notThere(lowered: Lowered, name: string): Error {
  try {
    lowered.operators.get(name)?.definition();
  } catch (error) {
    if (error instanceof InputError) return error;
    throw error;
  }
  return new Error(`the engine has no operator ${name}`);
}

/** The answers of the compiler to expressions. */
export async function answersOf(expressions: readonly string[]): Promise<readonly Answer[]> {
  try {
    const valueOf = await operatorsOf(expressionModel(expressions));
    return expressions.map((_, index) => answerOf(() => valueOf(`E${index}`)));
  } catch (error) {
    const refusal = thrown(error);
    if (expressions.length === 1) return [refusal];
    // One of them is refused, and all with it: the halves are asked apart.
    const middle = Math.ceil(expressions.length / 2);
    return [
      ...(await answersOf(expressions.slice(0, middle))),
      ...(await answersOf(expressions.slice(middle))),
    ];
  }
}

function answerOf(evaluate: () => TlaValue): Answer {
  try {
    return { value: key(evaluate()) };
  } catch (error) {
    return thrown(error);
  }
}

/** The behaviour of a specification, or only its end if that is enough. */
export async function judgement(specification: Specification, isAlone: boolean): Promise<Judgement> {
  const model = aloneModel(specification);
  try {
    const modules = await modulesOf(model);
    const engineOf = (labels: boolean): Engine =>
      compileModel({ modules, root: model.root, config: configOf(model), labels }).engine;
    const judged = await (isAlone ? endedBy(engineOf(false), {}) : judgedBy(engineOf(true)));
    // The engine that remembers what it has found must end alike.
    const remembering = engineOf(false).forSearch?.();
    const ended = remembering && (await endedBy(remembering, {}));
    const isAlike = !ended || !('ending' in ended) || !('ending' in judged) || ended.ending === judged.ending;
    return isAlike ? judged : { ending: `${judged.ending}, but ${ended.ending} by what is remembered` };
  } catch (error) {
    return thrown(error) as Judgement;
  }
}
