// Liveness is not proved, but the model of the cfg file may show that it is false.
import type { Formula } from '@synod/compiler';
import { defineExpression } from '@synod/compiler/internal';
import { type Config, modelValue, SynodError } from '@synod/tla';
import { budgetMs, mayWriteFiles } from './cross-check.js';
import { type Diagnosis, placeOf, type Source } from './diagnose.js';
import type { Claim } from './proof/claim.js';
import { oneLine } from './select.js';

const maxStates = 100_000;

/** The text of a formula, with its bullets in their columns. */
const textOf = ({ span }: Formula): string => `(\n${' '.repeat(span.column - 1)}${span.text}\n)`;

/** Model-checks the implication that a liveness claim is part of. Undefined if that finds no counterexample. */
export async function refuteLiveness(
  { modules, root, theory }: Source,
  cfg: Config,
  { premises, conclusion }: Extract<Claim, { kind: 'liveness' }>,
  signal: AbortSignal,
): Promise<Diagnosis | undefined> {
  // With a replaced definition, the model's behaviours need not be those of the theorem.
  const isReplaced = (name: string): boolean =>
    cfg.constants[name] !== modelValue(name) && !theory.constants.some((constant) => constant.name === name);
  const assigned = [...Object.keys(cfg.constants), ...cfg.substitutions.map(({ constant }) => constant)];
  if (premises.length === 0 || assigned.some(isReplaced) || modules.values().some(mayWriteFiles))
    return undefined;
  const [specification, property] = [premises.map(textOf).join(' /\\ '), textOf(conclusion)];
  const behaviour = { specification, init: undefined, next: undefined, view: undefined, symmetry: undefined };
  const checks = {
    properties: [property],
    invariants: [],
    postconditions: [],
    possible: [],
    checkDeadlock: false,
  };
  const config = { ...cfg, ...behaviour, ...checks };
  const { checkLoadedModel } = await import('@synod/explorer/internal');
  try {
    const source = { modules, root, config };
    for (const text of [specification, property])
      source.modules = defineExpression(source, { text, label: 'the theorem', maxLevel: 3 }).modules;
    const { result } = await checkLoadedModel({
      source,
      options: { maxStates, signal, onPrint: () => {} },
      host: { optionName: (option) => option, aroundSearch: (search) => search() },
      processors: 1,
      startTime: performance.now(),
      deadline: performance.now() + budgetMs,
    });
    if (result.verdict !== 'violated' || result.violation.kind !== 'liveness') return undefined;
    const { steps, loop } = result.counterexample;
    const violated = oneLine(conclusion.span.text);
    const states = steps.map(({ state, action }) => ({
      values: state,
      ...(action !== undefined && { action }),
    }));
    return {
      outcome: 'failed',
      reason: `Reachable violation: ${violated} is violated in the model of the cfg file, by a behaviour that repeats forever from state ${(loop?.start ?? 0) + 1}.`,
      at: placeOf(conclusion.span),
      counterexample: { kind: 'reachable', violated, constants: cfg.constants, states },
    };
  } catch (error) {
    if (error instanceof SynodError) return undefined;
    throw error;
  }
}
