// Liveness is not proved, but the model of the cfg file may show that it is false.
import type { Formula } from '@synod/compiler';
import { defineExpression } from '@synod/compiler/internal';
import { type Config, modelValue, SynodError } from '@synod/tla';
import { budgetMs, mayWriteFiles } from './cross-check.js';
import { type Diagnosis, placeOf, type Source } from './diagnose.js';
import { oneLine } from './select.js';

const maxStates = 100_000;

/** The text of a formula, with its bullets in their columns. An `ASSUME … PROVE` is no expression, so it is rewritten. */
function textOf(formula: Formula): string {
  const { text, column } = formula.span;
  if (!/^ASSUME\b/.test(text)) return `(\n${' '.repeat(column - 1)}${text}\n)`;
  if (formula.op === 'builtin') return `(${formula.arguments.map(textOf).join(' => ')})`;
  if (formula.op !== 'forall') return text;
  const bounds = formula.bounds.map(({ locals, set }) => `${locals[0]?.name} \\in ${textOf(set)}`);
  return `(\\A ${bounds.join()} : ${textOf(formula.body)})`;
}

/**
 * Model-checks a theorem. Undefined if that finds no infinite counterexample.
 *
 * @param premises select the behaviours to search, if they are valid in the root module. Any behaviour can refute a theorem.
 */
export async function refuteLiveness(
  source: Source,
  cfg: Config,
  theorem: Formula,
  premises: readonly Formula[],
  signal: AbortSignal,
): Promise<Diagnosis | undefined> {
  const { modules, root, theory } = source;
  // With a replaced definition, the model's behaviours need not be those of the theorem.
  const isReplaced = (name: string): boolean =>
    cfg.constants[name] !== modelValue(name) && !theory.constants.some((constant) => constant.name === name);
  const assigned = [...Object.keys(cfg.constants), ...cfg.substitutions.map(({ constant }) => constant)];
  if (assigned.some(isReplaced) || modules.values().some(mayWriteFiles)) return undefined;
  const specification = premises.map(textOf).join(' /\\ ');
  const property = textOf(theorem);
  const behaviour = specification === '' ? {} : { specification, init: undefined, next: undefined };
  const checks = { properties: [property], invariants: [], postconditions: [], possible: [] };
  const config = {
    ...cfg,
    ...behaviour,
    ...checks,
    checkDeadlock: false,
    view: undefined,
    symmetry: undefined,
  };
  const { checkLoadedModel } = await import('@synod/explorer/internal');
  try {
    const model = { modules, root, config };
    for (const text of [specification, property].filter(Boolean))
      model.modules = defineExpression(model, { text, label: 'the theorem', maxLevel: 3 }).modules;
    const { result } = await checkLoadedModel({
      source: model,
      options: { maxStates, signal, onPrint: () => {} },
      host: { optionName: (option) => option, aroundSearch: (search) => search(), checksOnlyCfg: true },
      processors: 1,
      startTime: performance.now(),
      deadline: performance.now() + budgetMs,
    });
    if (result.verdict !== 'violated' || result.violation.name !== property) return undefined;
    const { steps, loop } = result.counterexample;
    if (loop === undefined) return undefined;
    const violated = oneLine(theorem.span.text);
    const states = steps.map(({ state, action }) => ({
      values: state,
      ...(action !== undefined && { action }),
    }));
    return {
      outcome: 'failed',
      reason: `Reachable violation: the theorem is violated in the model of the cfg file, by a behaviour that repeats forever from state ${loop.start + 1}.`,
      at: placeOf(theorem.span),
      counterexample: { kind: 'reachable', violated, constants: cfg.constants, states },
    };
  } catch (error) {
    if (!(error instanceof SynodError)) throw error;
    return premises.length === 0 ? undefined : refuteLiveness(source, cfg, theorem, [], signal);
  }
}
