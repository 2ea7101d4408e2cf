import { type Conjunct, type EndedRun, type Evaluator, evaluator } from '@synod/compiler';
import { describe, EvaluationError, InputError } from '@synod/tla';
import type { Opened } from './open-module.js';

/** The outcome of a POSTCONDITION of a cfg file. */
export interface Judged {
  readonly name: string;
  readonly verdict: 'holds' | 'false' | 'could not tell';
  /** Why it could not be told. */
  readonly why?: string;
  /** Those that are false. */
  readonly conjuncts: readonly Conjunct[];
}

/** Evaluates POSTCONDITIONs with the figures of a run that has ended: one after the other, until one is false, as TLC does. */
export function judgePostconditions(
  { modules, root, config }: Opened,
  names: readonly string[],
  run: EndedRun,
): readonly Judged[] {
  let isSilent = false;
  const print = (line: string): void => {
    if (!isSilent) run.print(line);
  };
  const text = evaluator(modules, root, config.constants, config, { ...run, print });
  let wrong: string | undefined;
  return names.map((name) => {
    if (wrong !== undefined) return unknown(name, `${wrong} is false, and stands before it`);
    const value = valueOf(text, name);
    if (typeof value !== 'boolean') return unknown(name, value);
    if (value) return { name, verdict: 'holds', conjuncts: [] };
    wrong = name;
    // The evaluation has printed its output already.
    isSilent = true;
    return { name, verdict: 'false', conjuncts: text.explainValue(name, undefined).conjuncts };
  });
}

/** TRUE, FALSE, or why it is neither. */
function valueOf(text: Evaluator, name: string): boolean | string {
  try {
    const value = text.evaluate(name, undefined);
    return typeof value === 'boolean' ? value : 'it is neither TRUE nor FALSE';
  } catch (error) {
    if (error instanceof EvaluationError || error instanceof InputError) return describe(error);
    throw error;
  }
}

/** One that nobody could judge. */
export function unknown(name: string, why: string): Judged {
  return { name, verdict: 'could not tell', why, conjuncts: [] };
}
